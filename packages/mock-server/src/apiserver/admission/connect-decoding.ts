// Decodes the options of a CONNECT request after a webhook or a policy has patched them.
import type { KubeObject } from '@freshread/core'
import { goQuote, newInternalError } from '@freshread/core/apiserver'
import { decoderOf } from '../../lib/go/decoding/decoder.ts'
import { Fatal, Progress } from '../../lib/go/decoding/progress.ts'
import { goTypeOfSchema, type GoField, type GoType } from '../../lib/go/types.ts'
import { schemaOfKind } from '../../lib/schema/built-in.ts'
import { notRegistered, unknownConversion } from '../wire/kind-errors.ts'
import { DecodeError, interpret, kindWithDefaults, strictDecodingMessage } from '../wire/decode-body.ts'
import { groupVersion } from '../resources/group-version.ts'
import { plainError } from '../patch/plain-error.ts'
import type { Resource } from '../resources/resource.ts'

const STRING = goType('string', 'string')
const BOOL = goType('bool', 'bool')
const INT32 = goType('int', 'int32', { bits: 32 })
const STREAM_FIELDS = [
  ...['stdin', 'stdout', 'stderr', 'tty'].map((name) => field(name, BOOL)),
  field('container', STRING),
]

/**
 * The Go types of the CONNECT options, by kind (`api: core/v1/types.go`). Other Go types are generated from OpenAPI
 * schemas, but these kinds have none.
 */
const OPTION_TYPES: ReadonlyMap<string, GoType> = new Map([
  optionsType('PodAttachOptions', STREAM_FIELDS),
  optionsType('PodExecOptions', [...STREAM_FIELDS, { ...field('command', listOf(STRING)), omitEmpty: false }]),
  optionsType('PodPortForwardOptions', [field('ports', listOf(INT32))]),
  optionsType('PodProxyOptions', [field('path', STRING)]),
  optionsType('ServiceProxyOptions', [field('path', STRING)]),
  optionsType('NodeProxyOptions', [field('path', STRING)]),
])

/**
 * Decodes patched CONNECT options. Throws a 500 if a field has the wrong type, or if the patch changed the kind.
 *
 * @param mode `Strict` rejects unknown fields, and is used after a policy. `Ignore` is used after a webhook.
 */
export function decodeOptions(expected: Resource, value: unknown, mode: 'Strict' | 'Ignore'): KubeObject {
  try {
    const actual = kindWithDefaults(interpret(value), expected)
    const { group, version, kind } = actual
    const apiVersion = groupVersion(actual)
    const type =
      (apiVersion === 'v1' ? OPTION_TYPES.get(kind) : undefined) ?? goTypeOfSchema(schemaOfKind(group, version, kind))
    if (type === undefined) throw notRegistered(kind, apiVersion)
    // Decode before comparing the kinds, because upstream reports a decoding error before it reports a changed kind.
    const options = decodeStruct(type, value, mode)
    if (kind === expected.kind) return { kind, apiVersion, ...options }
    const { message } = unknownConversion(actual, expected)
    throw mode === 'Strict' ? newInternalError(`failed to convert object: ${message}`) : plainError(message)
  } catch (error) {
    throw error instanceof DecodeError || error instanceof Fatal ? newInternalError(error.message) : error
  }
}

function decodeStruct(type: GoType, value: unknown, mode: 'Strict' | 'Ignore'): KubeObject {
  const progress = new Progress(mode === 'Strict')
  const object = decoderOf(type)(value, progress) as KubeObject
  if (progress.error !== undefined) throw new DecodeError(progress.error)
  const unknown = progress.unknown.toSorted().map((path) => `unknown field ${goQuote(path)}`)
  if (unknown.length > 0) throw new DecodeError(strictDecodingMessage(unknown))
  return object
}

function optionsType(kind: string, ownFields: readonly GoField[]): [kind: string, type: GoType] {
  const fields = [field('kind', STRING), field('apiVersion', STRING), ...ownFields]
  return [kind, goType('struct', `v1.${kind}`, { fields: new Map(fields.map((one) => [one.name, one])) })]
}

function field(name: string, type: GoType): GoField {
  return { name, type, omitEmpty: true, omitZero: false, errorPath: name }
}

function listOf(element: GoType): GoType {
  return goType('list', `[]${element.name}`, { element })
}

function goType(kind: GoType['kind'], name: string, details?: Partial<GoType>): GoType {
  return { kind, name, id: '', bits: 0, element: undefined, fields: new Map(), ...details }
}

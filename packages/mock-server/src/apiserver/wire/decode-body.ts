import { bytesToHex } from '@noble/hashes/utils.js'
import {
  goQuote,
  newBadRequest,
  newRequestEntityTooLarge,
  TooLargeNumber,
  parseYAML,
  YAMLSyntaxError,
  type ParsedYAML,
} from '@freshread/core/apiserver'
import { duplicateFields, readGoJson, type GoJson } from '../../lib/go/json.ts'
import { MAX_BODY_BYTES, type KubeRequest } from './message.ts'
import { allCodecs, negotiateInput, type MediaType } from './negotiation.ts'
import { decodeProtobuf, ProtobufError } from './protobuf/envelope.ts'

/** The group, version and kind that a body declares. Missing parts are empty strings. */
export interface BodyKind {
  readonly group: string
  readonly version: string
  readonly kind: string
}

export interface ParsedBody {
  readonly mediaType: MediaType
  readonly value: unknown
  readonly gvk: BodyKind
  /**
   * The errors for duplicate keys, in order. JSON yields one error per duplicate key, such as `duplicate field "data"`.
   * YAML yields a single error with one line per duplicate key. Empty unless strict decoding was requested.
   */
  readonly strictErrors: readonly string[]
}

/** Thrown if a body cannot be decoded. `message` is Go's error, without the prefix that the 400 response adds. */
export class DecodeError extends Error {
  override readonly name: string = 'DecodeError'
  /** The kind that the body declares, if it could be determined. */
  readonly gvk: BodyKind | undefined

  constructor(message: string, gvk?: BodyKind) {
    super(message)
    this.gvk = gvk
  }
}

// `ignoreBOM` leaves a byte order mark in the decoded text, so that the JSON parser rejects a body that starts with
// one.
const decoder = new TextDecoder('utf-8', { ignoreBOM: true })

/** Returns the request body. Throws a 413 if it exceeds the limit. */
export function limitedBody(request: Pick<KubeRequest, 'body'>, limit: number = MAX_BODY_BYTES): Uint8Array {
  const body = request.body ?? new Uint8Array()
  if (body.length > limit) throw newRequestEntityTooLarge(`limit is ${limit}`)
  return body
}

/**
 * Parses a request body as JSON, YAML or protobuf, according to its Content-Type. Throws a 413 if it is too large, a 415
 * for an unsupported type, and a {@link DecodeError} if it is malformed.
 *
 * @param strict whether to report duplicate fields
 * @param typed whether the body is decoded into a Go type. If so, and a key appears twice with objects as its values,
 *   the two objects are merged
 */
export function parseBody(request: Pick<KubeRequest, 'body' | 'headers'>, strict: boolean, typed = false): ParsedBody {
  const bytes = limitedBody(request)
  const mediaType = negotiateInput(request.headers['content-type'], allCodecs)
  if (mediaType === 'application/vnd.kubernetes.protobuf') {
    const value = readProtobuf(bytes)
    return { mediaType, value, gvk: interpret(value), strictErrors: [] }
  }
  if (mediaType === 'application/yaml') {
    const { value, duplicates } = readYAML(bytes, typed)
    const strictErrors =
      strict && duplicates.length > 0 ? [`${YAML_PREFIX}${duplicates.map((line) => `\n  ${line}`).join('')}`] : []
    return { mediaType, value, gvk: interpret(value), strictErrors }
  }
  const text = decoder.decode(bytes)
  let read: GoJson
  try {
    read = readGoJson(text, typed ? 'types' : 'raw')
  } catch (error) {
    throw new DecodeError(`${PARSE_PREFIX}${(error as Error).message}`)
  }
  const { value, hasDuplicates, tooLarge } = read
  const gvk = interpret(value)
  if (tooLarge !== undefined && !typed) throw new DecodeError(new TooLargeNumber(tooLarge).message, gvk)
  return { mediaType, value, gvk, strictErrors: strict && hasDuplicates ? duplicateFields(text) : [] }
}

function readProtobuf(bytes: Uint8Array): unknown {
  try {
    return decodeProtobuf(bytes)
  } catch (error) {
    if (error instanceof ProtobufError) throw new DecodeError(error.message)
    throw error
  }
}

function readYAML(bytes: Uint8Array, exact: boolean): ParsedYAML {
  try {
    return parseYAML(bytes, exact)
  } catch (error) {
    if (error instanceof YAMLSyntaxError) throw new DecodeError(error.message)
    throw error
  }
}

const PARSE_PREFIX = "couldn't get version/kind; json parse error: "
const YAML_PREFIX = 'yaml: unmarshal errors:'
const GO_TYPE_META =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'

/** The name of a value's JSON type in Go's unmarshal errors. */
function jsonType(value: unknown): string {
  if (Array.isArray(value)) return 'array'
  return typeof value === 'boolean' ? 'bool' : typeof value
}

/** Reads a value's group, version and kind (`apimachinery: serializer/json/meta.go: Interpret`). */
export function interpret(value: unknown): BodyKind {
  if (value === null || value === undefined) return { group: '', version: '', kind: '' }
  if (typeof value !== 'object' || Array.isArray(value)) {
    throw new DecodeError(
      `${PARSE_PREFIX}json: cannot unmarshal ${jsonType(value)} into Go value of type ${GO_TYPE_META}`,
    )
  }
  const { apiVersion, kind } = value as Record<string, unknown>
  for (const [field, part] of [
    ['apiVersion', apiVersion],
    ['kind', kind],
  ] as const) {
    if (part === undefined || part === null || typeof part === 'string') continue
    throw new DecodeError(
      `${PARSE_PREFIX}json: cannot unmarshal ${jsonType(part)} into Go struct field .${field} of type string`,
    )
  }
  return { ...parseGroupVersion((apiVersion as string | undefined) ?? ''), kind: (kind as string | undefined) ?? '' }
}

/** Splits an apiVersion (`apimachinery: schema.ParseGroupVersion`); throws a {@link DecodeError} for more than one slash. */
export function parseGroupVersion(apiVersion: string): { readonly group: string; readonly version: string } {
  if (apiVersion === '' || apiVersion === '/') return { group: '', version: '' }
  const parts = apiVersion.split('/')
  if (parts.length > 2) throw new DecodeError(`unexpected GroupVersion string: ${apiVersion}`)
  return parts.length === 1 ? { group: '', version: parts[0]! } : { group: parts[0]!, version: parts[1]! }
}

/** Fills in the missing parts of a group, version and kind (`serializer/json: gvkWithDefaults`). */
export function kindWithDefaults(actual: BodyKind, defaults: BodyKind): BodyKind {
  const kind = actual.kind === '' ? defaults.kind : actual.kind
  if (actual.version !== '') return { ...actual, kind }
  if (actual.group === '') return { group: defaults.group, version: defaults.version, kind }
  return { group: actual.group, version: actual.group === defaults.group ? defaults.version : '', kind }
}

/**
 * The 400 for a body that could not be decoded (`pkg/endpoints/handlers/rest.go: transformDecodeError`).
 *
 * @param kind the expected kind
 */
export function newDecodeError(
  error: { readonly message: string },
  gvk: BodyKind | undefined,
  kind: string,
  body: Uint8Array,
): Error {
  if (gvk && gvk.kind !== '') {
    const version = goQuote(gvk.version)
    return newBadRequest(`${gvk.kind} in version ${version} cannot be handled as a ${kind}: ${error.message}`)
  }
  return newBadRequest(
    `the object provided is unrecognized (must be of type ${kind}): ${error.message} (${summarizeData(body, 30)})`,
  )
}

function summarizeData(data: Uint8Array, maxLength: number): string {
  if (data.length === 0) return '<empty>'
  const cut = data.subarray(0, maxLength)
  const more = data.length > maxLength ? ' ...' : ''
  if (data[0] === 0x7b) return `${decoder.decode(cut)}${more}`
  return `${bytesToHex(cut)}${more}`
}

/** The message of a strict decoding error (`apimachinery: runtime.NewStrictDecodingError`). */
export function strictDecodingMessage(errors: readonly string[]): string {
  return `strict decoding error: ${errors.join(', ')}`
}

/**
 * Converts strict decoding errors to warnings. A multi-line YAML error becomes one warning per line
 * (`handlers/rest.go: parseYAMLWarnings`).
 */
export function strictWarnings(errors: readonly string[]): readonly string[] {
  return errors.flatMap((error) => {
    if (!error.startsWith(YAML_PREFIX)) return [error]
    return error
      .slice(YAML_PREFIX.length)
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== '')
  })
}

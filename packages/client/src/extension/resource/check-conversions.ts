import { deepEqual, parseJSON, stringifyJSON } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import { type Rules, describeValue, isRecord, validateOptions } from '../../lib/validate.ts'
import { CONSOLE, logWarning } from '../../lib/warnings.ts'
import type { ObjectMeta } from '../../types.ts'
import { hasConversion, withoutSavedFields } from '../webhooks/conversion.ts'
import { createConverter, schemaOf, withDefaults } from './conversion.ts'
import { type Path, valueAt, withSortedKeys } from './paths.ts'
import type { DefinedResource } from './resource-types.ts'
import { describe, misfitsOf } from './step.ts'
import { unsetFields } from './unset-fields.ts'

interface Example {
  /** The example's API version, such as `example.com/v1`. @default the storage version */
  readonly apiVersion?: string | undefined
  readonly kind?: string | undefined
  readonly metadata?: ObjectMeta | undefined
  readonly spec?: unknown
  readonly status?: unknown
}

type Resource = Pick<DefinedResource, 'group' | 'kind' | 'storage' | 'versions' | 'crd'>

interface CheckOptions {
  /**
   * Fields to leave out of the warning about unset fields, such as `spec.template` or `spec.ports[*].name`. Each name
   * also covers its nested fields. If an example does set such a field, its value is still compared.
   */
  readonly ignoreUnset?: readonly string[] | undefined
}

const RULES: Rules<CheckOptions> = {
  ignoreUnset: {
    expected: "an array of field names, such as ['spec.template']",
    test: (value) => Array.isArray(value) && value.every((name) => typeof name === 'string'),
  },
}

/** The warning names at most this many fields, because an embedded built-in type has hundreds. */
const MAX_NAMED_FIELDS = 20
const OWNER = 'checkConversions'
const COMPARED: readonly Path[] = [['spec'], ['status'], ['metadata', 'labels'], ['metadata', 'annotations']]

/**
 * Converts each example through every other version and back, as the API server would, with each version's defaults. Call
 * it in a test, with examples of each version that set every field, and with examples that omit the optional ones.
 *
 * It compares the spec, the status, the labels and the annotations. A round trip may add labels, annotations and empty
 * objects. If the check passes, it warns of the fields that no example sets to a value other than their default.
 *
 * @throws Error that names each value that was lost, changed or added, and each conversion that failed or logged an error
 * @throws TypeError if an example has an unknown version or field, or a value of the wrong type
 * @example
 * ```ts
 * await checkConversions(Certificate, [
 *   { apiVersion: 'example.com/v1', spec: { keySize: 2048 } },
 *   { apiVersion: 'example.com/v2', spec: { privateKey: { size: 2048, rotationPolicy: 'Always' } } },
 * ])
 * ```
 */
export async function checkConversions(
  resource: Resource,
  examples: readonly Example[],
  options?: CheckOptions,
): Promise<void> {
  if (!isRecord(resource?.crd) || !isRecord(resource.versions)) {
    throw new TypeError(`${OWNER}: the first argument must be a result of defineResource()`)
  }
  if (!Array.isArray(examples) || examples.length === 0) {
    throw new TypeError(`${OWNER}: the second argument must be an array with at least one object`)
  }
  const { ignoreUnset = [] } = validateOptions(OWNER, options, RULES)
  const problems: string[] = []
  for (const [index, example] of examples.entries()) {
    const [original, own] = objectOf(resource, example, `examples[${index}]`)
    for (const other of Object.keys(resource.versions).filter((name) => name !== own)) {
      const found = await problemsOfTrip(resource, original, [resource.storage, other, resource.storage, own])
      problems.push(...found.map((problem) => `examples[${index}], ${own} to ${other} and back: ${problem}`))
    }
  }
  if (problems.length === 0) return warnOfUnsetFields(resource, examples.map(asSent), ignoreUnset)
  throw new Error([`${OWNER}: ${resource.kind} does not survive every round trip:`, ...problems].join('\n  '))
}

function warnOfUnsetFields(
  { kind, versions, crd }: Resource,
  examples: readonly KubeObject[],
  ignored: readonly string[],
): void {
  if (!Object.values(versions).some(hasConversion)) return
  const versionsByField = new Map<string, string[]>()
  for (const version of Object.keys(versions)) {
    for (const field of unsetFields(examples, schemaOf(crd, version), ignored)) {
      versionsByField.set(field, [...(versionsByField.get(field) ?? []), version])
    }
  }
  if (versionsByField.size === 0) return
  const fields = [...versionsByField].map(([field, names]) => `${field} (${names.join(', ')})`)
  const rest = fields.length > MAX_NAMED_FIELDS ? ` and ${fields.length - MAX_NAMED_FIELDS} more` : ''
  logWarning(
    CONSOLE,
    'unchecked field',
    `${OWNER}: no example of ${kind} sets ${fields.slice(0, MAX_NAMED_FIELDS).join(', ')}${rest}, so a loss ` +
      'there would go unnoticed. Give each field a value other than its default, or list it in the option "ignoreUnset"',
  )
}

/** Validates an example and applies its defaults. Returns the object and the name of its version. */
function objectOf(
  { group, kind, storage, versions, crd }: Resource,
  example: Example,
  label: string,
): [KubeObject, string] {
  if (!isRecord(example)) throw new TypeError(`${OWNER}: ${label} must be an object, got ${describeValue(example)}`)
  const { apiVersion = `${group}/${storage}`, metadata } = example as Example
  const name = Object.keys(versions).find((version) => apiVersion === `${group}/${version}`)
  if (name === undefined) {
    const known = Object.keys(versions).map((version) => `${group}/${version}`)
    throw new TypeError(`${OWNER}: ${label} has the apiVersion ${describeValue(apiVersion)}; use ${known.join(' or ')}`)
  }
  const object = asSent({ ...example, apiVersion, kind, metadata: { name: label, ...metadata } })
  const schema = schemaOf(crd, name)
  const known = ['apiVersion', 'kind', 'metadata', ...Object.keys(schema.properties!)]
  const unknown = Object.keys(object).find((field) => !known.includes(field))
  const misfit = unknown === undefined ? misfitsOf(object, { schema })[0] : { path: [unknown] }
  if (!misfit) return [withDefaults(crd, object), name]
  throw new TypeError(`${OWNER}: ${label} does not fit ${name}: ${describe(misfit)}; correct it or its apiVersion`)
}

async function problemsOfTrip(resource: Resource, original: KubeObject, route: readonly string[]): Promise<string[]> {
  const logged: string[] = []
  // Each round trip needs a new converter, because a converter logs each error only once.
  const convert = createConverter(resource, resource.crd, { keepsWrongTypes: false, warn() {} })
  let object = original
  try {
    for (const name of route) {
      const converted = await convert(object, `${resource.group}/${name}`, ({ message }) => logged.push(message))
      object = withDefaults(resource.crd, asSent(converted))
    }
  } catch (error) {
    return [...logged, `the conversion from ${object.apiVersion} failed: ${messageOf(error)}`]
  }
  const [before, after] = [withoutSavedFields(original), withoutSavedFields(object)]
  return [...logged, ...COMPARED.flatMap((path) => changes(valueAt(before, path), valueAt(after, path), path))]
}

function changes(before: unknown, after: unknown, path: Path): string[] {
  if (deepEqual(before, after) || (before === undefined && (path[0] === 'metadata' || deepEqual(after, {})))) return []
  const present = [before, after].filter((value) => value !== undefined)
  const areLists = present.every(Array.isArray)
  const keys = areLists || present.every(isRecord) ? new Set(present.flatMap((value) => Object.keys(value!))) : []
  const steps = [...keys].map((key) => (areLists ? Number(key) : key))
  if (steps.length > 0) {
    return steps.flatMap((step) => changes(valueAt(before, [step]), valueAt(after, [step]), [...path, step]))
  }
  const name = path
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`))
    .join('')
    .slice(1)
  if (after === undefined) return [`${name} was lost (it was ${stringifyJSON(before)})`]
  if (before === undefined) return [`${name} was added (it is ${stringifyJSON(after)})`]
  return [`${name} changed from ${stringifyJSON(before)} to ${stringifyJSON(after)}`]
}

/** Returns the object as the API server would send it: as JSON with sorted keys. */
function asSent(object: object): KubeObject {
  return withSortedKeys(parseJSON(stringifyJSON(object)) as KubeObject)
}

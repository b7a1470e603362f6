import { StatusError, type Clock, type KubeObject } from '@freshread/core'
import { goQuote, isStackOverflow, untypedJSON } from '@freshread/core/apiserver'
import { decodeObject, type DecodeOptions } from '../../lib/go/decode-object.ts'
import type { Resource } from '../resources/resource.ts'
import type { Strategy } from '../resources/strategy.ts'
import { groupVersion } from '../resources/group-version.ts'

/** The result of decoding an object, with its unknown fields removed. */
export interface DecodedObject {
  readonly object: KubeObject
  /** One `unknown field` message for each removed field. Strict field validation reports these messages as errors. */
  readonly strict: readonly string[]
  /** The paths of the lists and maps that are present but empty. Not reported for custom resources. */
  readonly empty: readonly string[]
  /** If a field has the wrong type, the message of Go's decoding error. */
  readonly error: string | undefined
}

/** Decodes a JSON value as an object of the resource's kind. It does not apply defaults, and does not mutate `value`. */
export function decodeAs(resource: Resource, value: unknown, options: DecodeOptions): DecodedObject {
  const { coerce } = resource.strategy
  if (coerce !== undefined) return coerced(value, coerce, options)
  const resets = resetsOwners(value)
  const { object, unknown, empty, error } = decodeObject(value ?? {}, resource.schema, options)
  const typed = ofKind(object, resource.kind, groupVersion(resource))
  if (resets) typed.metadata.managedFields = []
  const strict = unknown.map((path) => `unknown field ${goQuote(path)}`)
  return { object: typed, strict, empty, error }
}

/**
 * Ensures that an object has the given `kind` and `apiVersion`, and a `metadata` field. If it already does, the object
 * itself is returned. Otherwise, the result is a corrected copy that starts with those three keys, as Go's types do.
 *
 * The key order matters, because the list encoder cuts `kind` and `apiVersion` off the start of each item's JSON.
 */
function ofKind(object: KubeObject, kind: string, apiVersion: string): KubeObject {
  if (object.kind === kind && object.apiVersion === apiVersion && object.metadata !== undefined) return object
  const { kind: _kind, apiVersion: _apiVersion, metadata, ...rest } = object
  return { kind, apiVersion, metadata: metadata ?? {}, ...rest }
}

/**
 * Whether the object asks to reset field ownership, by setting `managedFields` to an empty list rather than omitting
 * it.
 */
function resetsOwners(value: unknown): boolean {
  const managedFields = (value as Partial<KubeObject> | null | undefined)?.metadata?.managedFields
  return Array.isArray(managedFields) && managedFields.length === 0
}

/** Decodes an object that has no Go type, such as a custom resource. `coerce` prunes the unknown fields. */
function coerced(
  value: unknown,
  coerce: NonNullable<Strategy['coerce']>,
  { mode, known }: DecodeOptions,
): DecodedObject {
  let object = {} as KubeObject
  try {
    // If `managedFields` is unchanged, reuse the array instead of copying it. Several caches are keyed by the identity
    // of its entries, so copied entries would miss those caches. Sharing is safe, because the entries are never
    // mutated.
    const { managedFields, ...metadata } = (value as Partial<KubeObject> | null | undefined)?.metadata ?? {}
    const keepsManagers = managedFields !== undefined && managedFields === known?.metadata.managedFields
    const given = keepsManagers ? { ...(value as KubeObject), metadata } : value
    object = untypedJSON(given ?? {}, false) as KubeObject
    object.metadata ??= {}
    const strict = coerce(object).map((path) => `unknown field "${path}"`)
    if (keepsManagers) object.metadata.managedFields = managedFields
    if (resetsOwners(value)) object.metadata.managedFields = []
    return { object, strict: mode === 'Ignore' ? [] : strict, empty: [], error: undefined }
  } catch (error) {
    if (error instanceof StatusError || isStackOverflow(error)) throw error
    return { object, strict: [], empty: [], error: (error as Error).message }
  }
}

/**
 * Applies defaults and converts the object to the storage version. Mutates the object.
 *
 * @param clock the server's clock, or undefined if the object was read from storage
 * @param isComplete returns true for a field that is unchanged from the stored object, and so already has its defaults
 */
export function defaulted(
  resource: Resource,
  object: KubeObject,
  clock: Clock | undefined,
  isComplete?: (field: string) => boolean,
): KubeObject {
  resource.strategy.defaultRequest?.(object, clock, isComplete)
  const stored = resource.toStorage(object)
  resource.strategy.setDefaults?.(stored)
  return resource.strategy.withGatedDefaults?.(stored) ?? stored
}

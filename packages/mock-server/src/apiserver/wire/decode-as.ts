import { StatusError, type Clock, type KubeObject } from '@freshread/core'
import { goQuote, isStackOverflow, untypedJSON } from '@freshread/core/apiserver'
import { decodeObject, type DecodeOptions } from '../../lib/go/decode-object.ts'
import type { Resource } from '../resources/resource.ts'
import type { Strategy } from '../resources/strategy.ts'
import { groupVersion } from '../resources/group-version.ts'

/** What is left of an object after its kind has taken what it knows. */
export interface DecodedObject {
  readonly object: KubeObject
  /** Texts of what strict validation dislikes. */
  readonly strict: readonly string[]
  /** Paths of lists and maps that are given and empty; not told of custom resources. */
  readonly empty: readonly string[]
  /** Go's text for a value of the wrong type. */
  readonly error: string | undefined
}

/**
 * Decodes a JSON value as an object of a resource's kind, without defaults. The value is not changed.
 */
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

/** An object that says what it is, in the order of Go's types, which is what lists cut their items from. */
function ofKind(object: KubeObject, kind: string, apiVersion: string): KubeObject {
  if (object.kind === kind && object.apiVersion === apiVersion && object.metadata !== undefined) return object
  const { kind: _kind, apiVersion: _apiVersion, metadata, ...rest } = object
  return { kind, apiVersion, metadata: metadata ?? {}, ...rest }
}

/** An empty list of managedFields asks for nobody to own anything, which an absent one does not. */
function resetsOwners(value: unknown): boolean {
  const managedFields = (value as Partial<KubeObject> | null | undefined)?.metadata?.managedFields
  return Array.isArray(managedFields) && managedFields.length === 0
}

/** Objects without a Go type are known by their kind's own schema only. */
function coerced(
  value: unknown,
  coerce: NonNullable<Strategy['coerce']>,
  { mode, known }: DecodeOptions,
): DecodedObject {
  let object = {} as KubeObject
  try {
    // Entries of managers are never changed, and what is known of them goes by their identity.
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
 * Fills in what is missing, and brings the object to the version of the storage. Changes the object.
 *
 * @param clock undefined for an object that has been stored
 * @param isComplete tells fields that have their defaults, since they are as they were stored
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
  return stored
}

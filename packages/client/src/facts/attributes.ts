import { digest } from '../lib/digest.ts'
import { sharedState } from '../lib/shared-state.ts'
import type { KubeObject } from '../protocol/kube-types.ts'

/**
 * The parts of an object that selectors test: its labels, and some fields under the keys from {@link fieldKey}. A fact
 * keeps these instead of the object, which can be large.
 */
export type Attributes = Readonly<Record<string, string>>

/** Bounds memory if selectors come from user input. The server supports only a few selectable fields per resource. */
const MAX_FIELDS_PER_RESOURCE = 16
/** The length of a hashed key or value, in characters (30 bits). */
export const ATTRIBUTE_HASH_LENGTH = 5

let selectedFields: Map<string, Set<string>> | undefined

/**
 * Returns the fields that this process's informers use in field selectors, by resource. The map is global, because a
 * session cannot know which views will serve its reads.
 */
function fieldsByResource(): Map<string, Set<string>> {
  return (selectedFields ??= sharedState('selectedFields', () => new Map<string, Set<string>>()))
}

/** Makes all sessions keep these fields of the resource's objects from now on. */
export function keepFields(resource: string, paths: readonly string[]): void {
  const kept = fieldsByResource().get(resource) ?? new Set()
  for (const path of paths) if (kept.size < MAX_FIELDS_PER_RESOURCE) kept.add(path)
  if (kept.size > 0) fieldsByResource().set(resource, kept)
}

/**
 * Returns a field's key in `Attributes`. The key includes the API version, because a path's meaning can differ between
 * versions. It contains a space, so it cannot collide with a label key.
 */
export function fieldKey(apiVersion: string | undefined, path: string): string {
  return `${apiVersion} ${path}`
}

/** Copies an object's labels and selected fields, so that the caller's later changes do not affect them. */
export function attributesOf(object: KubeObject, resource: string): Attributes {
  const attributes = { ...object.metadata?.labels }
  for (const path of fieldsByResource().get(resource) ?? []) {
    const value = path.split('.').reduce<unknown>((parent, key) => Reflect.get(Object(parent), key), object) ?? ''
    if (typeof value !== 'object') attributes[fieldKey(object.apiVersion, path)] = String(value)
  }
  return attributes
}

/** Hashes an attribute's key or value for a token. */
export function hashAttribute(text: string): string {
  return digest(`=${text}`).slice(0, ATTRIBUTE_HASH_LENGTH)
}

import { digest } from '../../lib/digest.ts'
import { sharedState } from '../../lib/shared-state.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

/**
 * The parts of an object that selectors test: its labels, and some fields under the keys from {@link fieldKey}. A fact
 * keeps these instead of the object, which can be large.
 */
export type Attributes = Readonly<Record<string, string>>

/** The server supports only a few selectable fields per resource, but a selector may come from user input. */
const MAX_FIELDS_PER_RESOURCE = 16
/** Characters of a hashed key or value: 30 bits. */
export const ATTRIBUTE_HASH_LENGTH = 5

let selectedFields: Map<string, Set<string>> | undefined

/** By resource, the fields that any informer of this process selects by. Sessions do not know which views will read. */
function fieldsByResource(): Map<string, Set<string>> {
  return (selectedFields ??= sharedState('selectedFields', () => new Map<string, Set<string>>()))
}

/** Makes all sessions keep these fields of the resource's objects from now on. */
export function keepFields(resource: string, paths: readonly string[]): void {
  const kept = fieldsByResource().get(resource) ?? new Set()
  for (const path of paths) if (kept.size < MAX_FIELDS_PER_RESOURCE) kept.add(path)
  if (kept.size > 0) fieldsByResource().set(resource, kept)
}

/** A path may differ in meaning between API versions. No label key contains a space. */
export function fieldKey(apiVersion: string | undefined, path: string): string {
  return `${apiVersion} ${path}`
}

/** Returns a copy, because the caller may change the object. */
export function attributesOf(object: KubeObject, resource: string): Attributes {
  const attributes = { ...object.metadata?.labels }
  for (const path of fieldsByResource().get(resource) ?? []) {
    const value = path.split('.').reduce<unknown>((parent, key) => Reflect.get(Object(parent), key), object) ?? ''
    if (typeof value !== 'object') attributes[fieldKey(object.apiVersion, path)] = String(value)
  }
  return attributes
}

/** The form in which a token carries a key or a value. */
export function hashAttribute(text: string): string {
  return digest(`=${text}`).slice(0, ATTRIBUTE_HASH_LENGTH)
}

import { goQuote, newBadRequest } from '@freshread/core/apiserver'
import type { Resource } from './resource.ts'

/** Matches a name that is not a valid path segment. */
const INVALID_SEGMENT = /^\.\.?$|\/|%/

/**
 * Returns an object's storage key (`pkg/registry/generic/registry/store.go: NamespaceKeyFunc`). Throws a 400 for an
 * invalid name.
 */
export function keyOf(resource: Resource, namespace: string, name: string): string {
  if (name === '') throw newBadRequest('Name parameter required.')
  const match = INVALID_SEGMENT.exec(name)
  if (match !== null) {
    const reason = match[0] === name && name.startsWith('.') ? `may not be '${name}'` : `may not contain '${match[0]}'`
    throw newBadRequest(`Name parameter invalid: ${goQuote(name)}: ${reason}`)
  }
  return uncheckedKeyOf(resource, namespace, name)
}

/** Like {@link keyOf}, but does not validate the name. An invalid name yields a key under which nothing is stored. */
export function uncheckedKeyOf(resource: Resource, namespace: string, name: string): string {
  return `${keyRootOf(resource, namespace)}/${name}`
}

/** The key prefix of a resource's objects in one namespace, or in all namespaces if `namespace` is empty. */
export function keyRootOf(resource: Resource, namespace: string): string {
  return resource.namespaced && namespace !== '' ? `${resource.storagePrefix}/${namespace}` : resource.storagePrefix
}

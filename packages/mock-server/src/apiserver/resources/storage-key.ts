import { goQuote, newBadRequest } from '@freshread/core/apiserver'
import type { Resource } from './resource.ts'

/** What a segment of a path cannot be, or have in it. */
const NO_SEGMENT = /^\.\.?$|\/|%/

/** Storage key of an object (`pkg/registry/generic/registry/store.go: NamespaceKeyFunc`). Throws the 400 for what is no name. */
export function keyOf(resource: Resource, namespace: string, name: string): string {
  if (name === '') throw newBadRequest('Name parameter required.')
  const wrong = NO_SEGMENT.exec(name)
  if (wrong !== null) {
    const why = wrong[0] === name && name.startsWith('.') ? `may not be '${name}'` : `may not contain '${wrong[0]}'`
    throw newBadRequest(`Name parameter invalid: ${goQuote(name)}: ${why}`)
  }
  return keyOfAny(resource, namespace, name)
}

/** The same of any text: of one that is no name nothing is ever stored. */
export function keyOfAny(resource: Resource, namespace: string, name: string): string {
  return `${keyRootOf(resource, namespace)}/${name}`
}

/** Key that all objects of a namespace, or of the whole resource, lie under. */
export function keyRootOf(resource: Resource, namespace: string): string {
  return resource.namespaced && namespace !== '' ? `${resource.storagePrefix}/${namespace}` : resource.storagePrefix
}

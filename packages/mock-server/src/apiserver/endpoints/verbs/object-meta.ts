import type { KubeObject, ObjectMeta, OwnerReference } from '@freshread/core'
import { newBadRequest } from '@freshread/core/apiserver'
import type { RequestScope } from '../../request/scope.ts'
import { timestamp } from '../../resources/system-fields.ts'

/** Removes the fields that only the server may set (`pkg/registry/rest/meta.go: WipeObjectMetaSystemFields`). */
export function wipeSystemFields(meta: ObjectMeta): void {
  delete meta.creationTimestamp
  delete meta.uid
  delete meta.deletionTimestamp
  delete meta.deletionGracePeriodSeconds
  delete meta.selfLink
}

/** Gives a new object its uid and creation time (`FillObjectMetaSystemFields`). */
export function fillSystemFields(meta: ObjectMeta, { host, resource }: RequestScope): void {
  meta.creationTimestamp = timestamp(host.clock)
  meta.uid = host.identifiers.uid(resource.kind, meta)
}

/**
 * Sets the object's namespace to the request's namespace. Throws a 400 if both are set and they differ
 * (`EnsureObjectNamespaceMatchesRequestNamespace`).
 *
 * @param namespace the request's namespace, or `''` for a cluster-scoped resource
 */
export function ensureNamespace(meta: ObjectMeta, namespace: string): void {
  const own = meta.namespace ?? ''
  if (own === namespace) return
  if (own !== '' && namespace !== '') {
    throw newBadRequest('the namespace of the provided object does not match the namespace sent on the request')
  }
  if (namespace === '') delete meta.namespace
  else meta.namespace = namespace
}

/**
 * Returns the namespace that the request's object must have. It is `''` for a cluster-scoped kind, regardless of the
 * path.
 */
export function requestNamespace({ resource, namespace }: Pick<RequestScope, 'resource' | 'namespace'>): string {
  return resource.namespaced ? namespace : ''
}

/** Throws a 400 if the object's name or namespace differs from the URL's (`pkg/endpoints/handlers/rest.go: checkName`). */
export function checkName(meta: ObjectMeta, name: string, namespace: string): void {
  const own = meta.name ?? ''
  if (own === '') {
    throw newBadRequest(`the name of the object (${name} based on URL) was undeterminable: name must be provided`)
  }
  if (own !== name) {
    throw newBadRequest(`the name of the object (${own}) does not match the name on the URL (${name})`)
  }
  const ownNamespace = meta.namespace ?? ''
  if (namespace !== '' && ownNamespace !== '' && ownNamespace !== namespace) {
    throw newBadRequest(
      `the namespace of the object (${ownNamespace}) does not match the namespace on the request (${namespace})`,
    )
  }
}

/**
 * Drops duplicate owner references, with a warning
 * (`pkg/endpoints/handlers/rest.go: dedupOwnerReferencesAndAddWarning`).
 *
 * @param afterMutation whether mutating admission has already run
 */
export function dedupOwnerReferences(object: KubeObject, afterMutation: boolean, warn: (text: string) => void): void {
  const references = object.metadata.ownerReferences
  if (references === undefined || references === null || references.length < 2) return
  const duplicates = new Set<string>()
  const kept = new Map<string, OwnerReference>()
  for (const reference of references) {
    const identity = identityOf(reference)
    if (kept.has(identity)) duplicates.add(reference.uid)
    else kept.set(identity, reference)
  }
  if (duplicates.size === 0) return
  object.metadata.ownerReferences = [...kept.values()]
  const uids = [...duplicates].sort().join(', ')
  warn(
    `.metadata.ownerReferences contains duplicate entries${afterMutation ? ' after mutating admission happens' : ''}; API server dedups owner references in 1.20+, and may reject such requests as early as 1.24; please fix your requests; duplicate UID(s) observed: ${uids}`,
  )
}

/** Returns a key that two owner references share only if all their fields are equal. */
function identityOf({ uid, name, kind, apiVersion, controller, blockOwnerDeletion }: OwnerReference): string {
  return JSON.stringify([uid, name, kind, apiVersion, controller, blockOwnerDeletion])
}

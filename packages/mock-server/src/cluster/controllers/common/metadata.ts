import type { ClusterContext } from '../../framework/component.ts'
import { ignoreStatus } from '../../framework/errors.ts'
import type { ApiObject } from '../../framework/objects.ts'
import type { ResourceName } from '../../framework/resources.ts'

export function isDeleting({ metadata }: ApiObject): boolean {
  return metadata.deletionTimestamp !== undefined
}

/** A comparator that sorts objects from oldest to newest, and then by name. */
export function byCreation({ metadata: a }: ApiObject, { metadata: b }: ApiObject): number {
  return Date.parse(a.creationTimestamp) - Date.parse(b.creationTimestamp) || (a.name < b.name ? -1 : 1)
}

/**
 * Deletes the object with a uid precondition, which protects a newer object of the same name. Returns false if the
 * original object was already gone.
 */
export async function deleteObject(
  context: ClusterContext,
  resource: ResourceName,
  object: ApiObject,
): Promise<boolean> {
  const { namespace, name, uid } = object.metadata
  const deletion = context
    .api(resource, namespace)
    .delete(name, { preconditions: { uid }, propagationPolicy: 'Background' })
  return (await deletion.catch(ignoreStatus(404, 409))) !== undefined
}

export function objectReference({
  apiVersion,
  kind,
  metadata: { namespace = '', name, uid, resourceVersion },
}: ApiObject): Record<'apiVersion' | 'kind' | 'namespace' | 'name' | 'uid' | 'resourceVersion', string> {
  return { apiVersion, kind, namespace, name, uid, resourceVersion }
}

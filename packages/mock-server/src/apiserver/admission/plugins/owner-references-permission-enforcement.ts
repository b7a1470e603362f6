import type { OwnerReference } from '@freshread/core'
import { goQuote } from '@freshread/core/apiserver'
import type { Resource } from '../../resources/resource.ts'
import { refusal, resourceId, subresourceOf, type AdmissionPlugin, type AdmissionWrite } from '../plugin.ts'
import { ownerChanges, ownerResource } from '../write-summary.ts'

/**
 * Authorizes changes to owner references (`plugin/pkg/admission/gc`). Changing an object's owners requires the `delete`
 * permission on the object. Setting `blockOwnerDeletion` requires `update` on the owner's `finalizers` subresource.
 */
export const ownerReferencesPermissionEnforcement: AdmissionPlugin = {
  operations: ['CREATE', 'UPDATE'],
  async validate(write) {
    if (resourceId(write.scope.resource) === 'pods' && subresourceOf(write) === 'status') return
    const { hasChanged, blocking } = ownerChanges(write)
    if (hasChanged && write.operation === 'UPDATE') await requireDelete(write)
    if (blocking.length > 0) await requireFinalizers(write, blocking)
  },
}

async function requireDelete(write: AdmissionWrite): Promise<void> {
  const { host, user, namespace, name } = write.scope
  const { group, version, resource } = write.scope.resource
  const target = { group, version, resource, subresource: subresourceOf(write), namespace, name, path: '' }
  const { allowed, reason } = await host.authorizer.authorize({ user, verb: 'delete', ...target })
  if (!allowed) throw refusal(write, `cannot set an ownerRef on a resource you can't delete: ${reason}, <nil>`)
}

async function requireFinalizers(write: AdmissionWrite, owners: readonly OwnerReference[]): Promise<void> {
  const { host, user } = write.scope
  const action = { user, verb: 'update', subresource: 'finalizers', path: '' }
  const anything = { group: '*', version: '*', resource: '*', namespace: '', name: '*' }
  if ((await host.authorizer.authorize({ ...action, ...anything })).allowed) return
  for (const owner of owners) {
    const { group, version, resource, namespaced } = resourceOf(write, owner)
    const target = { group, version, resource, namespace: namespaced ? write.scope.namespace : '', name: owner.name }
    const { allowed, reason } = await host.authorizer.authorize({ ...action, ...target })
    const text = "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on"
    if (!allowed) throw refusal(write, `${text}: ${reason}, <nil>`)
  }
}

function resourceOf(write: AdmissionWrite, owner: OwnerReference): Resource {
  const { apiVersion, kind } = owner
  const resource = ownerResource(write, owner)
  if (resource !== undefined) return resource
  throw refusal(
    write,
    `cannot set blockOwnerDeletion in this case because cannot find RESTMapping for APIVersion ${apiVersion} Kind ${kind}: ` +
      `no matches for kind ${goQuote(kind)} in version ${goQuote(apiVersion)}`,
  )
}

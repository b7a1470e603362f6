import { isNotFound, type KubeClient, type KubeObject } from '@freshread/client'
import type { Cluster } from '../cluster.ts'
import { clientOf } from './client.ts'

type Owner = NonNullable<NonNullable<KubeObject['metadata']>['ownerReferences']>[number]

/**
 * Throws if a garbage collector runs and all the owners of an object are gone, because a write would succeed and then
 * lose the object.
 *
 * @param namespace the object's namespace, which is also that of its namespaced owners
 */
export async function checkOwners(cluster: Cluster, object: KubeObject, namespace: string): Promise<void> {
  if (!cluster.info?.hasGarbageCollector) return
  const kube = clientOf(cluster)
  const owners = object.metadata!.ownerReferences
  // The server reports a malformed reference itself.
  if (!Array.isArray(owners) || owners.length === 0 || !owners.every(isComplete)) return
  for (const owner of owners) if (!(await isGone(kube, owner, namespace))) return
  const [{ kind, name }] = owners as [Owner]
  throw new TypeError(
    `its owner ${kind} ${name} no longer exists with that uid, so the garbage collector would delete the object at once. Remove or correct the entry in metadata.ownerReferences`,
  )
}

function isComplete(owner: Owner | null): boolean {
  return Boolean(owner?.apiVersion && owner.kind && owner.name && owner.uid)
}

async function isGone(kube: KubeClient, { apiVersion, kind, name, uid }: Owner, namespace: string): Promise<boolean> {
  const resource = await orMissing(kube.kind<KubeObject>(apiVersion, kind, { namespace: namespace || 'default' }))
  // The garbage collector keeps an object whose owner it cannot look up.
  if (resource === undefined || (namespace === '' && resource.namespace !== '')) return false
  return (await orMissing(resource.get(name)))?.metadata!.uid !== uid
}

async function orMissing<T>(read: Promise<T>): Promise<T | undefined> {
  try {
    return await read
  } catch (error) {
    if (isNotFound(error)) return undefined
    throw error
  }
}

import type { KubeObject } from '@freshread/core'
import { copyJSON, yieldMacrotask } from '@freshread/core/apiserver'
import type { MutatedObjects } from '../../apiserver/resources/mutated-objects.ts'
import { resourceId } from '../../apiserver/admission/plugin.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import type { LoopbackClient } from '../loopback-client.ts'

/** The number of objects to copy before yielding to the event loop. */
const COPY_BATCH_SIZE = 10_000

/** Returns copies of all stored objects, or those of one resource (`pods`, `deployments.apps`). */
export async function dumpObjects(
  loopback: LoopbackClient,
  mutated: MutatedObjects,
  name?: string,
): Promise<readonly KubeObject[]> {
  const byStorage = new Map<string, Resource>()
  for (const resource of loopback.registry.all()) {
    if (!resource.verbs.includes('watch') || byStorage.has(resource.storageKey)) continue
    if (name === undefined || name === resource.resource || name === resourceId(resource)) {
      byStorage.set(resource.storageKey, resource)
    }
  }
  if (name !== undefined && byStorage.size === 0) throw new TypeError(`dump: no such resource: ${name}`)
  const objects: KubeObject[] = []
  for (const resource of byStorage.values()) {
    for (const object of await loopback.listStored(resource, '')) {
      const copy = copyJSON(object)
      mutated.deleteAddedFields(resource, copy)
      objects.push(copy)
      if (objects.length % COPY_BATCH_SIZE === 0) await yieldMacrotask()
    }
  }
  return objects
}

import { StatusError, StoredObject, type KubeObject } from '@freshread/core'
import {
  copyJSON,
  interpretGetError,
  interpretUpdateError,
  newConflict,
  newInternalError,
} from '@freshread/core/apiserver'
import { keyOf } from '../../resources/storage-key.ts'
import type { TwoStepDeletion } from '../../resources/strategy.ts'
import { timestamp } from '../../resources/system-fields.ts'
import { admitDelete, deleteFromStore, type Deletion } from './delete-object.ts'
import type { DeleteOptions } from './delete-options.ts'
import { dryUpdate } from './dry-run.ts'
import type { RequestScope } from '../../request/scope.ts'

/**
 * Deletes a cluster-scoped object that contains other objects, such as a Namespace. The first delete only marks the
 * object as terminating. A controller then removes the contained objects, and sends a second delete that removes the
 * object itself.
 */
export async function deleteInTwoSteps(
  scope: RequestScope,
  name: string,
  options: DeleteOptions,
  kind: TwoStepDeletion,
): Promise<Deletion> {
  const { resource, host } = scope
  const key = keyOf(resource, '', name)
  let current: StoredObject
  try {
    current = await host.storageOf(resource).get(key, { signal: scope.signal })
  } catch (error) {
    throw interpretGetError(error, resource, name)
  }
  const { uid, resourceVersion, deletionTimestamp } = current.object.metadata
  const given = options.preconditions ?? {}
  const conflict = (field: string, wanted: string, found = ''): StatusError =>
    newConflict(
      resource,
      name,
      `${kind.failed}: ${field} in precondition: ${wanted}, ${field} in object meta: ${found}`,
    )
  if (given.uid !== undefined && given.uid !== uid) throw conflict('UID', given.uid, uid)
  if (given.resourceVersion !== undefined && given.resourceVersion !== resourceVersion) {
    throw conflict('ResourceVersion', given.resourceVersion, resourceVersion)
  }
  options.preconditions = { ...given, uid }
  if (deletionTimestamp == null) return terminate(scope, name, options, kind)
  if (kind.stays?.(current.object)) return { object: current, deleted: false, showObject: true }
  return deleteFromStore(scope, name, options)
}

async function terminate(
  scope: RequestScope,
  name: string,
  options: DeleteOptions,
  kind: TwoStepDeletion,
): Promise<Deletion> {
  const { resource, host } = scope
  const key = keyOf(resource, '', name)
  const storage = host.storageOf(resource)
  const update = {
    preconditions: options.preconditions,
    signal: scope.signal,
    async tryUpdate(existing: StoredObject | undefined): Promise<{ readonly object: KubeObject }> {
      await admitDelete(scope, existing!.object, options)
      return { object: kind.terminating(copyJSON(existing!.object), timestamp(host.clock), options) }
    },
  }
  let object: StoredObject | KubeObject
  try {
    object = options.dryRun ? await dryUpdate(storage, key, update) : await storage.guaranteedUpdate(key, update)
  } catch (error) {
    const interpreted = interpretUpdateError(interpretGetError(error, resource, name), resource, name)
    throw interpreted instanceof StatusError ? interpreted : newInternalError(interpreted as Error)
  }
  if (object instanceof StoredObject) await host.afterWrite(resource, object.object, false)
  return { object, deleted: false, showObject: true }
}

import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { ownError } from '../../lib/caller-stack.ts'
import { describeValue } from '../../lib/validate.ts'
import { deletedIdentity } from '../../api/values/deleted-identity.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { describeState } from '../status/object-state.ts'
import type { WaitGoal } from './tracked-object.ts'

const MAY_BE_NEW =
  'it is not being deleted, so it may be a new object of that name. To wait for the one that you have deleted, pass the result of delete() as the option "deleted"'

/**
 * Is met when the object with `knownUid` is gone. Without one, it follows the first object that it sees. The uid that
 * the session has recorded is no substitute, because it may belong to an earlier object than the caller means.
 */
export function deletionGoal(knownUid: string | undefined): WaitGoal<KubeObject> {
  let uid = knownUid
  return {
    description: 'to be deleted',
    isMet(object) {
      uid ??= object?.metadata?.uid
      return !object || object.metadata?.uid !== uid
    },
    describeState: (object) =>
      describeState(object) + (knownUid || object.metadata?.deletionTimestamp ? '' : `; ${MAY_BE_NEW}`),
  }
}

/** The uid in the result of a delete. Throws for another object's result, which would end the wait at once. */
export function deletedUid(resource: ResourceClient, name: string, deleted: unknown): string | undefined {
  const found = deletedIdentity(deleted)
  const hasOtherNamespace = found.namespace && resource.namespace && found.namespace !== resource.namespace
  if (!hasOtherNamespace && (found.name || name) === name) return found.uid || undefined
  const label = (namespace: string | undefined, objectName = name): string =>
    describeValue(hasOtherNamespace ? `${namespace}/${objectName}` : objectName)
  throw ownError(
    new TypeError(
      `waitForDeletion: option "deleted" is the result for ${label(found.namespace, found.name)}. Pass the result of deleting ${label(resource.namespace)}`,
    ),
  )
}

// An apply does not stop a deletion that is waiting for a finalizer, so the applied object is about to disappear.
import { codedError } from '../../lib/coded-error.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { ObjectMeta } from '../types/objects.generated.ts'
import { describeObject, isNamespace } from './identity.ts'
import { type ManifestContext, warn } from './manifest-context.ts'

const REMEDY = 'is being deleted; apply it again when it is gone'

/** Returns an error if the apply of `manifest` was in vain, because its `result` will disappear. */
export function terminatingError(manifest: KubeObject, result: KubeObject): Error | undefined {
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers } = (result?.metadata ?? {}) as ObjectMeta
  const { uid, ownerReferences, finalizers: kept } = manifest.metadata!
  // A controller expects to meet such an object, and may be releasing its finalizer.
  if (!deletionTimestamp || uid || ownerReferences?.length) return undefined
  const hasContents = Object.keys(manifest).some((key) => !/^(apiVersion|kind|metadata)$/.test(key))
  // A Namespace has only metadata, so an empty list of finalizers is the only sign of a release.
  const isLost = isNamespace(result)
    ? kept?.length !== 0
    : hasContents && (finalizers?.length || deletionGracePeriodSeconds)
  return isLost ? codedError('ERR_OBJECT_DELETED', `it ${REMEDY}`) : undefined
}

/**
 * Warns of the terminating objects that are exempt from {@link terminatingError}. Most kinds cause a warning only in a
 * deployment. A Namespace always does, because its objects are deleted with it.
 *
 * @param isDeployment whether the call has `prune` or `takeOver`
 */
export function warnOfDeletions(context: ManifestContext, applied: readonly KubeObject[], isDeployment: boolean): void {
  for (const object of applied) {
    if (!object?.metadata?.deletionTimestamp || !(isDeployment || isNamespace(object))) continue
    warn(context, 'deleted object', `${describeObject(object)} ${REMEDY}`)
  }
}

import { controllerOf, controllerReference, removeFinalizer, setCondition } from '@freshread/client'
import type { ClusterContext } from '../../framework/component.ts'
import { isPodTerminal, keyOf, type PersistentVolumeClaim, type Pod } from '../../framework/objects.ts'
import { isDeleting } from '../common/metadata.ts'
import { ObjectIndex } from '../common/object-index.ts'
import { reconcileEach, watchInBatches } from '../common/reconciler.ts'

const USED = { status: 'False', reason: 'PodUsingPVC', message: 'A pod is currently referencing this PVC' }
const UNUSED = { status: 'True', reason: 'NoPodsUsingPVC', message: 'No pods are currently referencing this PVC' }

/** Blocks the deletion of a PVC while a scheduled pod uses it, and maintains the PVC's `Unused` condition. */
export function claimProtectionController(context: ClusterContext): void {
  const pods = context.informer('pods')
  const podsByClaim = new ObjectIndex(pods, claimKeysOf)
  watchInBatches(
    context,
    reconcileEach(context, 'pvc-protection-controller', 'persistentvolumeclaims', sync),
    pods,
    claimKeysOf,
  )

  async function sync(claim: PersistentVolumeClaim): Promise<void> {
    const users = podsByClaim.get(keyOf(claim))
    if (isDeleting(claim)) {
      if (users.some(({ spec }) => spec.nodeName)) return
      return removeFinalizer(context.api('persistentvolumeclaims'), claim, 'kubernetes.io/pvc-protection')
    }
    const usage = users.every(isPodTerminal) ? UNUSED : USED
    if (claim.status.phase === 'Bound' && setCondition(claim, { type: 'Unused', ...usage }, context.clock.now())) {
      await context.api('persistentvolumeclaims').status.update(claim)
    }
  }
}

/** Creates the claims of generic ephemeral volumes. */
export function ephemeralVolumeController(context: ClusterContext): void {
  const claims = context.informer('persistentvolumeclaims')
  const hasEphemeralVolume = ({ spec }: Pod): boolean => spec.volumes?.some(({ ephemeral }) => ephemeral) ?? false

  async function sync(pod: Pod): Promise<void> {
    const { namespace } = pod.metadata
    for (const volume of pod.spec.volumes ?? []) {
      const template = volume.ephemeral?.volumeClaimTemplate
      const name = `${pod.metadata.name}-${volume.name}`
      if (!template || isDeleting(pod) || claims.store.get(name, namespace)) continue
      const metadata = { ...template.metadata, name, ownerReferences: [controllerReference(pod)] }
      await context.api('persistentvolumeclaims', namespace).create({ metadata, spec: template.spec })
    }
  }

  reconcileEach(context, 'ephemeral-volume-controller', 'pods', sync, hasEphemeralVolume).watches(claims, (claim) => {
    // Find the claim's pod by name rather than uid. A recreated pod has a new uid, but must still be reconciled when
    // the previous pod's claim is deleted.
    const owner = controllerOf(claim)
    return owner?.kind === 'Pod' ? [`${claim.metadata.namespace}/${owner.name}`] : []
  })
}

function claimKeysOf(pod: Pod): string[] {
  const { namespace, deletionGracePeriodSeconds } = pod.metadata
  return (pod.spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) => {
    if (persistentVolumeClaim) return `${namespace}/${persistentVolumeClaim.claimName}`
    // A deletion grace period of 0 means that the pod has stopped, so the ephemeral claims no longer count as in use.
    // Otherwise a foreground deletion would deadlock, with the pod and the claims waiting for each other.
    return ephemeral && deletionGracePeriodSeconds !== 0 ? `${keyOf(pod)}-${name}` : []
  })
}

import { removeFinalizer } from '@freshread/client'
import type { ClusterContext } from '../../framework/component.ts'
import { ignoreStatus } from '../../framework/errors.ts'
import { keyOf, type PersistentVolume } from '../../framework/objects.ts'
import { isDeleting } from '../common/metadata.ts'
import { ObjectIndex } from '../common/object-index.ts'
import { reconcileEach } from '../common/reconciler.ts'
import { updateStatus } from '../common/status.ts'

/** Maintains the `status.phase` of PersistentVolumes, and protects bound volumes from deletion. */
export function volumeLifecycleController(context: ClusterContext): void {
  const claims = context.informer('persistentvolumeclaims')
  const byClaimUid = new ObjectIndex(context.informer('persistentvolumes'), ({ spec }) => [spec.claimRef?.uid ?? ''])

  reconcileEach(context, 'pv-protection-controller', 'persistentvolumes', async (volume) => {
    const phase = await phaseOf(volume)
    await updateStatus(context, 'persistentvolumes', volume, { phase })
    if (isDeleting(volume) && phase !== 'Bound')
      await removeFinalizer(context.api('persistentvolumes'), volume, 'kubernetes.io/pv-protection')
  }).watches(claims, ({ metadata }) => byClaimUid.get(metadata.uid).map(keyOf))

  async function phaseOf({ metadata, spec, status }: PersistentVolume): Promise<string | undefined> {
    const { namespace, name, uid } = spec.claimRef ?? {}
    if (!uid || !name || !namespace) return 'Available'
    let claim = claims.store.get(name, namespace)
    // The claim is not in the cache, which may be stale. Check with the API server before marking the volume as
    // Released, because a Released volume may be deleted.
    if (claim?.metadata.uid !== uid)
      claim = await context.api('persistentvolumeclaims', namespace).get(name).catch(ignoreStatus(404))
    if (claim?.metadata.uid !== uid) return status.phase === 'Failed' ? 'Failed' : 'Released'
    return (claim.spec.volumeName ?? metadata.name) === metadata.name ? 'Bound' : 'Released'
  }
}

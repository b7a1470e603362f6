import type { ClusterContext } from '../../framework/component.ts'
import type { Draft, PersistentVolume, PersistentVolumeClaim, StorageClass } from '../../framework/objects.ts'
import { deleteObject, isDeleting, objectReference } from '../common/metadata.ts'
import { reconcileEach } from '../common/reconciler.ts'
import { capacityOf, requestOf, storageClassOf } from './matching.ts'

export const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner'
const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by'

/** The external provisioner of the default StorageClass. It creates, expands and deletes volumes. */
export function volumeProvisioner(context: ClusterContext, provisioner = 'freshread.dev/memory'): void {
  const recorder = context.recorder({ component: provisioner })
  const volumes = context.informer('persistentvolumes')
  const classes = context.informer('storageclasses')

  reconcileEach(context, 'volume-provisioner', 'persistentvolumeclaims', async (claim) => {
    if (claim.metadata.annotations?.[STORAGE_PROVISIONER] !== provisioner || isDeleting(claim)) return
    const name = `pvc-${claim.metadata.uid}`
    const volume = volumes.store.get(name)
    const storageClass = classes.store.get(storageClassOf(claim))
    if (volume && capacityOf(volume).compare(requestOf(claim)) < 0) {
      await context.api('persistentvolumes').patch(name, { spec: { capacity: { storage: String(requestOf(claim)) } } })
    } else if (!volume && !claim.spec.volumeName && storageClass) {
      await context.api('persistentvolumes').create(newVolume(name, claim, storageClass))
      recorder.normal(claim, 'ProvisioningSucceeded', `Successfully provisioned volume ${name}`)
    }
  }).owns(volumes)

  reconcileEach(context, 'volume-deleter', 'persistentvolumes', async (volume) => {
    const { metadata, spec, status } = volume
    if (metadata.annotations?.[PROVISIONED_BY] !== provisioner || isDeleting(volume)) return
    if (status.phase === 'Released' && spec.persistentVolumeReclaimPolicy === 'Delete')
      await deleteObject(context, 'persistentvolumes', volume)
  })
}

function newVolume(name: string, claim: PersistentVolumeClaim, storageClass: StorageClass): Draft<PersistentVolume> {
  const { accessModes = [], volumeMode = 'Filesystem' } = claim.spec
  return {
    metadata: { name, annotations: { [PROVISIONED_BY]: claim.metadata.annotations![STORAGE_PROVISIONER]! } },
    spec: {
      accessModes,
      volumeMode,
      capacity: { storage: String(requestOf(claim)) },
      claimRef: objectReference(claim),
      storageClassName: storageClass.metadata.name,
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
      mountOptions: storageClass.mountOptions ?? [],
      csi: { driver: 'memory.freshread.dev', volumeHandle: name },
    },
  }
}

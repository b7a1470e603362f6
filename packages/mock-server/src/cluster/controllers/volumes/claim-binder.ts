import type { ClusterContext } from '../../framework/component.ts'
import {
  keyOf,
  type PersistentVolume,
  type PersistentVolumeClaim as Claim,
  type StorageClass,
} from '../../framework/objects.ts'
import { byCreation, isDeleting, objectReference } from '../common/metadata.ts'
import { ObjectIndex } from '../common/object-index.ts'
import { reconcileEach } from '../common/reconciler.ts'
import { updateStatus } from '../common/status.ts'
import { bestMatch, BOUND_BY_CONTROLLER, isReservedFor, mismatch, storageClassOf } from './matching.ts'
import { STORAGE_PROVISIONER } from './provisioner.ts'

const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed'
/** The index key for volumes without a claim, and for claims without a volume. */
const UNBOUND = ''

/** Binds claims to existing volumes, or requests a new volume from the provisioner of their StorageClass. */
export function claimBinder(context: ClusterContext): void {
  const component = 'persistentvolume-controller'
  const recorder = context.recorder({ component })
  const volumes = context.informer('persistentvolumes')
  const classes = context.informer('storageclasses')
  const nodes = context.informer('nodes')
  const volumesByClaim = new ObjectIndex(volumes, (volume) => [claimKeyOf(volume)])
  const claimsByVolume = new ObjectIndex(context.informer('persistentvolumeclaims'), ({ spec }) => [
    spec.volumeName ?? UNBOUND,
  ])
  const claimKeys = (volumeName: string): string[] => claimsByVolume.get(volumeName).map(keyOf)

  reconcileEach(context, component, 'persistentvolumeclaims', async (claim) => {
    const { volumeName } = claim.spec
    if (!volumeName) return isDeleting(claim) ? undefined : findVolume(claim)
    const volume = volumes.store.get(volumeName)
    if (claim.metadata.annotations?.[BIND_COMPLETED]) return checkBinding(claim, volume)
    if (volume) await bindRequested(claim, volume)
  })
    .watches(volumes, (volume) => [
      ...claimKeys(volume.metadata.name),
      ...(volume.spec.claimRef ? [claimKeyOf(volume)] : claimKeys(UNBOUND)),
    ])
    .watches(classes, () => claimKeys(UNBOUND))

  async function findVolume(claim: Claim): Promise<void> {
    const reserved = volumesByClaim
      .get(keyOf(claim))
      .find((volume) => isReservedFor(volume, claim) && !mismatch(volume, claim))
    if (reserved) return bind(claim, reserved)
    const className = storageClassOf(claim)
    const storageClass = classes.store.get(className)
    const nodeName = claim.metadata.annotations?.['volume.kubernetes.io/selected-node'] ?? ''
    if (storageClass?.volumeBindingMode === 'WaitForFirstConsumer' && !nodeName) {
      return recorder.normal(claim, 'WaitForFirstConsumer', 'waiting for first consumer to be created before binding')
    }
    const match = bestMatch(volumesByClaim.get(UNBOUND), claim, nodes.store.get(nodeName))
    if (match) return bind(claim, match)
    if (storageClass) return requestProvisioning(claim, storageClass)
    if (className)
      return recorder.warning(claim, 'ProvisioningFailed', `storageclass.storage.k8s.io "${className}" not found`)
    return assignDefaultClass(claim)
  }

  async function assignDefaultClass(claim: Claim): Promise<void> {
    const storageClassName = classes.store.list().filter(isDefaultClass).sort(byCreation).at(-1)?.metadata.name
    if (storageClassName && claim.spec.storageClassName === undefined)
      await updateClaim(claim, {}, { storageClassName })
    else
      recorder.normal(
        claim,
        'FailedBinding',
        'no persistent volumes available for this claim and no storage class is set',
      )
  }

  async function requestProvisioning(claim: Claim, { provisioner }: StorageClass): Promise<void> {
    if (claim.metadata.annotations?.[STORAGE_PROVISIONER] === provisioner) return
    await updateClaim(claim, {
      [STORAGE_PROVISIONER]: provisioner,
      'volume.beta.kubernetes.io/storage-provisioner': provisioner,
    })
    const message = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator.`
    recorder.normal(claim, 'ExternalProvisioning', message)
  }

  async function bindRequested(claim: Claim, volume: PersistentVolume): Promise<void> {
    const { name } = volume.metadata
    if (isReservedFor(volume, claim)) return bind(claim, volume)
    if (volume.spec.claimRef)
      return recorder.warning(claim, 'FailedBinding', `volume "${name}" already bound to a different claim.`)
    const problem = mismatch(volume, claim)
    if (problem)
      return recorder.warning(claim, 'VolumeMismatch', `Cannot bind to requested volume "${name}": ${problem}`)
    return bind(claim, volume)
  }

  async function checkBinding(claim: Claim, volume: PersistentVolume | undefined): Promise<void> {
    if (volume && (!volume.spec.claimRef || isReservedFor(volume, claim))) return bind(claim, volume)
    if (claim.status.phase === 'Lost') return
    await updateStatus(context, 'persistentvolumeclaims', claim, {
      phase: 'Lost',
      accessModes: undefined,
      capacity: undefined,
    })
    if (volume)
      recorder.warning(claim, 'ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly')
    else recorder.warning(claim, 'ClaimLost', 'Bound claim has lost its PersistentVolume. Data on the volume is lost!')
  }

  /**
   * Binds the claim and the volume to each other. The volume is updated first, so that if two claims race for the same
   * volume, one of them fails with a resourceVersion conflict.
   */
  async function bind(claim: Claim, volume: PersistentVolume): Promise<void> {
    const { metadata, spec } = volume
    if (!spec.claimRef?.uid) {
      const annotations = { ...metadata.annotations, ...(!spec.claimRef && { [BOUND_BY_CONTROLLER]: 'yes' }) }
      await context.api('persistentvolumes').update({
        ...volume,
        metadata: { ...metadata, annotations },
        spec: { ...spec, claimRef: objectReference(claim) },
      })
    }
    let bound = claim
    if (!claim.spec.volumeName || !claim.metadata.annotations?.[BIND_COMPLETED]) {
      const annotations = { [BIND_COMPLETED]: 'yes', ...(!claim.spec.volumeName && { [BOUND_BY_CONTROLLER]: 'yes' }) }
      bound = await updateClaim(claim, annotations, { volumeName: metadata.name })
    }
    await updateStatus(context, 'persistentvolumeclaims', bound, {
      phase: 'Bound',
      accessModes: spec.accessModes,
      capacity: spec.capacity,
    })
  }

  function updateClaim(claim: Claim, added: Record<string, string>, spec: Claim['spec'] = {}): Promise<Claim> {
    const metadata = { ...claim.metadata, annotations: { ...claim.metadata.annotations, ...added } }
    return context.api('persistentvolumeclaims').update({ ...claim, metadata, spec: { ...claim.spec, ...spec } })
  }
}

function claimKeyOf({ spec: { claimRef } }: PersistentVolume): string {
  return claimRef ? `${claimRef.namespace}/${claimRef.name}` : UNBOUND
}

function isDefaultClass({ metadata }: StorageClass): boolean {
  return metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true'
}

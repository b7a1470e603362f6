import { Quantity } from '../../../lib/go/quantity.ts'
import type { Node, PersistentVolume, PersistentVolumeClaim } from '../../framework/objects.ts'
import { matchesSelector } from '../../../apiserver/resources/label-selector.ts'
import { matchesNodeSelector } from '../../scheduler/predicates.ts'
import { isDeleting } from '../common/metadata.ts'

export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller'

export function storageClassOf({ metadata, spec }: PersistentVolume | PersistentVolumeClaim): string {
  return metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec.storageClassName ?? ''
}

export function capacityOf({ spec }: PersistentVolume): Quantity {
  return Quantity.parse(spec.capacity?.['storage'] ?? '0')
}

export function requestOf({ spec }: PersistentVolumeClaim): Quantity {
  return Quantity.parse(spec.resources?.requests?.['storage'] ?? '0')
}

/**
 * Whether the volume's `claimRef` names the claim. A `claimRef` without a uid also matches, because users reserve a
 * volume by the claim's name alone.
 */
export function isReservedFor({ spec: { claimRef } }: PersistentVolume, { metadata }: PersistentVolumeClaim): boolean {
  return (
    claimRef?.name === metadata.name &&
    claimRef.namespace === metadata.namespace &&
    (claimRef.uid ?? metadata.uid) === metadata.uid
  )
}

/** Returns the reason why the volume cannot satisfy the claim, or `undefined` if it can. */
export function mismatch(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (isDeleting(volume)) return `the volume is marked for deletion "${volume.metadata.name}"`
  if (capacityOf(volume).compare(requestOf(claim)) < 0) return 'requested PV is too small'
  if (!isReservedFor(volume, claim) && storageClassOf(volume) !== storageClassOf(claim))
    return 'storageClassName does not match'
  if (volume.spec.volumeMode !== claim.spec.volumeMode) return 'incompatible volumeMode'
  if (!claim.spec.accessModes?.every((mode) => volume.spec.accessModes?.includes(mode)))
    return 'incompatible accessMode'
  return undefined
}

/** Returns the matching volume with the fewest access modes. The smallest capacity breaks ties. */
export function bestMatch(
  volumes: readonly PersistentVolume[],
  claim: PersistentVolumeClaim,
  node: Node | undefined,
): PersistentVolume | undefined {
  return volumes
    .filter((volume) => !mismatch(volume, claim) && matchesSelector(claim.spec.selector ?? {}, volume.metadata.labels))
    .filter(({ spec }) => !node || matchesNodeSelector(spec.nodeAffinity?.required, node))
    .sort((a, b) => a.spec.accessModes!.length - b.spec.accessModes!.length || capacityOf(a).compare(capacityOf(b)))[0]
}

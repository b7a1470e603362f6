import type { ReadonlyStore } from '@freshread/client'
import type { ClusterContext } from '../framework/component.ts'
import type { Node, PersistentVolume, PersistentVolumeClaim, Pod, StorageClass } from '../framework/objects.ts'
import { matchesSelector } from '../../apiserver/resources/label-selector.ts'
import { unresolvable, type Filter } from './filter.ts'
import { matchesNodeSelector } from './predicates.ts'
import { parseAmounts } from './requests.ts'

const SELECTED_NODE = 'volume.kubernetes.io/selected-node'

/**
 * The scheduler's side of volume binding. It checks a pod's claims, and triggers binding for `WaitForFirstConsumer`
 * claims.
 */
export class VolumeBinder {
  readonly #context: ClusterContext
  readonly #claims: ReadonlyStore<PersistentVolumeClaim>
  readonly #volumes: ReadonlyStore<PersistentVolume>
  readonly #classes: ReadonlyStore<StorageClass>

  constructor(context: ClusterContext) {
    this.#context = context
    this.#claims = context.informer('persistentvolumeclaims').store
    this.#volumes = context.informer('persistentvolumes').store
    this.#classes = context.informer('storageclasses').store
  }

  /** Returns a message if the pod's claims make it unschedulable on every node. */
  claimProblem(pod: Pod): string | undefined {
    for (const { name, isEphemeral } of claimReferences(pod)) {
      const claim = this.#claims.get(name, pod.metadata.namespace)
      const subject = `persistentvolumeclaim "${name}"`
      if (!claim)
        return isEphemeral ? `waiting for ephemeral volume controller to create the ${subject}` : `${subject} not found`
      if (claim.status.phase === 'Lost')
        return `${subject} bound to non-existent persistentvolume "${claim.spec.volumeName}"`
      if (claim.metadata.deletionTimestamp) return `${subject} is being deleted`
    }
    const isBlocked = this.#claimsOf(pod).some(
      (claim) => !isBound(claim) && this.#classOf(claim)?.volumeBindingMode !== 'WaitForFirstConsumer',
    )
    return isBlocked ? 'pod has unbound immediate PersistentVolumeClaims' : undefined
  }

  filter(pod: Pod): Filter | undefined {
    const claims = this.#claimsOf(pod)
    if (claims.length === 0) return undefined
    const volumes = claims.flatMap(({ spec }) => this.#volumes.get(spec.volumeName ?? '') ?? [])
    return (node) => {
      if (!volumes.every((volume) => isReachable(volume, node)))
        return unresolvable("node(s) didn't match PersistentVolume's node affinity")
      const canBind = claims.every(
        (claim) => claim.spec.volumeName || this.#findVolume(claim, node) || this.#canProvision(claim, node),
      )
      return canBind ? undefined : unresolvable("node(s) didn't find available persistent volumes to bind")
    }
  }

  /**
   * Returns true if all of the pod's claims are bound. Otherwise, asks the volume controller to bind the first unbound
   * claim to a volume that `node` can use, and returns false.
   */
  async bind(pod: Pod, node: Node): Promise<boolean> {
    const claim = this.#claimsOf(pod).find((one) => !isBound(one))
    if (!claim) return true
    const { name, namespace, uid, annotations } = claim.metadata
    if (claim.spec.volumeName || annotations?.[SELECTED_NODE]) return false
    const volume = this.#findVolume(claim, node)
    if (!volume) {
      await this.#context
        .api('persistentvolumeclaims', namespace)
        .patch(name, { metadata: { uid, annotations: { [SELECTED_NODE]: node.metadata.name } } })
    } else if (!volume.spec.claimRef) {
      await this.#context.api('persistentvolumes').patch(volume.metadata.name, {
        metadata: {
          resourceVersion: volume.metadata.resourceVersion,
          annotations: { 'pv.kubernetes.io/bound-by-controller': 'yes' },
        },
        spec: { claimRef: { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid } },
      })
    }
    return false
  }

  #claimsOf(pod: Pod): PersistentVolumeClaim[] {
    return claimReferences(pod).flatMap(({ name }) => this.#claims.get(name, pod.metadata.namespace) ?? [])
  }

  #classOf({ spec }: PersistentVolumeClaim): StorageClass | undefined {
    return this.#classes.get(spec.storageClassName ?? '')
  }

  #canProvision(claim: PersistentVolumeClaim, { metadata }: Node): boolean {
    const selected = claim.metadata.annotations?.[SELECTED_NODE] ?? metadata.name
    return selected === metadata.name && this.#classOf(claim)?.provisioner !== 'kubernetes.io/no-provisioner'
  }

  /**
   * Returns the volume that is reserved for the claim, or else the smallest available volume that satisfies the claim.
   * The volume must be reachable from `node`.
   */
  #findVolume(claim: PersistentVolumeClaim, node: Node): PersistentVolume | undefined {
    const volumes = this.#volumes.list()
    const reserved = volumes.find(({ spec }) => spec.claimRef?.uid === claim.metadata.uid)
    const candidates = reserved ? [reserved] : volumes.filter((volume) => satisfies(volume, claim))
    return candidates
      .toSorted((a, b) => sizeOf(a.spec.capacity) - sizeOf(b.spec.capacity))
      .find((volume) => isReachable(volume, node))
  }
}

function claimReferences({ metadata, spec }: Pod): { name: string; isEphemeral: boolean }[] {
  return (spec.volumes ?? [])
    .filter((volume) => volume.persistentVolumeClaim ?? volume.ephemeral)
    .map(({ name, persistentVolumeClaim: claim }) => ({
      name: claim?.claimName ?? `${metadata.name}-${name}`,
      isEphemeral: !claim,
    }))
}

const isBound = ({ status }: PersistentVolumeClaim): boolean => status.phase === 'Bound'
const isReachable = ({ spec }: PersistentVolume, node: Node): boolean =>
  matchesNodeSelector(spec.nodeAffinity?.required, node)
const sizeOf = (quantities: Record<string, string> | undefined): number => parseAmounts(quantities).get('storage') ?? 0

function satisfies({ metadata, spec }: PersistentVolume, { spec: wanted }: PersistentVolumeClaim): boolean {
  return (
    !spec.claimRef &&
    !metadata.deletionTimestamp &&
    spec.storageClassName === wanted.storageClassName &&
    spec.volumeMode === wanted.volumeMode &&
    sizeOf(spec.capacity) >= sizeOf(wanted.resources?.requests) &&
    (wanted.accessModes ?? []).every((mode) => spec.accessModes?.includes(mode)) &&
    matchesSelector(wanted.selector ?? {}, metadata.labels)
  )
}

// Decides the sizes of a Deployment's ReplicaSets. Nothing here calls the API.
import type { Deployment, ReplicaSet } from '../../framework/objects.ts'
import { scaledValue, sumOf } from '../common/counts.ts'

export const DESIRED_REPLICAS = 'deployment.kubernetes.io/desired-replicas'
export const MAX_REPLICAS = 'deployment.kubernetes.io/max-replicas'

export interface Rollout {
  readonly deployment: Deployment
  /** The ReplicaSet with the Deployment's template. */
  readonly current: ReplicaSet | undefined
  /** The other ReplicaSets, lowest revision first. */
  readonly old: readonly ReplicaSet[]
}

export type Sizes = Map<ReplicaSet, number>

export function sizeOf(object: Deployment | ReplicaSet | undefined): number {
  return object?.spec.replicas ?? 0
}

export function availableOf(replicaSet: ReplicaSet | undefined): number {
  return replicaSet?.status.availableReplicas ?? 0
}

export function allReplicaSets({ current, old }: Rollout): readonly ReplicaSet[] {
  return current ? [...old, current] : old
}

export function isRecreate({ spec }: Deployment): boolean {
  return spec.strategy?.type === 'Recreate'
}

/** The desired replicas plus `maxSurge`. */
export function maxReplicas(deployment: Deployment): number {
  return sizeOf(deployment) + scaledValue(deployment.spec.strategy?.rollingUpdate?.maxSurge, sizeOf(deployment))
}

export function minAvailable(deployment: Deployment): number {
  const desired = sizeOf(deployment)
  if (isRecreate(deployment)) return desired
  const unavailable = scaledValue(deployment.spec.strategy?.rollingUpdate?.maxUnavailable, desired, Math.floor)
  // If `maxSurge` and `maxUnavailable` both resolve to 0, allow one unavailable pod so that the rollout can progress.
  const isStuck = unavailable === 0 && maxReplicas(deployment) === desired
  return Math.max(0, desired - (isStuck ? 1 : unavailable))
}

/**
 * Returns the next size of the current ReplicaSet: the desired replica count, capped so that the total respects
 * `maxSurge`.
 */
export function nextCurrentSize(rollout: Rollout): number {
  const room = Math.max(0, maxReplicas(rollout.deployment) - sumOf(allReplicaSets(rollout), sizeOf))
  return Math.min(sizeOf(rollout.deployment), sizeOf(rollout.current) + room)
}

/**
 * Plans one step of a rollout. The step resizes the current ReplicaSet if possible. Otherwise it scales down the old
 * ReplicaSets, removing unavailable replicas first.
 */
export function rolloutStep(rollout: Rollout): Sizes {
  const { deployment, current, old } = rollout
  const currentSize = nextCurrentSize(rollout)
  if (current && currentSize !== sizeOf(current)) return new Map([[current, currentSize]])

  const sizes: Sizes = new Map()
  let budget = sumOf(old, sizeOf) + Math.min(availableOf(current), currentSize) - minAvailable(deployment)
  for (const floorOf of [availableOf, () => 0]) {
    for (const replicaSet of old) {
      const size = sizes.get(replicaSet) ?? sizeOf(replicaSet)
      const removed = Math.min(budget, size - floorOf(replicaSet))
      if (removed <= 0) continue
      sizes.set(replicaSet, size - removed)
      budget -= removed
    }
  }
  return sizes
}

/** Whether `spec.replicas` has changed since the ReplicaSets were last resized. */
export function isScalingEvent(rollout: Rollout): boolean {
  return allReplicaSets(rollout).some((replicaSet) => {
    const desired = replicaSet.metadata.annotations?.[DESIRED_REPLICAS]
    return sizeOf(replicaSet) > 0 && desired !== undefined && Number(desired) !== sizeOf(rollout.deployment)
  })
}

/** Scales the ReplicaSets to match `spec.replicas`, without advancing the rollout. */
export function scalingStep(rollout: Rollout): Sizes {
  const { deployment, current } = rollout
  const desired = sizeOf(deployment)
  const active = allReplicaSets(rollout).filter((replicaSet) => sizeOf(replicaSet) > 0)
  if (active.length <= 1) {
    const only = active[0] ?? allReplicaSets(rollout).at(-1)
    return new Map(only ? [[only, desired]] : [])
  }
  if (sizeOf(current) === desired && availableOf(current) === desired) {
    return new Map(active.map((replicaSet) => [replicaSet, replicaSet === current ? desired : 0]))
  }
  return proportionalSizes(deployment, active)
}

function proportionalSizes(deployment: Deployment, active: readonly ReplicaSet[]): Sizes {
  const total = sumOf(active, sizeOf)
  const allowed = sizeOf(deployment) > 0 ? maxReplicas(deployment) : 0
  const isGrowing = allowed > total
  // Among ReplicaSets of equal size, the newest is scaled up first and the oldest is scaled down first.
  const ordered = (isGrowing ? active.toReversed() : active).toSorted((a, b) => sizeOf(b) - sizeOf(a))
  const sizes: Sizes = new Map()
  let remaining = allowed - total
  for (const replicaSet of ordered) {
    const size = sizeOf(replicaSet)
    const previouslyAllowed = Number(replicaSet.metadata.annotations?.[MAX_REPLICAS]) || total
    const share = remaining === 0 ? 0 : Math.round((size * allowed) / previouslyAllowed) - size
    const change = isGrowing ? Math.min(share, remaining) : Math.max(share, remaining)
    sizes.set(replicaSet, size + change)
    remaining -= change
  }
  const largest = ordered[0]!
  return sizes.set(largest, Math.max(0, sizes.get(largest)! + remaining))
}

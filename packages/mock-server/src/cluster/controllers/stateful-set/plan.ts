import { isPodTerminal, type Pod, type StatefulSet } from '../../framework/objects.ts'
import { scaledValue } from '../common/counts.ts'
import { isDeleting } from '../common/metadata.ts'
import { BURST_REPLICAS } from '../common/pod-control.ts'
import { isPodActive, type Availability } from '../common/pods.ts'
import { revisionLabelOf } from '../common/revision-history.ts'
import { firstOrdinal, isCondemned, ordinalOf } from './identity.ts'

interface Plan {
  /** The ordinals of the pods to create. */
  readonly create: number[]
  readonly remove: Pod[]
}

/** Whether the ordinal is below `rollingUpdate.partition`, so that its pod stays at the current revision. */
export function isBelowPartition(set: StatefulSet, ordinal: number): boolean {
  return ordinal < firstOrdinal(set) + (set.spec.updateStrategy?.rollingUpdate?.partition ?? 0)
}

/**
 * Plans which pods to create and delete. Scaling up comes first, then scaling down, then the rolling update. With
 * `OrderedReady`, each of these phases waits for the previous one. `Recreate` removes all outdated pods before any of them.
 */
export function planStatefulSet(
  set: StatefulSet,
  pods: readonly Pod[],
  updateRevision: string,
  { isAvailable }: Availability,
): Plan {
  const recreated = podsToRecreate(set, pods, updateRevision)
  if (recreated.length > 0) return { create: [], remove: recreated }

  const isHealthy = (pod: Pod): boolean => isPodActive(pod) && isAvailable(pod)
  const isOrdered = set.spec.podManagementPolicy !== 'Parallel'
  const byOrdinal = new Map(pods.map((pod) => [ordinalOf(pod), pod]))
  const plan: Plan = { create: [], remove: [] }
  const replicas: Pod[] = []

  for (let ordinal = firstOrdinal(set); ordinal < firstOrdinal(set) + set.spec.replicas!; ordinal++) {
    const pod = byOrdinal.get(ordinal)
    if (!pod) plan.create.push(ordinal)
    else if (isPodTerminal(pod)) plan.remove.push(pod)
    else if (!isDeleting(pod)) replicas.push(pod)
    if ((isOrdered && !(pod && isHealthy(pod))) || plan.create.length === BURST_REPLICAS) return plan
  }

  const condemned = pods.filter((pod) => isCondemned(set, pod)).sort((a, b) => ordinalOf(b) - ordinalOf(a))
  const [highest, ...lower] = condemned
  if (isOrdered && highest) return { create: [], remove: isHealthy(highest) || lower.every(isHealthy) ? [highest] : [] }
  return { ...plan, remove: [...plan.remove, ...condemned, ...podsToUpdate(set, replicas, updateRevision, isHealthy)] }
}

/** Returns the pods that the `Recreate` strategy must delete or wait for. */
export function podsToRecreate(set: StatefulSet, pods: readonly Pod[], updateRevision: string): Pod[] {
  if (set.spec.updateStrategy?.type !== 'Recreate') return []
  return pods.filter((pod) => revisionLabelOf(pod) !== updateRevision)
}

function podsToUpdate(
  set: StatefulSet,
  replicas: readonly Pod[],
  updateRevision: string,
  isHealthy: (pod: Pod) => boolean,
): Pod[] {
  const { updateStrategy, replicas: desired = 0 } = set.spec
  if (updateStrategy?.type === 'OnDelete') return []
  // Pods below the partition count neither as unavailable nor toward a percentage.
  const { partition = 0, maxUnavailable } = updateStrategy?.rollingUpdate ?? {}
  const updatable = replicas.filter((pod) => !isBelowPartition(set, ordinalOf(pod)))
  const wanted = Math.max(0, desired - partition)
  const allowed = Math.max(1, scaledValue(maxUnavailable, wanted, Math.floor))
  const budget = Math.max(0, allowed - (wanted - updatable.filter(isHealthy).length))
  const outdated = updatable.filter((pod) => revisionLabelOf(pod) !== updateRevision).toReversed()
  return [...outdated.filter((pod) => !isHealthy(pod)), ...outdated.filter(isHealthy).slice(0, budget)]
}

import type { DaemonSet, Pod } from '../../framework/objects.ts'
import { scaledValue } from '../common/counts.ts'
import { isPodActive, isPodReady, type Availability } from '../common/pods.ts'
import { revisionLabelOf } from '../common/revision-history.ts'
import type { Placement } from './placement.ts'

export interface DaemonState {
  readonly set: DaemonSet
  readonly placements: readonly Placement[]
  /** The hash of the latest revision. */
  readonly hash: string
  readonly availability: Availability
}

interface Plan {
  /** The names of the nodes that need a new pod. */
  readonly create: string[]
  readonly remove: Pod[]
}

/** The DaemonSet's active pods on one node: at most one of an old revision, and at most one of the latest revision. */
interface NodePods {
  readonly nodeName: string
  readonly outdated: Pod | undefined
  readonly updated: Pod | undefined
}

/**
 * Plans the creations and deletions that leave exactly one pod on each eligible node. If every node already has the
 * right number of pods, it plans the next step of the rollout instead.
 */
export function planDaemonSet({ set, placements, hash, availability }: DaemonState): Plan {
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {}
  const desired = placements.filter(({ shouldRun }) => shouldRun).length
  const maxSurge = type === 'OnDelete' ? 0 : scaledValue(rollingUpdate?.maxSurge, desired)
  const plan: Plan = { create: [], remove: [] }
  const nodes: NodePods[] = []
  for (const { nodeName, shouldRun, mayStay, pods } of placements) {
    const active = pods.filter(isPodActive)
    const candidates = maxSurge > 0 ? active : active.slice(0, 1)
    const outdated = candidates.find((pod) => revisionLabelOf(pod) !== hash)
    const updated = candidates.find((pod) => revisionLabelOf(pod) === hash)
    if (shouldRun && pods.length === 0) plan.create.push(nodeName)
    plan.remove.push(...active.filter((pod) => !mayStay || (pod !== outdated && pod !== updated)))
    if (shouldRun || (outdated && maxSurge === 0)) nodes.push({ nodeName, outdated, updated })
  }
  if (type === 'OnDelete' || plan.create.length + plan.remove.length > 0) return plan
  if (maxSurge > 0) return surge(nodes, maxSurge, availability)
  return replace(nodes, Math.max(1, scaledValue(rollingUpdate?.maxUnavailable, desired)), availability)
}

function replace(nodes: readonly NodePods[], maxUnavailable: number, { isAvailable }: Availability): Plan {
  const available = nodes.flatMap(({ outdated, updated }) => outdated ?? updated ?? []).filter(isAvailable)
  const budget = Math.max(0, maxUnavailable - (nodes.length - available.length))
  const outdated = nodes.flatMap((node) => node.outdated ?? [])
  return {
    create: [],
    remove: [...outdated.filter((pod) => !isAvailable(pod)), ...outdated.filter(isAvailable).slice(0, budget)],
  }
}

function surge(nodes: readonly NodePods[], maxSurge: number, { isAvailable }: Availability): Plan {
  const plan: Plan = { create: [], remove: [] }
  let budget = maxSurge - nodes.filter(({ outdated, updated }) => outdated && updated).length
  for (const { nodeName, outdated, updated } of nodes) {
    if (!outdated) continue
    if (updated) {
      if (isAvailable(updated) || !isPodReady(outdated)) plan.remove.push(outdated)
    } else if (!isAvailable(outdated) || budget-- > 0) {
      plan.create.push(nodeName)
    }
  }
  return plan
}

export function daemonSetStatus({ set, placements, hash, availability }: DaemonState): DaemonSet['status'] {
  const eligible = placements.filter(({ shouldRun }) => shouldRun)
  const scheduled = eligible.flatMap(({ pods }) => pods.slice(0, 1))
  const numberAvailable = scheduled.filter(availability.isAvailable).length
  return {
    observedGeneration: set.metadata.generation ?? 0,
    desiredNumberScheduled: eligible.length,
    currentNumberScheduled: scheduled.length,
    numberMisscheduled: placements.filter(({ shouldRun, pods }) => !shouldRun && pods.length > 0).length,
    numberReady: scheduled.filter(isPodReady).length,
    updatedNumberScheduled: scheduled.filter((pod) => revisionLabelOf(pod) === hash).length,
    numberAvailable,
    numberUnavailable: eligible.length - numberAvailable,
  }
}

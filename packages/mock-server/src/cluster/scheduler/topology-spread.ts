import type { Node, Pod, PodSpec } from '../framework/objects.ts'
import { matchesSelector } from '../../apiserver/resources/label-selector.ts'
import { resolvable, unresolvable, type ClusterState, type Filter } from './filter.ts'
import { matchesNodeAffinity, untoleratedTaint } from './predicates.ts'

type Constraint = NonNullable<PodSpec['topologySpreadConstraints']>[number]

const MISMATCH = "node(s) didn't match pod topology spread constraints"

/**
 * Returns a node filter for each of the pod's topology spread constraints that has `whenUnsatisfiable: DoNotSchedule`.
 */
export function topologySpreadFilters(pod: Pod, state: ClusterState): Filter[] {
  const constraints =
    pod.spec.topologySpreadConstraints?.filter((one) => one.whenUnsatisfiable === 'DoNotSchedule') ?? []
  const hasAllLabels = ({ metadata }: Node): boolean =>
    constraints.every(({ topologyKey }) => metadata.labels?.[topologyKey] !== undefined)
  return constraints.map((constraint) => {
    const { topologyKey, maxSkew, minDomains = 1, labelSelector } = constraint
    const counts = countByDomain(pod, constraint, state.nodes.list().filter(hasAllLabels), state)
    const minimum = counts.size < minDomains ? 0 : Math.min(...counts.values())
    const added = matchesSelector(labelSelector, pod.metadata.labels) ? 1 : 0
    return ({ metadata }) => {
      const domain = metadata.labels?.[topologyKey]
      if (domain === undefined) return unresolvable(`${MISMATCH} (missing required label)`)
      return (counts.get(domain) ?? 0) + added - minimum > maxSkew ? resolvable(MISMATCH) : undefined
    }
  })
}

function countByDomain(
  pod: Pod,
  constraint: Constraint,
  nodes: readonly Node[],
  { placements }: ClusterState,
): Map<string, number> {
  const isCounted = ({ metadata }: Pod): boolean =>
    metadata.namespace === pod.metadata.namespace &&
    !metadata.deletionTimestamp &&
    matchesSelector(constraint.labelSelector, metadata.labels)
  const counts = new Map<string, number>()
  for (const node of nodes) {
    if (constraint.nodeAffinityPolicy !== 'Ignore' && !matchesNodeAffinity(pod.spec, node)) continue
    if (constraint.nodeTaintsPolicy === 'Honor' && untoleratedTaint(pod.spec, node)) continue
    const domain = node.metadata.labels![constraint.topologyKey]!
    const matching = [...placements.on(node.metadata.name).pods].filter(isCounted)
    counts.set(domain, (counts.get(domain) ?? 0) + matching.length)
  }
  return counts
}

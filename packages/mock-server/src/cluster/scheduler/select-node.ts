import type { Node, Pod } from '../framework/objects.ts'
import { unschedulableMessage, type ClusterState, type Filter, type Rejection } from './filter.ts'
import { hostPortFilter, nodeFilter, resourceFilter } from './node-filters.ts'
import { controllerUid, type Placements } from './placements.ts'
import { podAffinityFilter, podAntiAffinityFilter } from './pod-affinity.ts'
import { matchesNodeSelector, untoleratedTaint } from './predicates.ts'
import { topologySpreadFilters } from './topology-spread.ts'
import type { VolumeBinder } from './volume-binder.ts'

/** Returns the best node for a pod, or the message that explains why none fits. */
export function selectNode(pod: Pod, state: ClusterState, volumes: VolumeBinder): Node | string {
  const nodes = state.nodes.list()
  if (nodes.length === 0) return 'no nodes available to schedule pods'
  const claimProblem = volumes.claimProblem(pod)
  // The trailing "not found" matches kube-scheduler 1.38, which appends that error from its DynamicResources plugin.
  if (claimProblem) return `0/${nodes.length} nodes are available: ${claimProblem}. not found`
  // The filters run in upstream's order, because only the first rejection of each node is reported.
  const filters = [
    nodeFilter(pod),
    hostPortFilter(pod, state.placements),
    resourceFilter(pod, state.placements),
    volumes.filter(pod),
    ...topologySpreadFilters(pod, state),
    podAffinityFilter(pod, state),
    podAntiAffinityFilter(pod, state),
  ].filter((filter) => filter !== undefined)
  const rejections: Rejection[] = []
  let best: { node: Node; cost: number[] } | undefined
  for (const node of nodes) {
    const rejection = firstRejection(filters, node)
    if (rejection) {
      rejections.push(rejection)
      continue
    }
    const cost = costOf(pod, node, state.placements)
    if (!best || isLower(cost, best.cost)) best = { node, cost }
  }
  return best?.node ?? unschedulableMessage(pod, rejections)
}

function firstRejection(filters: readonly Filter[], node: Node): Rejection | undefined {
  for (const filter of filters) {
    const rejection = filter(node)
    if (rejection) return rejection
  }
  return undefined
}

/**
 * Returns the cost of placing the pod on the node, as a list of numbers with the most important first. The node with
 * the lowest cost wins. Upstream breaks ties randomly, but here the first node wins, so that tests are repeatable.
 */
function costOf(pod: Pod, node: Node, placements: Placements): number[] {
  const { pods, replicas } = placements.on(node.metadata.name)
  let preference = 0
  for (const term of pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []) {
    if (matchesNodeSelector({ nodeSelectorTerms: [term.preference] }, node)) preference += term.weight
  }
  const isDiscouraged = untoleratedTaint(pod.spec, node, ['PreferNoSchedule']) !== undefined
  return [Number(isDiscouraged), -preference, replicas.get(controllerUid(pod)) ?? 0, pods.size]
}

function isLower(a: readonly number[], b: readonly number[]): boolean {
  const index = a.findIndex((value, i) => value !== b[i])
  return index >= 0 && a[index]! < b[index]!
}

import type { Node, NodeSelector, PodSpec, Taint, Toleration } from '../framework/objects.ts'
import { matchesSelector } from '../../apiserver/resources/label-selector.ts'

/** Whether a node satisfies a pod's `nodeSelector` and required node affinity. */
export function matchesNodeAffinity({ nodeSelector, affinity }: PodSpec, node: Node): boolean {
  if (nodeSelector && !matchesSelector({ matchLabels: nodeSelector }, node.metadata.labels)) return false
  return matchesNodeSelector(affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution, node)
}

/**
 * Whether the node matches any term of the selector. A missing selector matches every node. An empty term matches no
 * node.
 */
export function matchesNodeSelector(selector: NodeSelector | undefined, { metadata }: Node): boolean {
  if (!selector) return true
  return selector.nodeSelectorTerms.some(
    ({ matchExpressions = [], matchFields = [] }) =>
      matchExpressions.length + matchFields.length > 0 &&
      matchesSelector({ matchExpressions }, metadata.labels) &&
      matchesSelector({ matchExpressions: matchFields }, { 'metadata.name': metadata.name }),
  )
}

/** Returns the pod's first toleration that matches the taint. */
export function findToleration({ tolerations }: PodSpec, taint: Taint): Toleration | undefined {
  return tolerations?.find(
    ({ key, effect, operator, value = '' }) =>
      (!effect || effect === taint.effect) &&
      (!key || key === taint.key) &&
      (operator === 'Exists' || value === (taint.value ?? '')),
  )
}

const BLOCKING_EFFECTS = ['NoSchedule', 'NoExecute']

export function untoleratedTaint(
  spec: PodSpec,
  node: Node,
  effects: readonly string[] = BLOCKING_EFFECTS,
): Taint | undefined {
  return node.spec.taints?.find((taint) => effects.includes(taint.effect) && !findToleration(spec, taint))
}

import type { ClusterOptions, NodeOptions } from '../options.ts'

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane'
const BETA_LABELS = { 'beta.kubernetes.io/arch': 'amd64', 'beta.kubernetes.io/os': 'linux' }

/**
 * If `options.nodes` is a number, replaces it with that many nodes that have kind's names, labels and taints. An
 * explicit list of nodes stays unchanged.
 */
export function kindClusterOptions(options: ClusterOptions): ClusterOptions {
  const { nodes = 1 } = options
  return {
    ...options,
    nodes: typeof nodes === 'number' ? Array.from({ length: nodes }, (_, index) => kindNode(index, nodes)) : nodes,
  }
}

/** Returns the options of one kind node. Node 0 is the control plane, which is tainted unless it is the only node. */
function kindNode(index: number, count: number): NodeOptions {
  if (index > 0) return { name: index === 1 ? 'kind-worker' : `kind-worker${index}`, labels: BETA_LABELS }
  return {
    name: 'kind-control-plane',
    labels: { ...BETA_LABELS, [CONTROL_PLANE]: '' },
    taints: count > 1 ? [{ key: CONTROL_PLANE, effect: 'NoSchedule' }] : [],
  }
}

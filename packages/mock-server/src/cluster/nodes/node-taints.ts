import { isConditionTrue } from '@freshread/client'
import { formatTime } from '../../lib/format-time.ts'
import type { ClusterContext } from '../framework/component.ts'
import type { Node, Taint } from '../framework/objects.ts'

export function readyStatus({ status }: Node): string | undefined {
  return status.conditions?.find(({ type }) => type === 'Ready')?.status
}

const RULES: readonly (readonly [name: string, effect: string, applies: (node: Node) => boolean])[] = [
  ['not-ready', 'NoSchedule', (node) => (readyStatus(node) ?? 'False') === 'False'],
  ['not-ready', 'NoExecute', (node) => readyStatus(node) === 'False'],
  ['unreachable', 'NoSchedule', (node) => readyStatus(node) === 'Unknown'],
  ['unreachable', 'NoExecute', (node) => readyStatus(node) === 'Unknown'],
  ['memory-pressure', 'NoSchedule', (node) => isConditionTrue(node, 'MemoryPressure')],
  ['disk-pressure', 'NoSchedule', (node) => isConditionTrue(node, 'DiskPressure')],
  ['pid-pressure', 'NoSchedule', (node) => isConditionTrue(node, 'PIDPressure')],
  ['network-unavailable', 'NoSchedule', (node) => isConditionTrue(node, 'NetworkUnavailable')],
  ['unschedulable', 'NoSchedule', (node) => node.spec.unschedulable === true],
]

/** Keeps each node's `node.kubernetes.io/` taints in sync with its conditions and `spec.unschedulable`. */
export function nodeTaintController(context: ClusterContext): void {
  const nodes = context.informer('nodes')
  const recorder = context.recorder({ component: 'node-controller' })
  nodes.on('update', (node, before) => {
    if (!isConditionTrue(before, 'Ready') || isConditionTrue(node, 'Ready')) return
    recorder.normal(node, 'NodeNotReady', `Node ${node.metadata.name} status is now: NodeNotReady`)
  })
  context.controller({
    name: 'node-taints',
    for: nodes,
    async reconcile(node) {
      const taints = changedTaints(node, formatTime(context.clock.now()))
      if (taints) await context.api('nodes').update({ ...node, spec: { ...node.spec, taints } })
    },
  })
}

function changedTaints(node: Node, timeAdded: string): Taint[] | undefined {
  const current = node.spec.taints ?? []
  let taints = current
  for (const [name, effect, applies] of RULES) {
    const key = `node.kubernetes.io/${name}`
    const index = taints.findIndex((taint) => taint.key === key && taint.effect === effect)
    if (index < 0 && applies(node)) taints = [...taints, { key, effect, timeAdded }]
    if (index >= 0 && !applies(node)) taints = taints.toSpliced(index, 1)
  }
  return taints === current ? undefined : taints
}

import { isConditionTrue, type ReconcileResult } from '@freshread/client'
import type { ClusterContext } from '../framework/component.ts'
import { ignoreStatus } from '../framework/errors.ts'
import { isPodTerminal, keyOf, type Node, type Pod } from '../framework/objects.ts'
import { patchPodCondition } from '../framework/pod-conditions.ts'
import { findToleration } from '../scheduler/predicates.ts'

/** A pod whose node does not exist is deleted after this delay, as in upstream's pod garbage collector. */
const MISSING_NODE_GRACE_MS = 40_000

/**
 * Marks the pods of an unready node as unready. Evicts pods that do not tolerate a node's NoExecute taint, and deletes
 * pods whose node no longer exists.
 */
export function podEvictionController(context: ClusterContext): void {
  const pods = context.informer('pods')
  const nodes = context.informer('nodes')
  /** By pod key, the time at which the pod's toleration period or missing-node grace period started. */
  const countdowns = new Map<string, number>()
  pods.on('delete', (pod) => countdowns.delete(keyOf(pod)))

  async function reconcile(pod: Pod): Promise<ReconcileResult | void> {
    if (!pod.spec.nodeName) return undefined
    const key = keyOf(pod)
    const node = nodes.store.get(pod.spec.nodeName)
    if (node && !isConditionTrue(node, 'Ready')) {
      if (isConditionTrue(pod, 'Ready')) return markUnready(context, pod)
      if (pod.metadata.deletionTimestamp && isOutOfService(node)) return forceDelete(context, pod)
    }
    const allowedMs = node ? toleratedMs(pod, node) : MISSING_NODE_GRACE_MS
    if (allowedMs === Infinity) return void countdowns.delete(key)
    const now = context.clock.now()
    const remainingMs = countdowns.getOrInsert(key, now) + allowedMs - now
    if (remainingMs > 0) return { requeueAfterMs: remainingMs }
    return node ? evict(context, pod) : collectOrphan(context, pod)
  }

  context
    .controller({
      name: 'pod-eviction',
      for: pods,
      filter: ({ spec }) => spec.nodeName !== undefined && !isHealthy(nodes.store.get(spec.nodeName)),
      reconcile,
    })
    .watches(nodes, (node) => pods.store.byIndex('node', node.metadata.name).map(keyOf))
}

function isHealthy(node: Node | undefined): boolean {
  return node !== undefined && isConditionTrue(node, 'Ready') && !node.spec.taints?.length
}

function isOutOfService({ spec }: Node): boolean {
  return spec.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service') ?? false
}

function toleratedMs(pod: Pod, node: Node): number {
  if (pod.metadata.deletionTimestamp) return Infinity
  const seconds = (node.spec.taints ?? [])
    .filter(({ effect }) => effect === 'NoExecute')
    .map((taint) => findToleration(pod.spec, taint))
    .map((toleration) => (toleration ? (toleration.tolerationSeconds ?? Infinity) : 0))
  return Math.min(...seconds) * 1000
}

async function markUnready(context: ClusterContext, pod: Pod): Promise<void> {
  await patchPodCondition(context, pod, { type: 'Ready', status: 'False' })
  context.recorder({ component: 'node-controller' }).warning(pod, 'NodeNotReady', 'Node is not ready')
}

async function evict(context: ClusterContext, pod: Pod): Promise<void> {
  const { name, namespace, uid } = pod.metadata
  await markDisrupted(context, pod, 'DeletionByTaintManager', 'Taint manager: deleting due to NoExecute taint')
  context
    .recorder({ component: 'taint-eviction-controller' })
    .normal(pod, 'TaintManagerEviction', `Marking for deletion Pod ${keyOf(pod)}`)
  await context.api('pods', namespace).delete(name, { preconditions: { uid } })
}

async function collectOrphan(context: ClusterContext, pod: Pod): Promise<void> {
  // Before deleting the pod, confirm with the API server that its node does not exist. The informer may not have seen a
  // new node yet.
  if (await context.api('nodes').get(pod.spec.nodeName!).catch(ignoreStatus(404))) return
  if (!isPodTerminal(pod)) await markDisrupted(context, pod, 'DeletionByPodGC', 'PodGC: node no longer exists')
  await forceDelete(context, pod)
}

async function markDisrupted(context: ClusterContext, pod: Pod, reason: string, message: string): Promise<void> {
  await patchPodCondition(context, pod, { type: 'DisruptionTarget', status: 'True', reason, message })
}

/** Marks a pod as Failed and force-deletes it, because no kubelet is available to stop it. */
async function forceDelete(context: ClusterContext, pod: Pod): Promise<void> {
  const { name, namespace, uid, deletionGracePeriodSeconds } = pod.metadata
  const api = context.api('pods', namespace)
  if (!isPodTerminal(pod)) await api.status.patch(name, { metadata: { uid }, status: { phase: 'Failed' } })
  if (deletionGracePeriodSeconds !== 0) await api.delete(name, { gracePeriodSeconds: 0, preconditions: { uid } })
}

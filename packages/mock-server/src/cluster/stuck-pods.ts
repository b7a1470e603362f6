import { startTimer } from '@freshread/core/apiserver'
import { isPodReady } from './controllers/common/pods.ts'
import type { ClusterContext } from './framework/component.ts'
import { isPodTerminal, keyOf, type Pod } from './framework/objects.ts'
import type { Obstacle } from './kubelet/container-types.ts'
import type { Kubelet } from './kubelet/kubelet.ts'
import { SCHEDULER_NAME } from './scheduler/scheduler.ts'
import { Warnings } from './warnings.ts'

/**
 * The delay before the first check for a stuck pod. Test runners time out after five seconds by default, so this
 * shorter delay lets the warning appear first. Later checks happen after 6 s, 12 s, 24 s and so on.
 */
const FIRST_CHECK_MS = 3000
const SLOW_INIT_MS = 48_000
const STARTING = ['ContainerCreating', 'PodInitializing']

/**
 * Prints a warning with the reason if a pod does not become ready or finish terminating. Without this warning, a test
 * would only see a timeout.
 */
export function reportStuckPods(context: ClusterContext, kubelet: Kubelet): void {
  const warnings = new Warnings()
  const waiting = new Map<string, { pod: Pod; cancel: () => void }>()

  function schedule(pod: Pod, elapsedMs: number): void {
    const ms = elapsedMs || FIRST_CHECK_MS
    const entry = { pod, cancel: startTimer(context.clock, (): void => check(entry.pod, elapsedMs + ms), ms) }
    waiting.set(keyOf(pod), entry)
  }

  function check(pod: Pod, elapsedMs: number): void {
    schedule(pod, elapsedMs)
    const { namespace = '', name, uid, ownerReferences, deletionTimestamp } = pod.metadata
    const obstacle = deletionTimestamp
      ? deletionObstacle(pod)
      : (placementObstacle(context, pod) ??
        kubelet.podWorker(namespace, name)?.obstacle ??
        statusObstacle(pod, elapsedMs))
    if (!obstacle) return
    warnings.once(
      [ownerReferences?.[0]?.uid ?? uid, obstacle.reason],
      `Pod ${keyOf(pod)} is stuck after ${elapsedMs / 1000} s: ${obstacle.reason}: ${obstacle.message}`,
    )
  }

  function forget(pod: Pod): void {
    waiting.get(keyOf(pod))?.cancel()
    waiting.delete(keyOf(pod))
  }

  function observe(pod: Pod): void {
    const entry = waiting.get(keyOf(pod))
    if (!pod.metadata.deletionTimestamp && (isPodReady(pod) || isPodTerminal(pod))) forget(pod)
    else if (entry) entry.pod = pod
    else schedule(pod, 0)
  }

  context.informer('pods').on('add', observe).on('update', observe).on('delete', forget)
}

function deletionObstacle({ metadata: { finalizers, deletionGracePeriodSeconds } }: Pod): Obstacle | undefined {
  if (deletionGracePeriodSeconds || !finalizers?.length) return undefined
  return { reason: 'Terminating', message: `waiting for the finalizers ${finalizers.join(', ')}` }
}

function placementObstacle(
  context: ClusterContext,
  { spec: { nodeName, schedulerName }, status }: Pod,
): Obstacle | undefined {
  if (nodeName) {
    const exists = context.informer('nodes').store.get(nodeName)
    return exists ? undefined : { reason: 'Pending', message: `node "${nodeName}" does not exist` }
  }
  const refusal = status.conditions?.find(({ type }) => type === 'PodScheduled')
  if (refusal || schedulerName === SCHEDULER_NAME) return refusal
  return { reason: 'Pending', message: `scheduler "${schedulerName}" has not bound it` }
}

function statusObstacle({ status }: Pod, elapsedMs: number): Obstacle | undefined {
  const { initContainerStatuses = [], containerStatuses = [], conditions = [] } = status
  for (const { name, state, lastState } of [...initContainerStatuses, ...containerStatuses]) {
    const { reason, message } = state?.waiting ?? {}
    if (!reason || STARTING.includes(reason)) continue
    const detail = reason === 'CrashLoopBackOff' ? `exit code ${lastState?.terminated?.exitCode}; see its log` : message
    return { reason, message: `container "${name}": ${detail}` }
  }
  const isInitializing = initContainerStatuses.some(({ state }) => state?.running)
  return conditions.find(
    ({ reason }) =>
      reason === 'ReadinessGatesNotReady' ||
      (reason === 'ContainersNotInitialized' && isInitializing && elapsedMs >= SLOW_INIT_MS),
  )
}

// Decides whether something blocks an object, and how long that may last before a wait warns. A healthy rollout can
// meet any of these obstacles for a while.
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { Deployment, Event, PersistentVolumeClaim, Pod } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type Cause, findCause } from './failure-cause.ts'
import { conditionOf, containerStatusesOf } from './object-state.ts'
import { STARTING_REASONS, isIdle, podProblem } from './pod-problem.ts'

/** For an obstacle that usually stays until someone acts, such as a mistyped image. */
const SHORT_MS = 60_000
/** For an obstacle that often goes away, as when a database starts or an autoscaler adds a node. */
const LONG_MS = 300_000

/** The kubelet's reasons for an image that it cannot pull, or a container that it cannot configure. */
const CANNOT_CREATE = /Image|^RegistryUnavailable|^SignatureValidationFailed|^CreateContainer/
const MISSING_VOLUME_SOURCE = /(secret|configmap)s? ".*" not found|references non-existent (secret|config) key/
/**
 * These Events say nothing about an earlier warning. The scheduler's times are more precise than the kubelet's, and so can
 * look later. A provisioner's Events repeat with each attempt.
 */
const NO_PROGRESS: readonly string[] = ['Scheduled', 'FailedScheduling', 'ExternalProvisioning', 'Provisioning']
const PAUSED = 'To resume the rollout, set spec.paused to false'

export interface Obstacle extends Pick<Cause, 'text' | 'isIncomplete'> {
  /**
   * How long the obstacle may last without a warning, or `undefined` if nothing blocks the object. `Infinity` means that
   * an earlier obstacle may not be over.
   */
  readonly patienceMs: number | undefined
}

/** Searches for the cause as a timeout does, and rates it. Rejects only if a pod is malformed. */
export async function findObstacle(
  resource: ResourceClient,
  object: KubeObject,
  signal: AbortSignal,
): Promise<Obstacle> {
  const cause = await findCause(resource, object, signal, { isProbe: true, isOngoing: true })
  const { spec, status } = object as Deployment
  // A paused Deployment can still finish if all of its new pods exist.
  if (spec?.paused && (status?.updatedReplicas ?? 0) < (spec.replicas ?? 1))
    return { text: cause.text ? `${PAUSED}. ${cause.text}` : PAUSED, patienceMs: SHORT_MS }
  const { pod, events = [], isRejected } = cause
  const isUnbound = !pod && (object as PersistentVolumeClaim).status?.phase !== 'Bound'
  const patienceMs = pod && patienceWith(pod, events)
  const isBlocked = isRejected || (isUnbound && latestWarning(events))
  // The cause omits a lone pod's conditions. Without Events, only they show that it is unschedulable.
  const text = cause.text || (patienceMs ? podProblem(pod).text : '')
  return { ...cause, text, patienceMs: isBlocked ? Math.min(LONG_MS, patienceMs ?? Infinity) : patienceMs }
}

function patienceWith(pod: Pod, events: readonly Event[]): number | undefined {
  if (isIdle(pod)) return undefined
  const containers = containerStatusesOf(pod)
  // A check may find a crashing container between two crashes.
  const afterRestart = containers.some(({ restartCount }) => restartCount) ? Infinity : undefined
  if (conditionOf(pod, 'Ready')?.status === 'True') return afterRestart
  const reasons = containers.flatMap(({ state }) => state?.waiting?.reason || [])
  const warning = latestWarning(events)
  if (reasons.some((reason) => CANNOT_CREATE.test(reason)) || MISSING_VOLUME_SOURCE.test(warning?.message ?? ''))
    return SHORT_MS
  const isCrashing =
    reasons.some((reason) => !STARTING_REASONS.includes(reason)) ||
    containers.some(({ state }) => state?.terminated?.exitCode)
  // A startup probe declares a slow start, and restarts the container once that has taken too long.
  const isStarting = !afterRestart && warning?.message?.startsWith('Startup probe')
  const isUnschedulable = conditionOf(pod, 'PodScheduled')?.status === 'False'
  return isCrashing || (warning && !isStarting) || isUnschedulable ? LONG_MS : afterRestart
}

/** A later Event, such as `Pulling`, shows that the object has got past a warning. */
function latestWarning(events: readonly Event[]): Event | undefined {
  const latest = events.find(({ reason = '' }) => !NO_PROGRESS.includes(reason))
  return latest?.type === 'Warning' ? latest : undefined
}

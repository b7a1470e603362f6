// Decides whether something blocks an object, and how long that may last before a wait warns. A healthy rollout can
// meet any of these obstacles for a while.
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { ContainerStatus, Deployment, Event, Pod } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { BriefReadsOptions } from './brief-reads.ts'
import { type Cause, findCause } from './failure-cause.ts'
import { conditionOf, containerStatusesOf } from './object-state.ts'
import { Severity, containerProblem, isIdle, podProblem } from './pod-problem.ts'
import type { Check } from './search.ts'

/** For an obstacle that usually stays until someone acts, such as a mistyped image. */
const SHORT_MS = 60_000
/** For an obstacle that often goes away, as when a database starts or an autoscaler adds a node. */
const LONG_MS = 300_000

/** The kubelet's reasons for an image that it cannot pull, or a container that it cannot configure. */
const CANNOT_CREATE = /Image|^RegistryUnavailable|^SignatureValidationFailed|^CreateContainer/
const MISSING_VOLUME_SOURCE = /(secret|configmap)s? ".*" not found|references non-existent (secret|config) key/
const PAUSED = 'To resume the rollout, set spec.paused to false'

export interface Obstacle extends Pick<Cause, 'text' | 'isIncomplete'> {
  /**
   * How long the obstacle may last without a warning, or `undefined` if nothing blocks the object. `Infinity` means that
   * an earlier obstacle may not be over.
   */
  readonly patienceMs: number | undefined
  /** Whether only an Event shows the obstacle. Events are read late, so it can be much older than this search. */
  readonly isOnlyInEvents?: boolean
  /** Whether a container of the worst pod runs, although the pod may still be initializing. */
  readonly isRunning?: boolean
}

/** The lists that a wait's checks may use. */
export interface CheckLists extends Pick<BriefReadsOptions, 'shared' | 'forbidden'>, Pick<Check, 'scan'> {
  readonly maySend: () => boolean
}

/**
 * Searches for the cause, and rates it. Rejects only if a pod is malformed.
 *
 * @param stalledMs how long the object has made no progress
 */
export async function findObstacle(
  resource: ResourceClient,
  object: KubeObject,
  signal: AbortSignal,
  stalledMs: number,
  { scan, ...lists }: CheckLists,
): Promise<Obstacle> {
  const check = { scan, isStalled: stalledMs >= SHORT_MS }
  const options = { ...lists, check, isCached: true, hidesOutput: true }
  const { text, isIncomplete, pod, warning, rejectedIn } = await findCause(resource, object, signal, options)
  const { spec, status } = object as Deployment
  // A paused Deployment can still finish if all of its new pods exist.
  if (spec?.paused && (status?.updatedReplicas ?? 0) < (spec.replicas ?? 1))
    return { text: text ? `${PAUSED}. ${text}` : PAUSED, patienceMs: SHORT_MS }

  const activePod = pod && !isIdle(pod) ? pod : undefined
  const failsProbe = !!activePod && failsReadinessProbe(activePod, resource.client.session.options.clock.now())
  const ofStatus = [
    activePod && patienceWithPod(activePod),
    failsProbe || rejectedIn === 'status' ? LONG_MS : undefined,
  ]
  const ofEvents = [warning && patienceWithEvent(warning), rejectedIn === 'event' ? LONG_MS : undefined]
  const patienceMs = shortest([...ofStatus, ...ofEvents])
  // The cause omits a lone pod's conditions. Only they show that it is unschedulable.
  const cause = text || (activePod && patienceMs ? podProblem(activePod).text : '')
  return {
    text: failsProbe ? `${cause}. Its readiness probe is not passing` : cause,
    isIncomplete,
    patienceMs,
    isOnlyInEvents: shortest(ofEvents) !== undefined && (shortest(ofStatus) ?? Infinity) === Infinity,
    isRunning: !!activePod && containerStatusesOf(activePod).some(({ state }) => state?.running),
  }
}

function shortest(times: readonly (number | undefined)[]): number | undefined {
  const known = times.filter((time) => time !== undefined)
  return known.length > 0 ? Math.min(...known) : undefined
}

function patienceWithEvent({ message = '' }: Event): number {
  return MISSING_VOLUME_SOURCE.test(message) ? SHORT_MS : LONG_MS
}

function patienceWithPod(pod: Pod): number | undefined {
  const containers = containerStatusesOf(pod)
  // A check may find a crashing container between two crashes.
  const afterRestart = containers.some(({ restartCount }) => restartCount) ? Infinity : undefined
  if (conditionOf(pod, 'Ready')?.status === 'True') return afterRestart
  if (containers.some(({ state }) => CANNOT_CREATE.test(state?.waiting?.reason ?? ''))) return SHORT_MS
  // A startup probe declares a slow start, and restarts the container once that has taken too long.
  const failsToStart = containers.some(
    ({ state, started, restartCount }) => state?.running && started === false && restartCount,
  )
  const isCrashing = containerProblem(pod)?.severity === Severity.broken
  const isUnschedulable = conditionOf(pod, 'PodScheduled')?.status === 'False'
  return failsToStart || isCrashing || isUnschedulable ? LONG_MS : afterRestart
}

/** A startup probe and an initial delay declare a slow start. After both, only the probe keeps a container unready. */
function failsReadinessProbe(pod: Pod, now: number): boolean {
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
  return containerStatusesOf(pod).some(({ name, started, ready, state }: Partial<ContainerStatus>) => {
    const probe = containers.find((each) => each.name === name)?.readinessProbe
    const runningMs = now - Date.parse(state?.running?.startedAt ?? '')
    return probe && started && !ready && runningMs >= (probe.initialDelaySeconds ?? 0) * 1000
  })
}

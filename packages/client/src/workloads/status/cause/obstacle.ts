// How long each obstacle may last before a wait warns. A healthy rollout can meet any of them for a while.
import type { ContainerStatus, Event, Pod } from '../../../api/types/objects.generated.ts'
import { conditionOf, containerStatusesOf } from '../object-state.ts'
import { Severity, containerProblem } from '../pod-problem.ts'

/** For an obstacle that usually stays until someone acts, such as a mistyped image. */
export const SHORT_MS = 60_000
/** For an obstacle that often goes away, as when a database starts or an autoscaler adds a node. */
export const LONG_MS = 300_000

/** The kubelet's reasons for an image that it cannot pull, or a container that it cannot configure. */
const CANNOT_CREATE = /Image|^RegistryUnavailable|^SignatureValidationFailed|^CreateContainer/
const MISSING_VOLUME_SOURCE = /(secret|configmap)s? ".*" not found|references non-existent (secret|config) key/

export function warningDelayForEvent({ message = '' }: Event): number {
  return MISSING_VOLUME_SOURCE.test(message) ? SHORT_MS : LONG_MS
}

export function warningDelayForPod(pod: Pod): number | undefined {
  const containers = containerStatusesOf(pod)
  if (conditionOf(pod, 'Ready')?.status === 'True') return undefined
  if (containers.some(({ state }) => CANNOT_CREATE.test(state?.waiting?.reason ?? ''))) return SHORT_MS
  // A startup probe declares a slow start, and restarts the container once that has taken too long.
  const failsToStart = containers.some(
    ({ state, started, restartCount }) => state?.running && started === false && restartCount,
  )
  const isCrashing = containerProblem(pod)?.severity === Severity.broken
  const isUnschedulable = conditionOf(pod, 'PodScheduled')?.status === 'False'
  return failsToStart || isCrashing || isUnschedulable ? LONG_MS : undefined
}

/** A startup probe and an initial delay declare a slow start. After both, only the probe keeps a container unready. */
export function failsReadinessProbe(pod: Pod, now: number): boolean {
  const containers = [...(pod.spec?.initContainers ?? []), ...(pod.spec?.containers ?? [])]
  return containerStatusesOf(pod).some(({ name, started, ready, state }: Partial<ContainerStatus>) => {
    const probe = containers.find((each) => each.name === name)?.readinessProbe
    const runningMs = now - Date.parse(state?.running?.startedAt ?? '')
    return probe && started && !ready && runningMs >= (probe.initialDelaySeconds ?? 0) * 1000
  })
}

// A run is one execution of a container, numbered by its restart count. Each run has its own log. The kubelet serves
// only the current and the previous log, by the rules of `validateContainerLogStatus`.
import { containerStatusOf, hasFinished, isRealExit, isUnstarted } from '../status/container-status.ts'
import type { Pod } from '../../api/types/objects.generated.ts'

export interface Runs {
  readonly latest: number
  /** The run whose log `previous=true` returns. It equals `latest` while the container waits to restart. */
  readonly previous: number | undefined
  readonly isRunning: boolean
}

/** How to request the log of a run. */
export interface RunAddress {
  readonly previous: boolean
  readonly isRunning: boolean
}

/** Returns the restart counts of the container's latest and previous runs, or `undefined` if it has never run. */
export function runsOf(pod: Pod, container: string): Runs | undefined {
  const status = containerStatusOf(pod, container)
  // Fall back to the pod's phase, because a pod in a test may have no container statuses.
  if (!status)
    return isUnstarted(pod, container) ? undefined : { latest: 0, previous: undefined, isRunning: !hasFinished(pod) }
  const { state, lastState, restartCount = 0, containerID } = status
  if (state?.running || isRealExit(state?.terminated)) {
    const previous = restartCount > 0 ? restartCount - 1 : undefined
    return { latest: restartCount, previous, isRunning: !!state?.running && !hasFinished(pod) }
  }
  if (isRealExit(lastState?.terminated)) return { latest: restartCount, previous: restartCount, isRunning: false }
  if (!lastState?.terminated && !(state?.terminated && containerID)) return undefined
  // The kubelet has lost track of the container, and has raised `restartCount` without starting a new run.
  return { latest: Math.max(restartCount - 1, 0), previous: undefined, isRunning: false }
}

/** Returns how to request a run's log, or `undefined` if the kubelet no longer serves that log. */
export function addressOf(runs: Runs | undefined, run: number): RunAddress | undefined {
  if (run === runs?.previous) return { previous: true, isRunning: false }
  return run === runs?.latest ? { previous: false, isRunning: runs.isRunning } : undefined
}

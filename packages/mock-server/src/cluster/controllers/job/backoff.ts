import type { Pod } from '../../framework/objects.ts'
import { earlierFailures, hasSucceeded } from './job-state.ts'

const INITIAL_DELAY_MS = 10_000
const MAX_DELAY_MS = 600_000

/** The number of consecutive pod failures of a Job, and the earliest time to create a replacement pod. */
export interface Backoff {
  readonly failures: number
  readonly retryAt: number
}

export const NO_BACKOFF: Backoff = { failures: 0, retryAt: -Infinity }

export function backoffAfter(backoff: Backoff, finishedPods: readonly Pod[]): Backoff {
  return finishedPods
    .toSorted((a, b) => finishedAt(a) - finishedAt(b) || Number(hasSucceeded(a)) - Number(hasSucceeded(b)))
    .reduce(
      ({ failures }, pod) =>
        hasSucceeded(pod) ? NO_BACKOFF : { failures: failures + 1, retryAt: retryTime(pod, failures) },
      backoff,
    )
}

/** Returns the earliest time to retry an index. With `backoffLimitPerIndex`, each index has its own backoff. */
export function indexRetryTime(lastFailed: Pod | undefined): number {
  return lastFailed ? retryTime(lastFailed, earlierFailures(lastFailed).total) : -Infinity
}

function retryTime(pod: Pod, failuresBefore: number): number {
  return finishedAt(pod) + Math.min(MAX_DELAY_MS, INITIAL_DELAY_MS * 2 ** failuresBefore)
}

function finishedAt({ metadata, status }: Pod): number {
  const exits = (status.containerStatuses ?? []).map(({ state }) => Date.parse(state?.terminated?.finishedAt ?? ''))
  const lastExit = Math.max(...exits)
  if (Number.isFinite(lastExit)) return lastExit
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = metadata
  if (deletionTimestamp) return Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1000
  return Date.parse(status.conditions?.find(({ type }) => type === 'Ready')?.lastTransitionTime ?? creationTimestamp)
}

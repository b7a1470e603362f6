import { deadlineOf } from '../lib/deadline.ts'

/** How long kube-apiserver waits for its cache, whether the read is pinned or consistent. */
export const SERVER_WAIT_MS = 3000
/** How long any attempt may take while the cache is stalled, with a second for the network and other work. */
export const STALLED_ATTEMPT_MS: number = SERVER_WAIT_MS + 1000
/** A cache that takes this long counts as slow. The value is low enough for a read with only a second to spare. */
export const SLOW_MS = 800
/** A request with no response for this long may be stuck. An abort before then counts as an ordinary cancellation. */
export const MAYBE_STUCK_MS = 400

/**
 * The time until a signal's deadline, for a read that may have to stop waiting for a watch. It is `Infinity` if the
 * deadline is unknown, or if the timeout is too short for a consistent list.
 */
export function timeLeftMs(signal: AbortSignal | undefined): number {
  const deadline = deadlineOf(signal)
  return deadline && deadline.timeoutMs > SERVER_WAIT_MS ? deadline.remainingMs() : Infinity
}

/**
 * How long a read may wait for a cache: half of its timeout, after reserving time for a consistent list if possible.
 */
export function affordableWaitMs(timeoutMs: number): number {
  return (timeoutMs > SERVER_WAIT_MS ? timeoutMs - SERVER_WAIT_MS : timeoutMs) / 2
}

/** How long a read waits for the server's cache if it cannot afford to wait for the 504. */
export function briefWaitMs(timeoutMs: number): number {
  return Math.min(SLOW_MS, affordableWaitMs(timeoutMs))
}

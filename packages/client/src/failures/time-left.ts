import { deadlineOf } from '../lib/deadline.ts'

/** How long kube-apiserver waits for its cache, whether the read is pinned or consistent. */
export const SERVER_WAIT_MS = 3000
/** How long any attempt may take while the cache is stalled, with a second for the network and other work. */
export const STALLED_ATTEMPT_MS: number = SERVER_WAIT_MS + 1000
/** A read without headers for this long may be on a stalled replica. There is time to leave it before the retry. */
export const SLOW_READ_MS: number = SERVER_WAIT_MS - 500
/** A healthy server responds within this time. */
export const SLOW_MS = 800
/** The longest brief wait for a watch cache. A healthy one needs a few milliseconds. */
export const BRIEF_PIN_MS = 250
/**
 * A 500 for a log or an exec is final after this long, because the server has already waited for the node. A kubelet
 * that only restarts refuses the connection, which fails at once.
 */
export const DEAD_NODE_MS = 5000
/** A request with no response for this long may be stuck. An abort before then counts as an ordinary cancellation. */
export const MAYBE_STUCK_MS = 400

/**
 * Returns the time until a signal's deadline. A read uses it to decide when to stop waiting for a watch and send a
 * consistent list instead.
 *
 * Returns `Infinity` if the deadline is unknown. It also does so for a timeout of at most `SERVER_WAIT_MS`, which is
 * too short for that list anyway.
 */
export function timeLeftMs(signal: AbortSignal | undefined): number {
  const deadline = deadlineOf(signal)
  return deadline && deadline.timeoutMs > SERVER_WAIT_MS ? deadline.remainingMs() : Infinity
}

/**
 * Returns how long a read may wait for a cache. If the timeout allows, `SERVER_WAIT_MS` is reserved for a consistent
 * list. The read may wait for half of the rest.
 */
export function affordableWaitMs(timeoutMs: number): number {
  return (timeoutMs > SERVER_WAIT_MS ? timeoutMs - SERVER_WAIT_MS : timeoutMs) / 2
}

/** How long a read waits for the watch cache if it has no time to wait for the server's 504. */
export function briefWaitMs(timeoutMs: number): number {
  return Math.min(BRIEF_PIN_MS, affordableWaitMs(timeoutMs))
}

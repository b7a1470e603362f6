// Divides a call's time between its pinned attempts and the consistent read that may have to follow.
import type { Verb } from '../../protocol/request-path.ts'
import type { Timing } from '../../retry/policy.ts'
import { SLOW_MS, STALLED_ATTEMPT_MS, briefWaitMs } from '../../retry/time-left.ts'

/** Unpinned lists are spread over this period, so that many clients do not reach etcd at once. */
const SPREAD_MS = 1000
/** The tolerance for comparing deadlines. Calls with equal timeouts reach the session at slightly different times. */
export const CLOCK_SLACK_MS = 50

/** How long a pinned attempt may wait for its response, if it starts after `delayMs`. It may be zero or less. */
export function pinMsLeft(verb: Verb, { budget, elapsedMs, random }: Timing, delayMs = 0): number {
  const { timeoutMs, pinTimeoutMs } = budget
  const startMs = elapsedMs + delayMs
  const canAwait504 = startMs + STALLED_ATTEMPT_MS <= timeoutMs / 2
  // `briefWaitMs` leaves time for the fallback read to wait for the cache, as a consistent list does. A consistent get
  // does not wait for the cache, so a `resilient` get may spend that time on its pinned attempt.
  const briefMs = verb === 'get' && budget.resilient ? Math.min(SLOW_MS, timeoutMs / 2) : briefWaitMs(timeoutMs)
  const endMs = Math.min(pinTimeoutMs, canAwait504 ? timeoutMs - STALLED_ATTEMPT_MS : briefMs)
  return endMs - spreadMs(verb, random, endMs / 2) - startMs
}

/** Returns the delay before the consistent read that follows a 504. It leaves half of the timeout for that read. */
export function fallbackDelayMs(verb: Verb, { budget, elapsedMs, random }: Timing): number {
  const availableMs = Math.min(budget.pinTimeoutMs, budget.timeoutMs / 2) - elapsedMs
  return Math.max(0, Math.min(spreadMs(verb, random, availableMs), budget.maxWaitMs - elapsedMs))
}

function spreadMs(verb: Verb, random: number, availableMs: number): number {
  return verb === 'get' ? 0 : random * Math.min(SPREAD_MS, availableMs)
}

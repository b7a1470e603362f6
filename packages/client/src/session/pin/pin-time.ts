// Divides a call's budget between its pin and the consistent read that may have to follow.
import type { Verb } from '../../protocol/request-path.ts'
import type { Timing } from '../../retry/policy.ts'
import { SLOW_MS, STALLED_ATTEMPT_MS, briefWaitMs } from '../../retry/time-left.ts'

/** Unpinned lists are spread over this period, so that many clients do not reach etcd at once. */
const SPREAD_MS = 1000

/** How long a pinned attempt may wait for its response, if it starts after `delayMs`. It may be zero or less. */
export function pinMsLeft(verb: Verb, { budget, elapsedMs, random }: Timing, delayMs = 0): number {
  const { timeoutMs, pinTimeoutMs } = budget
  const startMs = elapsedMs + delayMs
  const canAwait504 = startMs + STALLED_ATTEMPT_MS <= timeoutMs / 2
  // Only a consistent list needs time of its own for the cache. By default, a get leaves that time too.
  const briefMs = verb === 'get' && budget.resilient ? Math.min(SLOW_MS, timeoutMs / 2) : briefWaitMs(timeoutMs)
  const endMs = Math.min(pinTimeoutMs, canAwait504 ? timeoutMs - STALLED_ATTEMPT_MS : briefMs)
  return endMs - spreadMs(verb, random, endMs / 2) - startMs
}

/** The delay between a read's last 504 and its consistent read, which keeps the second half of the caller's time. */
export function fallbackDelayMs(verb: Verb, { budget, elapsedMs, random }: Timing): number {
  const availableMs = Math.min(budget.pinTimeoutMs, budget.timeoutMs / 2) - elapsedMs
  return Math.max(0, Math.min(spreadMs(verb, random, availableMs), budget.maxWaitMs - elapsedMs))
}

function spreadMs(verb: Verb, random: number, availableMs: number): number {
  return verb === 'get' ? 0 : random * Math.min(SPREAD_MS, availableMs)
}

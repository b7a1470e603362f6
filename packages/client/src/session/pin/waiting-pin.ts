// The policy of `fallback: 'wait'`. A read keeps its pin for as long as the call has time, so that a stall sends no list
// to etcd. It then ends with one consistent read, because a cache may never reach the pin: the cache can be frozen,
// storage can have been restored, and a token can be forged.
import type { Timing } from '../../retry/policy.ts'
import { SERVER_WAIT_MS, STALLED_ATTEMPT_MS } from '../../retry/time-left.ts'
import { type Observation, type Pin, type Situation, dropped, nextPin } from './next-pin.ts'
import { CLOCK_SLACK_MS } from './pin-time.ts'

/** The least time for which a resource's pin must have been missed before new reads stop waiting for it. */
const MIN_OVERDUE_MS = 30_000

/** Like `nextPin`, but without the breaker, probes, hedges or a limit on attempts. */
export function nextWaitingPin(pin: Pin, observation: Observation, situation: Situation): Pin {
  const { cache, budget, elapsedMs } = situation
  const overdueMs = overdueMsOf(situation)
  if (observation.kind === 'sending') {
    if (cache.rejectsPins) return dropped('suspended')
    // If callers abort before the 504, no response can end the wait.
    if (cache.abandonedAfterMs > overdueMs) return dropped('missed')
    return hasTimeToWait(situation) ? pin : dropped('out-of-time')
  }
  if (observation.kind === 'failure' && observation.outcome.kind === 'behind') {
    const { retry, outcome } = observation
    // The policy's own limit may be later, because throttling extends it.
    const fits = elapsedMs + (outcome.hintMs ?? 0) <= budget.maxWaitMs
    const canRetry = retry.action === 'wait' && hasTimeToWait({ budget, elapsedMs: elapsedMs + retry.ms })
    return fits && canRetry && cache.missedForMs <= overdueMs ? pin : dropped('missed')
  }
  // Waiting cures no other failure, such as a rejected pin.
  return nextPin(pin, observation, situation)
}

/** How long a list can postpone its pinned attempt, and still drop its pin no later than by the rules above. */
export function spareMs(situation: Pick<Situation, 'cache' | 'budget' | 'elapsedMs'>): number {
  const { cache, budget, elapsedMs } = situation
  if (cache.rejectsPins) return 0
  const lastStartMs = Math.min(budget.maxWaitMs, budget.timeoutMs - 2 * STALLED_ATTEMPT_MS) - SERVER_WAIT_MS
  return Math.min(lastStartMs - elapsedMs, overdueMsOf(situation) - cache.missedForMs)
}

/** Polls with a short signal never reach `maxWaitMs`. They would not notice a restore unless their waits added up. */
function overdueMsOf({ budget }: Pick<Timing, 'budget'>): number {
  return Math.max(MIN_OVERDUE_MS, budget.maxWaitMs)
}

/** Whether the call's timeout has room for a pinned attempt and a consistent read, which both wait for the cache. */
export function hasTimeToWait({ budget, elapsedMs }: Omit<Timing, 'random'>): boolean {
  return elapsedMs + 2 * STALLED_ATTEMPT_MS <= budget.timeoutMs + CLOCK_SLACK_MS
}

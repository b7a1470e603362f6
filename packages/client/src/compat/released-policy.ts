// Implements the public `decide` of earlier releases, which chooses both the retry delay and whether to drop the pin.
// Sessions do not use it.
import { type Verb, isRead } from '../protocol/request-path.ts'
import type { Outcome } from '../retry/classify.ts'
import { type Step, type Timing, attemptsUnderLag, nextDelay, waitFor } from '../retry/policy.ts'
import { fallbackDelayMs, pinMsLeft } from '../session/pin/pin-time.ts'

/** Time limits for a read's pinned attempts. They count from the start of the call, and may be infinite. */
export interface PinTime {
  readonly elapsedMs: number
  /** The caller's timeout for the whole call, if the session knows it. */
  readonly timeoutMs: number
  readonly pinTimeoutMs: number
}

/** The state of a request when an attempt ends. */
export interface PolicyState {
  readonly verb: Verb
  /** The body, if any, can be sent again. */
  readonly replayable: boolean
  /** The session added a resource version to this attempt. */
  readonly pinned: boolean
  /** The pin has been dropped: this was the final, unpinned read. */
  readonly last: boolean
  /** What to do when the last pinned attempt fails: read without the pin, or return the error. */
  readonly fallback: 'unpin' | 'error'
  /** The number of earlier outcomes of the same kind. */
  readonly earlier: number
  /** Milliseconds left of `maxWaitMs`. */
  readonly remainingMs: number
  /** Time limits for the pinned attempts. If absent, only their number is limited. */
  readonly pinTime?: PinTime | undefined
  /** The caller may have a timeout whose length the session does not know, such as `AbortSignal.timeout()`. */
  readonly hasHiddenTimeout?: boolean | undefined
  /** The attempt's HTTP status; 0 if there was no response. */
  readonly status?: number | undefined
  /** A random number in [0, 1). */
  readonly random: number
}

/** What to do after an attempt. */
export type Decision =
  /** Retry after `ms`; `unpin` retries without a resource version. */
  | { readonly action: 'wait' | 'unpin'; readonly ms: number }
  /** Return the result to the caller; `give-up` marks a transient failure that is not retried any further. */
  | { readonly action: 'surface' | 'give-up'; readonly ms: 0 }

const GIVE_UP: Decision = { action: 'give-up', ms: 0 }

const UNLIMITED: PinTime = { elapsedMs: 0, timeoutMs: Infinity, pinTimeoutMs: Infinity }

export function decide(state: PolicyState, outcome: Outcome): Decision {
  const { kind, hintMs } = outcome
  if (kind === 'rejected') return { action: 'unpin', ms: 0 }
  if (kind === 'storage-behind' || (kind === 'behind' && state.status === 0)) return unpin(state, outcome, 0)
  if (kind === 'behind') return waitForCache(state, outcome)
  if (state.last && (kind === 'unavailable' || (kind === 'throttled' && hintMs === undefined))) return GIVE_UP
  return toDecision(nextDelay(outcome, state, timingOf(state.remainingMs, state.random)))
}

function waitForCache(state: PolicyState, outcome: Outcome): Decision {
  const { verb, pinned, pinTime, random } = state
  if (!isRead(state) || state.last) return GIVE_UP
  const { hintMs = 0 } = outcome
  const retry = toDecision(waitFor(hintMs, timingOf(state.remainingMs, random)))
  const pinTiming = timingOf(Infinity, random, pinTime)
  const isInHurry = state.hasHiddenTimeout && state.fallback === 'unpin' && hintMs > 1000
  const isShortOfTime = pinned && (isInHurry || pinMsLeft(verb, pinTiming, retry.ms) <= 0)
  if (state.earlier + 1 >= attemptsUnderLag(verb) || isShortOfTime) {
    return unpin(state, outcome, fallbackDelayMs(verb, pinTiming))
  }
  return retry.action === 'wait' ? retry : unpin(state, outcome, 0)
}

function unpin(state: PolicyState, { hintMs }: Outcome, ms: number): Decision {
  if (!isRead(state) || state.last || !state.pinned || state.fallback === 'error') return GIVE_UP
  if (state.status === 429 && hintMs) {
    const { timeoutMs, elapsedMs } = state.pinTime ?? UNLIMITED
    const delay = waitFor(
      hintMs,
      timingOf(timeoutMs < Infinity ? timeoutMs - elapsedMs : state.remainingMs, state.random),
    )
    if (delay.action === 'wait') return { action: 'unpin', ms: delay.ms }
    if (state.pinTime) return GIVE_UP
  }
  return { action: 'unpin', ms: Math.max(0, Math.min(ms, state.remainingMs)) }
}

function timingOf(maxWaitMs: number, random: number, pinTime?: PinTime): Timing {
  const { elapsedMs, timeoutMs, pinTimeoutMs } = pinTime ?? UNLIMITED
  return {
    budget: { maxWaitMs, timeoutMs, pinTimeoutMs, extendsAboveMs: Infinity, waitForServerMs: 0 },
    elapsedMs,
    random,
  }
}

function toDecision(step: Step): Decision {
  return step.action === 'wait' ? { action: 'wait', ms: step.ms } : { action: step.action, ms: 0 }
}

// The state machine of one read's pin. `nextPin` is pure, and is the only code that drops a pin, except that
// `waiting-pin.ts` replaces it for `fallback: 'wait'`. docs/internals/pin-states.md has a diagram.
//
// Dropping a pin cannot make a get or list stale, because a consistent read follows. These rules therefore only trade the
// caller's time against load on etcd.
import type { Verb } from '../../protocol/request-path.ts'
import type { Outcome } from '../../retry/classify.ts'
import { type Step, type Timing, attemptsUnderLag } from '../../retry/policy.ts'
import { MAYBE_STUCK_MS } from '../../retry/time-left.ts'
import type { CacheReport } from '../tracker/cache-health.ts'
import { pinMsLeft } from './pin-time.ts'

/** How long a probe runs before a consistent read is also sent. A nearby, healthy server responds sooner. */
const PROBE_HEAD_START_MS = 10
/** In the `hedged` state, a consistent read starts once the pinned attempt has taken this much longer than usual. */
const HEDGE_HEAD_START_MS = 250
/** The Retry-After of kube-apiserver's 504. */
const USUAL_RETRY_AFTER_MS = 1000

export type DropReason =
  /** The server has recently failed to serve this kind of pin. */
  | 'suspended'
  /** The cache's circuit breaker is open, or a write has just received a 409. */
  | 'known-lag'
  /** The read has waited for its pin as long as the call's time limits allow. */
  | 'out-of-time'
  /** A pinned probe or hedged attempt did not respond quickly, so a consistent read is sent as well. */
  | 'slow-probe'
  | 'slow-hedge'
  /** The cache has not reached the pin, and the read has no attempts or time left to keep waiting. */
  | 'missed'
  /** The server's Retry-After is longer than the call may wait. */
  | 'cannot-wait'
  /** The cache is not expected to reach the pin, so waiting would not help. */
  | 'unreachable'
  /** A gateway, or the server's `timeout` parameter, has ended an attempt that was waiting for the cache. */
  | 'cut-off'
  | 'rejected'
  /** An initializing cache has refused a list, because the session had removed its limit. */
  | 'needs-limit'
  /** The cache is stalled, and a watch cannot fall back to etcd. */
  | 'stalled-watch'

interface ActivePin {
  /**
   * In `probing` and `hedged`, a consistent read is sent in parallel if the pinned attempt is slow. A read is `probing`
   * if the cache is known to have stalled, and `hedged` if a stall is only suspected.
   */
  readonly name: 'pinned' | 'probing' | 'hedged'
  /** The failures in which the server reported that its cache is behind. */
  readonly misses: number
}

export type Pin = ActivePin | { readonly name: 'dropped'; readonly why: DropReason }

export const INITIAL_PIN: Pin = { name: 'pinned', misses: 0 }

export type Observation =
  /** An attempt is about to be sent. */
  | { readonly kind: 'sending' }
  /** No response headers arrived within the limit from {@link attemptLimits}. */
  | { readonly kind: 'no-response' }
  /** The attempt has failed. `retry` is the step that the retry policy proposes. */
  | { readonly kind: 'failure'; readonly outcome: Outcome; readonly retry: Step }
  | { readonly kind: 'cut-off' | 'needs-limit' | 'stalled-watch' }

/** The facts about a read and its watch cache on which `nextPin` bases its decision. */
export interface Situation extends Timing {
  readonly verb: Verb
  /** Whether a consistent read may replace the pinned one. It is false for a watch, and with `fallback: 'error'`. */
  readonly mayBypass: boolean
  /** Whether any caller that waits for this request may have a timeout of unknown length. */
  readonly hasHiddenTimeout: boolean
  readonly cache: CacheReport
}

const WITHOUT_RESPONSE = { pinned: 'out-of-time', probing: 'slow-probe', hedged: 'slow-hedge' } as const

export function nextPin(pin: Pin, observation: Observation, situation: Situation): Pin {
  // Check this first, because a list may need its `limit` restored even after it has dropped its pin.
  if (observation.kind === 'needs-limit') return dropped('needs-limit')
  if (pin.name === 'dropped') return pin
  switch (observation.kind) {
    case 'sending':
      return beforeAttempt(pin, situation)
    case 'no-response':
      return dropped(WITHOUT_RESPONSE[pin.name])
    case 'failure':
      return afterFailure(pin, observation.outcome, observation.retry, situation)
    default:
      return dropped(observation.kind)
  }
}

function beforeAttempt(pin: ActivePin, situation: Situation): Pin {
  const { verb, mayBypass, hasHiddenTimeout, cache } = situation
  // Drop a suspended pin. Also drop the pin if the cache may be idle and the read cannot fall back to a consistent
  // read, because an idle cache may never reach the pin.
  if (cache.isSuspended || (cache.mayBeIdle && !mayBypass)) return dropped('suspended')
  if (!mayBypass) return pin
  if (pinMsLeft(verb, situation) <= 0 || (hasHiddenTimeout && pin.misses > 0)) return dropped('out-of-time')
  // Skip the circuit breaker if this read's own failure opened it, so that the read keeps its remaining attempts.
  if (pin.misses > 0) return pin
  if (cache.admission === 'bypass') return dropped('known-lag')
  if (cache.admission === 'probe') return { ...pin, name: 'probing' }
  // Hedge if the cache may be idle. If the caller has a timeout of unknown length, also hedge in these cases:
  // - A pin failed recently. One API server replica may still be stalled, even if a probe has succeeded since.
  // - The pin comes from a token. Sessions do not share the failures of such pins, so a stall may have gone unnoticed.
  const mayStall = cache.mayBeIdle || (hasHiddenTimeout && (cache.hasMissedRecently || cache.isImported))
  return { ...pin, name: mayStall ? 'hedged' : 'pinned' }
}

function afterFailure(pin: ActivePin, { kind, hintMs = 0 }: Outcome, retry: Step, situation: Situation): Pin {
  const { verb, mayBypass, hasHiddenTimeout, cache } = situation
  if (kind === 'rejected') return dropped('rejected')
  if (kind === 'storage-behind') return dropped('unreachable')
  if (kind !== 'behind') return pin

  if (cache.isListVersion) return dropped('unreachable')
  const misses = pin.misses + 1
  const delayMs = retry.action === 'wait' ? retry.ms : 0
  const isShortOfTime = pinMsLeft(verb, situation, delayMs) <= 0 || (hasHiddenTimeout && hintMs > USUAL_RETRY_AFTER_MS)
  if (misses >= attemptsUnderLag(verb) || (mayBypass && isShortOfTime)) return dropped('missed')
  const fits = situation.elapsedMs + hintMs <= situation.budget.maxWaitMs
  return retry.action === 'wait' && fits ? { name: 'pinned', misses } : dropped('cannot-wait')
}

export function dropped(why: DropReason): Pin {
  return { name: 'dropped', why }
}

/** The time limits of one attempt, in milliseconds from its start. Either may be infinite. */
export interface AttemptLimits {
  /** When the call moves on to its next attempt. */
  readonly abandonMs: number
  /** When the request is cancelled, which frees its connection. */
  readonly cancelMs: number
}

export const NO_LIMITS: AttemptLimits = { abandonMs: Infinity, cancelMs: Infinity }

/** Returns the time limits for an attempt in the given pin state. */
export function attemptLimits({ name }: Pin, situation: Situation): AttemptLimits {
  const { verb, mayBypass, budget, cache } = situation
  if (name === 'dropped' || !mayBypass) return NO_LIMITS
  const leftMs = pinMsLeft(verb, situation)
  // With `pinTimeoutMs`, an attempt that runs out of time is cancelled instead of racing with the consistent read.
  const cancelMs = budget.pinTimeoutMs < Infinity ? leftMs : Infinity
  if (name === 'pinned') return { abandonMs: leftMs, cancelMs }
  if (name === 'hedged') return { abandonMs: Math.min(leftMs, cache.usualMs + HEDGE_HEAD_START_MS), cancelMs }
  return {
    abandonMs: Math.min(leftMs, PROBE_HEAD_START_MS),
    cancelMs: Math.min(cancelMs, cache.usualMs + MAYBE_STUCK_MS),
  }
}

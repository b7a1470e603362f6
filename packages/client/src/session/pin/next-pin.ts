// The state machine of one read's pin. `nextPin` is pure, and is the only code that drops a pin.
// docs/internals/pinned-read.md has a diagram.
//
// Dropping a pin cannot make a get or list stale, because a consistent read follows. These rules therefore only trade the
// caller's time against load on etcd.
import type { Verb } from '../../protocol/request-path.ts'
import type { Outcome } from '../../retry/classify.ts'
import { type Step, type Timing, attemptsUnderLag } from '../../retry/policy.ts'
import { PROMPT_MS } from '../../retry/time-left.ts'
import type { CacheReport } from '../tracker/cache-health.ts'
import { pinMsLeft } from './pin-time.ts'

/** A nearby, healthy server responds to a probe within this time, and so receives only one request. */
const PROBE_HEAD_START_MS = 10
/** How much longer than usual a hedged attempt runs alone. */
const HEDGE_HEAD_START_MS = 250
/** The Retry-After of kube-apiserver's 504. */
const USUAL_RETRY_AFTER_MS = 1000

export type DropReason =
  /** The server has recently failed to serve this kind of pin. */
  | 'suspended'
  /** The breaker is open, or a write has just had a conflict. */
  | 'known-lag'
  /** The pin has used its share of the call's time. */
  | 'out-of-time'
  /** The head start of a probe, or of a hedged attempt, is over. */
  | 'slow-probe'
  | 'slow-hedge'
  /** The cache has not reached the pin, and the read has no attempt or time left for it. */
  | 'missed'
  /** The server's delay does not fit the call's budget. */
  | 'cannot-wait'
  /** Waiting would not help. */
  | 'unreachable'
  /** A gateway, or the server's `timeout` parameter, has ended an attempt that was waiting for the cache. */
  | 'cut-off'
  | 'rejected'
  /** An initializing cache has refused a list, because the session had removed its limit. */
  | 'needs-limit'
  /** The cache is stalled, and a watch has no other source. */
  | 'stalled-watch'

interface KeptPin {
  /** A `probing` attempt expects a stall, and a `hedged` one allows for it. A consistent read soon races with either. */
  readonly name: 'pinned' | 'probing' | 'hedged'
  readonly failures: number
  /** The failures in which the server reported that its cache is behind. */
  readonly misses: number
}

export type Pin = KeptPin | { readonly name: 'dropped'; readonly why: DropReason }

export const INITIAL_PIN: Pin = { name: 'pinned', failures: 0, misses: 0 }

export type Observation =
  /** An attempt is about to be sent. */
  | { readonly kind: 'sending' }
  /** Its response has not begun within the limit of {@link attemptLimits}. */
  | { readonly kind: 'no-response' }
  /** It has failed, and `retry` is what the delay policy would do next. */
  | { readonly kind: 'failure'; readonly outcome: Outcome; readonly retry: Step }
  | { readonly kind: 'cut-off' | 'needs-limit' | 'stalled-watch' }

/** The circumstances of a read. */
export interface Situation extends Timing {
  readonly verb: Verb
  /** False with `fallback: 'error'`, and for a read that does not wait for the cache before its response. */
  readonly mayBypass: boolean
  /** The call, or one that shares its request, may end at a time that the session cannot see. */
  readonly hasHiddenTimeout: boolean
  readonly cache: CacheReport
}

const WITHOUT_RESPONSE = { pinned: 'out-of-time', probing: 'slow-probe', hedged: 'slow-hedge' } as const

export function nextPin(pin: Pin, observation: Observation, situation: Situation): Pin {
  // A list lacks its limit even after it has dropped its pin.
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

function beforeAttempt(pin: KeptPin, situation: Situation): Pin {
  const { verb, mayBypass, hasHiddenTimeout, cache } = situation
  // A read that cannot be hedged would pay the server's whole wait to find out whether a cache is still idle.
  if (cache.isSuspended || (cache.mayBeIdle && !mayBypass)) return dropped('suspended')
  if (!mayBypass) return pin
  if (pinMsLeft(verb, situation) <= 0 || (hasHiddenTimeout && pin.misses > 0)) return dropped('out-of-time')
  // The read that opened the breaker keeps its attempts.
  if (pin.misses > 0) return pin
  if (cache.admission === 'bypass') return dropped('known-lag')
  if (cache.admission === 'probe') return { ...pin, name: 'probing' }
  // The probe that closed the breaker may have reached another replica than the stalled one. A token's version
  // teaches other sessions nothing, so each of them would be the first to meet a stall.
  const mayStall = cache.mayBeIdle || (hasHiddenTimeout && (cache.hasMissedRecently || cache.isImported))
  return { ...pin, name: mayStall ? 'hedged' : 'pinned' }
}

function afterFailure(pin: KeptPin, { kind, hintMs = 0 }: Outcome, retry: Step, situation: Situation): Pin {
  const { verb, mayBypass, hasHiddenTimeout, cache } = situation
  if (kind === 'rejected') return dropped('rejected')
  if (kind === 'storage-behind') return dropped('unreachable')
  const failures = pin.failures + 1
  if (kind !== 'behind') return { ...pin, failures }

  const haveOthersWaited = pin.failures === 0 && cache.isBehind
  if (cache.isListVersion || haveOthersWaited) return dropped('unreachable')
  const misses = pin.misses + 1
  const delayMs = retry.action === 'wait' ? retry.ms : 0
  const isShortOfTime = pinMsLeft(verb, situation, delayMs) <= 0 || (hasHiddenTimeout && hintMs > USUAL_RETRY_AFTER_MS)
  if (misses >= attemptsUnderLag(verb) || (mayBypass && isShortOfTime)) return dropped('missed')
  const fits = situation.elapsedMs + hintMs <= situation.budget.maxWaitMs
  return retry.action === 'wait' && fits ? { name: 'pinned', failures, misses } : dropped('cannot-wait')
}

function dropped(why: DropReason): Pin {
  return { name: 'dropped', why }
}

/** The times from the start of an attempt. Either may be infinite. */
export interface AttemptLimits {
  /** When the call moves on to its next attempt. */
  readonly abandonMs: number
  /** When the request is cancelled, which frees its connection. */
  readonly cancelMs: number
}

export const NO_LIMITS: AttemptLimits = { abandonMs: Infinity, cancelMs: Infinity }

/** The timers of each state. */
export function attemptLimits({ name }: Pin, situation: Situation): AttemptLimits {
  const { verb, mayBypass, budget, cache } = situation
  if (name === 'dropped' || !mayBypass) return NO_LIMITS
  const leftMs = pinMsLeft(verb, situation)
  // With `pinTimeoutMs`, the caller has chosen to end the attempt at once.
  const cancelMs = budget.pinTimeoutMs < Infinity ? leftMs : Infinity
  if (name === 'pinned') return { abandonMs: leftMs, cancelMs }
  if (name === 'hedged') return { abandonMs: Math.min(leftMs, cache.usualMs + HEDGE_HEAD_START_MS), cancelMs }
  return { abandonMs: Math.min(leftMs, PROBE_HEAD_START_MS), cancelMs: Math.min(cancelMs, cache.usualMs + PROMPT_MS) }
}

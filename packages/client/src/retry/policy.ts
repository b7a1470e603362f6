import { type Verb, isRead } from '../protocol/request-path.ts'
import type { Outcome } from './classify.ts'

/** Pinned attempts before a read drops its pin. A list waits longer, because it is expensive to serve from etcd. */
const PINNED_GET_ATTEMPTS = 2
const PINNED_LIST_ATTEMPTS = 5
/** Unpinned lists are spread over this period, so that many clients do not reach etcd at once. */
const UNPIN_SPREAD_MS = 1000

/** How long kube-apiserver waits for its cache, whether the read is pinned or consistent. */
export const SERVER_WAIT_MS = 3000
/** The time allowed for the network and for the server's other work. */
const SPARE_MS = 1000
/** How long any attempt may take while the cache is stalled. */
const STALLED_ATTEMPT_MS = SERVER_WAIT_MS + SPARE_MS
/** A healthy cache responds sooner. It is less than `SPARE_MS`, so a read that has a second to spare can afford it. */
export const SLOW_MS = 800
/** A request that has had no response for this long may be stuck. An abort before then is the caller's change of mind. */
export const PROMPT_MS = 400

interface Backoff {
  readonly retries: number
  readonly initialMs: number
}

/** Schedules for responses without Retry-After. */
const THROTTLED: Backoff = { retries: 10, initialMs: 500 }
const UNAVAILABLE: Backoff = { retries: 3, initialMs: 250 }
const MAX_BACKOFF_MS = 8000

/** The limits on the time that a read spends on its pin. They count from the start of the call, and may be infinite. */
export interface PinTime {
  readonly elapsedMs: number
  /** When the caller's known deadline ends the call. */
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
  /** What follows the last pinned attempt: an unpinned read, or the error. */
  readonly fallback: 'unpin' | 'error'
  /** The number of earlier outcomes of the same kind. */
  readonly earlier: number
  /** Milliseconds left of `maxWaitMs`. */
  readonly remainingMs: number
  /** Absent if only the number of attempts limits the pin. */
  readonly pinTime?: PinTime | undefined
  /** The call may end at a time that the session cannot see. */
  readonly hasHiddenTimeout?: boolean | undefined
  /** The attempt's HTTP status; 0 if there was no response. */
  readonly status?: number | undefined
  /** A random number in [0, 1). */
  readonly random: number
}

/**
 * The outcome that caused a wait or an unpinned read. HEAD and OPTIONS count as reads, and a request whose body is a
 * stream is never sent again.
 *
 * - `behind`: a 504 `ResourceVersionTooLarge` with `Retry-After`. A GET is sent up to twice with its pin, and a LIST up
 *   to five times. The read then drops its pin. Before that, a LIST waits a random time of up to one second, so that
 *   many clients do not reach etcd together. The final read is retried only after a 429 with `Retry-After`. A deadline
 *   or `pinTimeoutMs` can end the pinned attempts sooner, and so does a timeout that the session cannot see. An attempt
 *   that the session abandons has the status 0.
 * - `storage-behind`: that 504 without `Retry-After`, or a 500 "future revision". The read is sent again without its
 *   pin. The same goes for a pinned attempt that the server's `timeout` parameter or a gateway ends with a 504.
 * - `throttled`: a 429. With `Retry-After`, any request is retried until `maxWaitMs`. Without it, a read is retried
 *   until `maxWaitMs` too, but at most 10 times. The default `maxWaitMs` allows at most six retries. A 429 from a
 *   PodDisruptionBudget is not retried, and neither is a webhook's for a `deleteCollection` with a `limit`.
 * - `unavailable`: a network error, 502, 503, a gateway's 504, or a 500 such as "leader changed" while etcd is
 *   unavailable. A read is retried up to 3 times. After any 5xx with `Retry-After`, it is retried until `maxWaitMs`.
 * - `rejected`: any other 400, 422, 500 or 501 for a pinned read. The read is sent again without its pin. If that
 *   succeeds, the session stops pinning the resource.
 * - `broken` is deprecated: sessions report `unavailable`.
 *
 * **Network errors**
 *
 * These are a connection that is refused, is reset or times out, a failed DNS lookup, a failed HTTP/2 session and a
 * truncated body. An untrusted certificate and a rejected redirect do not count, except in a browser, which reports
 * them as ordinary network errors. A `KubeClient` retries a list whose body is cut, but an adapter cannot retry a body
 * that it streams to you.
 *
 * **Retry-After**
 *
 * The header can give seconds or an HTTP date. The `retryAfterSeconds` field of a Status body counts too.
 *
 * - If a response has several values, the session uses the longest.
 * - An invalid value counts as one second.
 * - After `0` or a date in the past, the session retries at once. If the server repeats that value, the session backs
 *   off.
 * - If the delay would end after `maxWaitMs`, the session does not wait. If it was waiting for a lagging cache, it
 *   drops the pin. Otherwise it returns the response. If `maxWaitMs` has its default, however, a 429 is
 *   retried if its delay is the call's longest so far, and at most a minute.
 * - A 429 also delays the read that drops its pin. If that delay does not fit the deadline, or else `maxWaitMs`,
 *   a call with a deadline or `pinTimeoutMs` returns the 429.
 * - A browser hides the header from a page of another origin, unless the server exposes it. The session then uses the
 *   value in the Status body. A 429 with a plain-text body has no such value.
 *
 * **A lagging cache**
 *
 * Each of these makes the session bypass the cache of a resource:
 *
 * - A pinned read receives the 504, or times out.
 * - A pinned read is aborted or cut off after 400 ms without a response. An earlier abort counts only if its reason is a
 *   timeout.
 * - Two pinned reads each take 800 ms longer than the latest write, without a quick read of a new write between them.
 *   A list at version 0 does not count, because it may just be large.
 *
 * The session then probes the cache with one read now and then, at least once a minute. If that read has no response after
 * 10 ms, a consistent read races with it, and the probe is soon cancelled. The bypass ends when the cache promptly serves
 * a new write. If only one of several API servers is stalled, a later read may therefore meet the stall again.
 *
 * A 409 also suggests a lagging cache, so the session bypasses the cache for one second after it.
 *
 * **A timeout that the session cannot see**
 *
 * The retry after a read's first 504 has no pin if the read has a signal of yours, a `Request`, axios's `timeout`,
 * undici's `headersTimeout` or the server's `timeout` parameter. It follows a `Retry-After` of up to one second.
 * The signals that controllers, webhooks and `explore()` give you do not count.
 *
 * **A deadline**
 *
 * The session knows the `timeoutMs` of a `KubeClient` or of one call. It also knows the timeout of a reconcile or a
 * webhook, if you pass its signal to the read.
 *
 * - A read spends at most half of its time on pinned attempts that fail, and counts four seconds for each.
 * - With less than eight seconds, not even one such attempt fits. The pin then gets at most 800 ms.
 * - Any other pinned attempt is abandoned four seconds before the deadline.
 * - An abandoned attempt keeps running until the consistent read has a response, because the server may just be slow. The
 *   caller gets whichever result arrives first. If connections are scarce, set `pinTimeoutMs`, which cancels the attempt.
 * - If the cache has stalled and the server also needs more than a second for each request, the time may not suffice.
 * - A timeout of three seconds or less does not limit the pin, and neither does any timeout with `fallback: 'error'`.
 *
 * **Other URLs**
 *
 * The session passes URLs such as `/version` and the discovery API through without retries. `KubeClient` and the adapter
 * for client-node retry their discovery requests by the rules above, but emit no session events for them.
 */
export type Reason = Outcome['kind'] | 'broken'

/** What to do after an attempt. */
export type Decision =
  /** Retry after `ms`; `unpin` retries without a resource version. */
  | { readonly action: 'wait' | 'unpin'; readonly ms: number }
  /** Return the result to the caller; `give-up` marks a transient failure that is not retried any further. */
  | { readonly action: 'surface' | 'give-up'; readonly ms: 0 }

const GIVE_UP: Decision = { action: 'give-up', ms: 0 }

/** The retry policy. It is pure: time and randomness are part of `state`. */
export function decide(state: PolicyState, outcome: Outcome): Decision {
  switch (outcome.kind) {
    case 'rejected':
      // Regardless of `fallback`: callers must not see an error about a parameter they did not send.
      return { action: 'unpin', ms: 0 }
    case 'behind':
      return waitForCache(state, outcome)
    case 'storage-behind':
      return unpin(state, outcome, 0)
    case 'throttled': {
      // A 429 with Retry-After was not processed, so even a write can be repeated.
      const canRetry = outcome.hintMs === undefined ? isRetryableRead(state) : isRead(state) || state.replayable
      return canRetry ? retryLater(state, outcome, THROTTLED) : GIVE_UP
    }
    case 'unavailable':
      // A write may have been applied. Only the caller knows whether repeating it is safe.
      return isRetryableRead(state) ? retryLater(state, outcome, UNAVAILABLE) : GIVE_UP
    default:
      return { action: 'surface', ms: 0 }
  }
}

function isRetryableRead(state: PolicyState): boolean {
  return isRead(state) && !state.last
}

function waitForCache(state: PolicyState, outcome: Outcome): Decision {
  if (!isRetryableRead(state)) return GIVE_UP
  // The session abandoned the attempt, at a time that was already spread.
  if (state.status === 0) return unpin(state, outcome, 0)
  const { hintMs: retryAfterMs = 0 } = outcome
  const retry = wait(state, retryAfterMs)
  const attempts = state.verb === 'get' ? PINNED_GET_ATTEMPTS : PINNED_LIST_ATTEMPTS
  // The next attempt of such a read has no pin in any case, so it waits only for the server's usual delay.
  const isInHurry = state.pinned && state.hasHiddenTimeout && state.fallback === 'unpin' && retryAfterMs > SPARE_MS
  if (state.earlier + 1 >= attempts || isInHurry || !canPinAfter(state, retry.ms)) {
    return unpin(state, outcome, spreadMs(state, state.pinTime ? pinMsLeft(state.pinTime) : Infinity))
  }
  return retry.action === 'wait' ? retry : unpin(state, outcome, 0)
}

/**
 * How long a pinned attempt that starts now may wait for its response. If the result is not positive, the read must
 * drop its pin at once.
 */
export function pinnedAttemptLimitMs(state: Pick<PolicyState, 'verb' | 'random'>, time: PinTime): number {
  const { elapsedMs, timeoutMs, pinTimeoutMs } = time
  const canAwait504 = elapsedMs + STALLED_ATTEMPT_MS <= timeoutMs / 2
  const endMs = Math.min(pinTimeoutMs, canAwait504 ? timeoutMs - STALLED_ATTEMPT_MS : briefWaitMs(timeoutMs))
  return endMs - spreadMs(state, endMs / 2) - elapsedMs
}

/** How long a read may wait for any cache: half of the time that a consistent list would leave over. */
export function affordableWaitMs(timeoutMs: number): number {
  return (timeoutMs > SERVER_WAIT_MS ? timeoutMs - SERVER_WAIT_MS : timeoutMs) / 2
}

/** How long a read waits for the server's cache if it cannot afford to wait for the 504. */
export function briefWaitMs(timeoutMs: number): number {
  return Math.min(SLOW_MS, affordableWaitMs(timeoutMs))
}

function canPinAfter(state: PolicyState, delayMs: number): boolean {
  const { pinned, pinTime } = state
  if (!pinned || !pinTime) return true
  return pinnedAttemptLimitMs(state, { ...pinTime, elapsedMs: pinTime.elapsedMs + delayMs }) > 0
}

/** The consistent read keeps the second half of the caller's time. */
function pinMsLeft({ elapsedMs, timeoutMs, pinTimeoutMs }: PinTime): number {
  return Math.max(0, Math.min(pinTimeoutMs, timeoutMs / 2) - elapsedMs)
}

/** The random time that separates a list from others that drop their pins together. */
function spreadMs({ verb, random }: Pick<PolicyState, 'verb' | 'random'>, availableMs: number): number {
  return verb === 'get' ? 0 : random * Math.min(UNPIN_SPREAD_MS, availableMs)
}

function retryLater(state: PolicyState, { hintMs }: Outcome, { retries, initialMs }: Backoff): Decision {
  const { earlier } = state
  if (hintMs === undefined) return earlier < retries ? wait(state, backoff(initialMs, earlier)) : GIVE_UP
  // A repeated `Retry-After: 0` must not become a busy loop.
  return wait(state, hintMs === 0 && earlier > 0 ? backoff(initialMs, earlier) : hintMs)
}

function wait({ remainingMs, random }: PolicyState, ms: number): Decision {
  return ms > remainingMs ? GIVE_UP : { action: 'wait', ms: Math.min(remainingMs, withJitter(ms, random)) }
}

function unpin(state: PolicyState, { hintMs }: Outcome, ms: number): Decision {
  if (!isRetryableRead(state) || !state.pinned || state.fallback === 'error') return GIVE_UP
  // The Retry-After of a 504 concerns only the pin, but that of a 429 concerns any request.
  if (state.status === 429 && hintMs) {
    // Giving up would cost the read its result, so a known deadline replaces `maxWaitMs` here.
    const { timeoutMs = Infinity, elapsedMs = 0 } = state.pinTime ?? {}
    const delay = wait(timeoutMs < Infinity ? { ...state, remainingMs: timeoutMs - elapsedMs } : state, hintMs)
    if (delay.action === 'wait') return { action: 'unpin', ms: delay.ms }
    if (state.pinTime) return GIVE_UP
  }
  return { action: 'unpin', ms: Math.max(0, Math.min(ms, state.remainingMs)) }
}

/** Doubles `initialMs` for each earlier failure, up to 8 seconds. */
export function backoff(initialMs: number, earlier: number): number {
  return initialMs === 0 ? 0 : Math.min(MAX_BACKOFF_MS, initialMs * 2 ** earlier)
}

/** Adds up to 50%. It never subtracts, so no retry precedes its Retry-After. */
export function withJitter(ms: number, random: number): number {
  return Math.ceil(ms * (1 + random / 2))
}

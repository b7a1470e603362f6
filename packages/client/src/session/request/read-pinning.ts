import { monotonicNow } from '../../lib/clock.ts'
import { hasHiddenDeadline } from '../../lib/deadline.ts'
import { elapsedMs, instantNow } from '../../lib/instant.ts'
import { isRead, withResourceVersion } from '../../protocol/request-path.ts'
import { ANY_VERSION, isComparable } from '../../protocol/resource-version.ts'
import { type Outcome, isTimeout } from '../../retry/classify.ts'
import { type PinTime, PROMPT_MS, SLOW_MS, pinnedAttemptLimitMs } from '../../retry/policy.ts'
import { timeLeftMs } from '../../retry/time-left.ts'
import type { Attempt, HiddenTimeout } from './attempt.ts'
import type { AttemptLimits } from './hedged-send.ts'
import { type Plan, type PlanInput, planRead } from './read-planner.ts'
import type { CacheLag } from '../tracker/cache-lag.ts'
import type { Address, ResourceScope } from '../tracker/scope-tree.ts'
import { CONSISTENT, type VersionTracker } from '../tracker/version-tracker.ts'

/** Equal timeouts differ by the time that each call took to reach the session. */
const CLOCK_SLACK_MS = 50
/** How long a probe runs alone. A nearby, healthy server responds within it, and so receives only one request. */
const PROBE_HEAD_START_MS = 10

export const NO_LIMITS: AttemptLimits = { abandonMs: Infinity, cancelMs: Infinity }

type State =
  /** Attempts carry whichever version the tracker requires. */
  | { readonly name: 'tracking' }
  /** The cache was already known to lag, or the pin ran out of time before the server said so. */
  | { readonly name: 'bypassing' }
  /** The cache is stalled, and a watch has no other source. */
  | { readonly name: 'as-written' }
  /** The cache did not reach `pin`, or the server rejected it. */
  | { readonly name: 'timed-out' | 'rejected'; readonly pin: string | undefined }

interface PinnedAttempt {
  readonly pin: string
  readonly sentAt: number
  respondedAt?: number
}

interface PinningInput extends PlanInput {
  readonly signal?: AbortSignal | undefined
  readonly exchange: object & HiddenTimeout
}

/** Chooses the pin for each attempt of one call, and records how the cache responded for the benefit of later calls. */
export class ReadPinning {
  /** The server has reported that its cache did not reach the pin. */
  hasReceived504 = false
  /** The call, or one that shares its request, may have a timeout whose length the session cannot see. */
  hasHiddenTimeout: boolean
  readonly #input: PlanInput
  readonly #address: Address
  readonly #tracker: VersionTracker
  readonly #startedAt: number
  /** The time from `#startedAt` to the caller's deadline; `Infinity` if none limits the pin. */
  readonly #timeoutMs: number
  #state: State = { name: 'tracking' }
  #isProbe = false
  /** The cache has missed the pin once, which is all that a call with a hidden timeout may afford. */
  #isOutOfAttempts = false
  /** The latest attempt, if it was pinned. */
  #pinned: PinnedAttempt | undefined

  constructor(input: PinningInput, address: Address, tracker: VersionTracker) {
    const { signal, exchange, request } = input
    this.#input = input
    this.#address = address
    this.#tracker = tracker
    this.#startedAt = input.calledAt.monotonic
    this.#timeoutMs = timeLeftMs(signal)
    this.hasHiddenTimeout = exchange.hasTimeout || hasHiddenDeadline(signal) || request.query.has('timeout')
  }

  /** The policy's input; `undefined` if no time limit applies to this call's pin. */
  get time(): PinTime | undefined {
    const { request, settings } = this.#input
    const { fallback, pinTimeoutMs } = settings
    const timeoutMs = this.#timeoutMs
    // The server starts its response to a watch at once.
    if (fallback === 'error' || request.verb === 'watch' || Math.min(timeoutMs, pinTimeoutMs) === Infinity)
      return undefined
    return { elapsedMs: this.#now - this.#startedAt, timeoutMs, pinTimeoutMs }
  }

  get hasTimedOut(): boolean {
    return this.#state.name === 'timed-out'
  }

  /** Pinned attempts failed, and the call has moved on to its final, unpinned read. */
  get hasFallenBack(): boolean {
    return this.hasTimedOut || this.#state.name === 'rejected'
  }

  /** How an attempt would be sent now. */
  plan(): Plan {
    if (this.#state.name === 'as-written') {
      // `sendInitialEvents` requires the match, which a caller may have left to the session.
      return { url: withResourceVersion(this.#input.url, ANY_VERSION, 'NotOlderThan'), resourceVersion: ANY_VERSION }
    }
    const isTracking = this.#state.name === 'tracking' && isRead(this.#input.request)
    return planRead(this.#input, isTracking ? this.#tracker.requiredFreshness(this.#address) : CONSISTENT)
  }

  /**
   * Returns how long the planned attempt may wait for its response. Stops pinning and returns `undefined` if the pin has
   * run out of time or attempts, or if a first attempt would meet a cache that is known to be behind.
   */
  admit(plan: Plan, isFirstAttempt: boolean): AttemptLimits | undefined {
    const { request, settings } = this.#input
    if (this.#state.name === 'as-written' && isFirstAttempt) return undefined
    if (!isComparable(plan.pin) || settings.fallback === 'error' || request.verb === 'watch') return NO_LIMITS
    const time = this.#state.name === 'tracking' && this.time
    const limitMs = time ? pinnedAttemptLimitMs({ verb: request.verb, random: settings.random() }, time) : Infinity
    const admission = limitMs > 0 && isFirstAttempt ? this.#lag.admit(plan.pin, this.#now) : 'pin'
    if (limitMs <= 0 || admission === 'bypass' || this.#isOutOfAttempts) {
      this.#state = { name: 'bypassing' }
      return undefined
    }

    // With `pinTimeoutMs`, the caller has chosen to end the attempt at once.
    const cancelMs = settings.pinTimeoutMs < Infinity ? limitMs : Infinity
    this.#isProbe = admission === 'probe'
    if (!this.#isProbe) return { abandonMs: limitMs, cancelMs }
    return {
      abandonMs: Math.min(limitMs, PROBE_HEAD_START_MS),
      cancelMs: Math.min(cancelMs, this.#lag.latencyMs + PROMPT_MS),
    }
  }

  /** Whether this read drops its pin soon enough to give `other` its result in time. */
  isInTimeFor(other: ReadPinning): boolean {
    return !other.time || this.#startedAt + this.#timeoutMs <= other.#startedAt + other.#timeoutMs + CLOCK_SLACK_MS
  }

  /** Leaves a watch at version 0. */
  sendAsWritten(): void {
    this.#state = { name: 'as-written' }
  }

  /** Stops pinning after a failed attempt. */
  fallBack({ outcome, status, plan }: Attempt<unknown>): void {
    if (status === 0 || this.#state.name === 'bypassing') this.#state = { name: 'bypassing' }
    else this.#state = { name: outcome.kind === 'rejected' ? 'rejected' : 'timed-out', pin: plan.pin }
  }

  /** Times an attempt until its response begins. The time for the body says nothing about the cache. */
  measure<T>({ pin }: Plan, send: () => Promise<T>): Promise<T> {
    this.#pinned = undefined
    if (!isComparable(pin) || this.#input.request.verb === 'watch') return send()
    const pinned: PinnedAttempt = (this.#pinned = { pin, sentAt: this.#now })
    return send().then((reply) => {
      pinned.respondedAt = this.#now
      return reply
    })
  }

  /** @param attempt has the plan of an abandoned attempt, if that supplied the response after all */
  recordSuccess({ plan: { pin } }: Attempt<unknown>): void {
    // Any other late success does not count, so that a slow server is not sent every read twice.
    if (isComparable(pin) && (this.#pinned || this.#isProbe)) this.#recordServed(pin)
    if (this.#state.name !== 'rejected') return
    // The same read succeeded without the pin, so the pin caused the rejection.
    this.#resource.rejectsPins = true
    this.#tracker.recordFailedPin(this.#address, this.#state.pin)
  }

  /** Records a failed attempt. Returns its outcome, or `storage-behind` if waiting for the cache would be pointless. */
  recordFailure(attempt: Attempt<unknown>, isFirstAttempt: boolean): Outcome {
    const { outcome, status, plan, baseline } = attempt
    const { pin } = plan
    if (!isComparable(pin)) return outcome
    if (outcome.kind !== 'behind') return this.#recordOtherFailure(attempt)
    this.hasReceived504 ||= status === 504
    this.#isOutOfAttempts = status > 0 && this.hasHiddenTimeout && this.#input.settings.fallback === 'unpin'
    const othersHaveWaited = isFirstAttempt && this.#lag.isBehind(pin)
    this.#lag.recordTimeout(pin, baseline.sentAt.monotonic, this.#now, outcome.hintMs ?? 0)
    // An abandoned attempt does not show that the cache cannot serve the pin.
    if (status === 0 || !(this.#tracker.recordFailedPin(this.#address, pin) || othersHaveWaited)) return outcome
    return { kind: 'storage-behind', ...(status === 429 && { hintMs: outcome.hintMs }) }
  }

  /**
   * Records that the latest attempt has ended, or lost its caller, without a response. Returns whether the pin is the
   * likely cause, rather than a slow server. A timer that calls `abort()` gives no reason, so only the time distinguishes
   * it from a quick cancellation.
   */
  recordSilence(reason: unknown): boolean {
    const pinned = this.#pinned
    if (!pinned || pinned.respondedAt !== undefined) return false
    const waitedMs = this.#now - pinned.sentAt
    if (!isTimeout(reason) && waitedMs < PROMPT_MS) return false
    this.#lag.recordLostAttempt(pinned.pin, pinned.sentAt, this.#now)
    return waitedMs > this.#lag.latencyMs
  }

  /** The server's `timeout` parameter or a gateway may end an attempt that is waiting for the cache. */
  #recordOtherFailure({ outcome, status, error }: Attempt<unknown>): Outcome {
    const { request, settings } = this.#input
    const pinned = this.#pinned
    if (status === 0) this.recordSilence(error)
    if (!pinned || settings.fallback === 'error') return outcome
    const isCutShort = outcome.kind === 'unavailable' || (outcome.kind === 'failed' && status === 504)
    const hasWaited =
      this.#now - pinned.sentAt >= this.#lag.latencyMs + PROMPT_MS || (status === 504 && request.query.has('timeout'))
    if (!isCutShort || !hasWaited) return outcome
    this.#lag.recordLostAttempt(pinned.pin, pinned.sentAt, this.#now)
    this.#state = { name: 'bypassing' }
    // Other failures may have other causes, so they keep their backoff.
    return status === 504 && outcome.hintMs === undefined ? { kind: 'storage-behind' } : outcome
  }

  #recordServed(pin: string): void {
    const { request, settings } = this.#input
    const { sentAt = this.#startedAt, respondedAt = this.#now } = this.#pinned ?? {}
    const { latencyMs } = this.#lag
    const isSlow = respondedAt - sentAt >= latencyMs + SLOW_MS
    // A list may be slow because of its size. If it was meant for the cache, that is no reason to send it to etcd.
    const mayBeLarge = request.verb === 'list' && request.query.get('resourceVersion') === ANY_VERSION
    if (this.hasReceived504 || (isSlow && !mayBeLarge))
      return this.#lag.recordSlowSuccess(pin, this.#startedAt, this.#now)
    if (isSlow) return this.#lag.recordServed(pin)
    const required = this.#tracker.requiredFreshness(this.#address)
    const writtenAt = required.kind === 'at-least' && required.version === pin && required.writtenAt
    const isRecent = !!writtenAt && elapsedMs(writtenAt, instantNow(settings.clock)) < 2 * latencyMs + SLOW_MS
    this.#lag.recordPromptSuccess(pin, isRecent, this.#now)
  }

  get #resource(): ResourceScope {
    return this.#tracker.scopes.resolve(this.#address).resource
  }

  get #lag(): CacheLag {
    return this.#resource.lag
  }

  get #now(): number {
    return monotonicNow(this.#input.settings.clock)
  }
}

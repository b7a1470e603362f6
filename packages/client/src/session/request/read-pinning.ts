import { monotonicNow } from '../../lib/clock.ts'
import { isRead } from '../../protocol/request-path.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import type { Outcome } from '../../retry/classify.ts'
import { type PinTime, pinnedAttemptLimitMs } from '../../retry/policy.ts'
import { timeLeftMs } from '../../retry/time-left.ts'
import type { Attempt } from './attempt.ts'
import { type Plan, type PlanInput, planRead } from './read-planner.ts'
import type { Address, ResourceScope } from '../tracker/scope-tree.ts'
import { CONSISTENT, type VersionTracker } from '../tracker/version-tracker.ts'

/** Equal timeouts differ by the time that each call took to reach the session. */
const CLOCK_SLACK_MS = 50

type State =
  /** Attempts carry whichever version the tracker requires. */
  | { readonly name: 'tracking' }
  /** The cache was already known to lag, or the pin ran out of time before the server said so. */
  | { readonly name: 'bypassing' }
  /** The cache did not reach `pin`, or the server rejected it. */
  | { readonly name: 'timed-out' | 'rejected'; readonly pin: string | undefined }

/** Chooses the pin for each attempt of one call, and records how the cache responded for the benefit of later calls. */
export class ReadPinning {
  /** The server has reported that its cache did not reach the pin. */
  hasReceived504 = false
  readonly #input: PlanInput
  readonly #address: Address
  readonly #tracker: VersionTracker
  readonly #startedAt: number
  /** The time from `#startedAt` to the caller's deadline; `Infinity` if none limits the pin. */
  readonly #timeoutMs: number
  #state: State = { name: 'tracking' }

  constructor(
    input: PlanInput & { readonly signal?: AbortSignal | undefined },
    address: Address,
    tracker: VersionTracker,
  ) {
    this.#input = input
    this.#address = address
    this.#tracker = tracker
    this.#startedAt = input.calledAt.monotonic
    this.#timeoutMs = timeLeftMs(input.signal)
  }

  /** The policy's input; `undefined` if no time limit applies to this call's pin. */
  get time(): PinTime | undefined {
    const { request, settings } = this.#input
    const { clock, fallback, pinTimeoutMs } = settings
    const timeoutMs = this.#timeoutMs
    // The server starts its response to a watch at once.
    if (fallback === 'error' || request.verb === 'watch' || Math.min(timeoutMs, pinTimeoutMs) === Infinity)
      return undefined
    return { elapsedMs: monotonicNow(clock) - this.#startedAt, timeoutMs, pinTimeoutMs }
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
    const isTracking = this.#state.name === 'tracking' && isRead(this.#input.request)
    return planRead(this.#input, isTracking ? this.#tracker.requiredFreshness(this.#address) : CONSISTENT)
  }

  /**
   * Returns how long the planned attempt may wait for its response. Stops pinning and returns 0 if the pin has run out
   * of time, or if a first attempt would meet a cache that is known to be behind.
   */
  admit({ pin }: Plan, isFirstAttempt: boolean): number {
    const { request, settings } = this.#input
    if (!isComparable(pin) || settings.fallback === 'error') return Infinity
    const time = this.#state.name === 'tracking' && this.time
    const limitMs = time ? pinnedAttemptLimitMs({ verb: request.verb, random: settings.random() }, time) : Infinity
    if (limitMs > 0 && (!isFirstAttempt || this.#resource.lag.admit(pin, monotonicNow(settings.clock)))) return limitMs
    this.#state = { name: 'bypassing' }
    return 0
  }

  /** Whether this read drops its pin soon enough to give `other` its result in time. */
  isInTimeFor(other: ReadPinning): boolean {
    return !other.time || this.#startedAt + this.#timeoutMs <= other.#startedAt + other.#timeoutMs + CLOCK_SLACK_MS
  }

  /** Stops pinning after a failed attempt. */
  fallBack({ outcome, status, plan }: Attempt<unknown>): void {
    if (status === 0) this.#state = { name: 'bypassing' }
    else this.#state = { name: outcome.kind === 'rejected' ? 'rejected' : 'timed-out', pin: plan.pin }
  }

  recordSuccess({ pin }: Plan): void {
    if (isComparable(pin)) this.#resource.lag.recordSuccess(pin)
    if (this.#state.name !== 'rejected') return
    // The same read succeeded without the pin, so the pin caused the rejection.
    this.#resource.rejectsPins = true
    this.#tracker.recordFailedPin(this.#address, this.#state.pin)
  }

  /** Records a failed attempt. Returns its outcome, or `storage-behind` if waiting for the cache would be pointless. */
  recordFailure({ outcome, status, plan: { pin }, baseline }: Attempt<unknown>, isFirstAttempt: boolean): Outcome {
    if (outcome.kind !== 'behind' || !isComparable(pin)) return outcome
    this.hasReceived504 ||= status === 504
    const { lag } = this.#resource
    const othersHaveWaited = isFirstAttempt && lag.isBehind(pin)
    lag.recordTimeout(pin, baseline.sentAt.monotonic, monotonicNow(this.#input.settings.clock), outcome.hintMs ?? 0)
    // An abandoned attempt does not show that the cache cannot serve the pin.
    if (status === 0 || !(this.#tracker.recordFailedPin(this.#address, pin) || othersHaveWaited)) return outcome
    return { kind: 'storage-behind', ...(status === 429 && { hintMs: outcome.hintMs }) }
  }

  get #resource(): ResourceScope {
    return this.#tracker.scopes.resolve(this.#address).resource
  }
}

import { monotonicNow } from '../../lib/clock.ts'
import { isRead } from '../../protocol/request-path.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import type { Outcome } from '../../retry/classify.ts'
import type { Attempt } from './attempt.ts'
import { type Plan, type PlanInput, planRead } from './read-planner.ts'
import type { Address, ResourceScope } from '../tracker/scope-tree.ts'
import { CONSISTENT, type VersionTracker } from '../tracker/version-tracker.ts'

type State =
  /** Attempts carry whichever version the tracker requires. */
  | { readonly name: 'tracking' }
  /** The cache was already known to lag, so no pinned attempt was sent. */
  | { readonly name: 'bypassing' }
  /** The cache did not reach `pin`, or the server rejected it. */
  | { readonly name: 'timed-out' | 'rejected'; readonly pin: string | undefined }

/** Chooses the pin for each attempt of one call, and records how the cache responded for the benefit of later calls. */
export class ReadPinning {
  readonly #input: PlanInput
  readonly #address: Address
  readonly #tracker: VersionTracker
  #state: State = { name: 'tracking' }

  constructor(input: PlanInput, address: Address, tracker: VersionTracker) {
    this.#input = input
    this.#address = address
    this.#tracker = tracker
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

  /** Stops pinning and returns true if the cache is known to be behind the planned pin. */
  bypassIfLagging({ pin }: Plan): boolean {
    const { clock, fallback } = this.#input.settings
    if (!isComparable(pin) || fallback === 'error' || this.#resource.lag.admit(pin, monotonicNow(clock))) return false
    this.#state = { name: 'bypassing' }
    return true
  }

  /** Stops pinning after a failed attempt. */
  fallBack({ outcome, plan }: Attempt<unknown>): void {
    this.#state = { name: outcome.kind === 'rejected' ? 'rejected' : 'timed-out', pin: plan.pin }
  }

  recordSuccess({ pin }: Plan): void {
    if (isComparable(pin)) this.#resource.lag.recordSuccess(pin)
    if (this.#state.name !== 'rejected') return
    // The same read succeeded without the pin, so the pin caused the rejection.
    this.#resource.rejectsPins = true
    this.#tracker.recordFailedPin(this.#address, this.#state.pin)
  }

  /** Records a failed attempt. Returns its outcome, or `storage-behind` if waiting for the cache would be pointless. */
  recordFailure({ outcome, plan: { pin }, baseline }: Attempt<unknown>, isFirstAttempt: boolean): Outcome {
    if (outcome.kind !== 'behind' || !isComparable(pin)) return outcome
    const { lag } = this.#resource
    const othersHaveWaited = isFirstAttempt && lag.isBehind(pin)
    lag.recordTimeout(pin, baseline.sentAt.monotonic, monotonicNow(this.#input.settings.clock), outcome.hintMs ?? 0)
    return this.#tracker.recordFailedPin(this.#address, pin) || othersHaveWaited ? { kind: 'storage-behind' } : outcome
  }

  get #resource(): ResourceScope {
    return this.#tracker.scopes.resolve(this.#address).resource
  }
}

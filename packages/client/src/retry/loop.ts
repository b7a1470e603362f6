// `retry/` decides whether and when a failed request is sent again. Start with `RetryLoop`, in this file, which runs
// the attempts of one request. These steps follow an attempt:
//
// 1. `classify.ts` reduces the response to an `Outcome`, such as `throttled`. The loop ends if that is `ok`.
// 2. `nextDelay` in `policy.ts` chooses to wait or to stop, within the time of `call-budget.ts`. It is a pure function.
// 3. `budget.ts` limits the retries for each cluster. A retry that the server asked for with Retry-After is free.
// 4. If a throttling or unavailable server sent Retry-After, `probe-queue.ts` paces the retries after that delay.
// 5. With `waitForServerMs`, the queue of `outage.ts` replaces both while the server is unavailable.
//
// `traffic-control.ts` connects a call to the last three.
// A write is sent again only if `refusals.ts` or `unsent.ts` proves that it had no effect, or if it is `idempotent`.
//
// With `resilient`, a write also waits before an attempt, while `availability.ts` doubts that the cluster is up.
//
// Exactly one loop owns a request, so that limits never multiply. An operation such as a wait runs single attempts in a
// `RetryLoop` of its own. A stream such as a watch has its own loop, with single attempts and the delays of `backoff.ts`.
import pRetry from 'p-retry'
import { delay, monotonicNow } from '../lib/clock.ts'
import { anySignal } from '../lib/any-signal.ts'
import { type CallBudget, afterOutage, withRoomFor } from './call-budget.ts'
import type { Failure, Outcome } from './classify.ts'
import { type GiveUpReason, type Pacing, type RequestState, type Step, type Timing, nextDelay } from './policy.ts'
import { mayBeStartUpDenial } from './refusals.ts'
import { SLOW_MS } from './time-left.ts'
import { type Destination, TrafficControl } from './traffic-control.ts'

export interface AttemptResult extends Failure {
  readonly outcome: Outcome
}

/** `unpin` sends a different request instead of a retry, so it needs neither the retry budget nor the queue. */
export type NextStep = Step | { readonly action: 'unpin'; readonly ms: number }

interface Pause {
  readonly ms: number
  readonly pacing?: Pacing | undefined
  readonly isOwed?: boolean
}

/** An earlier attempt that is still in flight. */
export interface Rival {
  /** Aborts when it has a result, which the next call of `attempt` then returns. */
  readonly won: AbortSignal
  /** Resolves when it has won, failed or been cancelled. */
  readonly ended: Promise<void>
  /** The monotonic time at which the Retry-After of its failure ends. */
  readonly retryAt: number | undefined
}

/** A request that can be attempted repeatedly. */
export interface Retryable<T extends AttemptResult> {
  readonly rival?: Rival | undefined
  /**
   * Returns a promise if the next attempt must wait for the server. That resolves to a failure if the attempt is not sent.
   */
  hold?(traffic: TrafficControl): Promise<T | undefined> | undefined
  /** Sends one attempt. A rejection ends the loop. */
  attempt(): Promise<T>
  /** @param count the failures of this kind so far, including this one */
  policyState(failed: T, count: number): RequestState
  /** May return a step that replaces the policy's. */
  override?(failed: T, step: Step, timing: Timing): NextStep | undefined
  /** Called after each failed attempt, before the delay. */
  onFailure?(failed: T, step: NextStep, isOverridden: boolean): void
  /** Called as a delay begins. It may return a signal that ends the delay early. */
  onDelay?(failed: T): AbortSignal | undefined
  onGiveUp?(reason: GiveUpReason): void
}

export interface RetryLimits extends Destination {
  readonly random: () => number
  /** The monotonic time from which `budget` counts. */
  readonly startedAt: number
  readonly budget: CallBudget
  /** A function, because the signal of a request changes when other callers come to depend on it. */
  signal(): AbortSignal | undefined
}

/** Carries an unsuccessful attempt through p-retry. */
class AttemptError<T extends AttemptResult> extends Error {
  readonly attempt: T

  constructor(attempt: T) {
    super(`Attempt failed: ${attempt.outcome.kind}`)
    this.attempt = attempt
  }
}

/** Repeats one request for as long as the policy, the budget and the deadline allow. */
export class RetryLoop<T extends AttemptResult> {
  readonly #request: Retryable<T>
  readonly #limits: RetryLimits
  readonly #traffic: TrafficControl
  readonly #retries = new Map<Outcome['kind'], number>()
  #budget: CallBudget
  /** The latest attempt was denied by a server that has only just returned. */
  #isServerStarting = false

  constructor(request: Retryable<T>, limits: RetryLimits) {
    this.#request = request
    this.#limits = limits
    this.#traffic = new TrafficControl(limits)
    this.#budget = limits.budget
  }

  /** Resolves to the final attempt, successful or not. Rejects if the caller aborts. */
  async run(retries: number = Infinity): Promise<T> {
    let succeeded: T | undefined
    try {
      return await pRetry(async () => (succeeded = await this.#attempt()), {
        signal: this.#limits.signal(),
        // The policy limits attempts and sets delays. p-retry's timer cannot follow Retry-After or an injected clock.
        retries,
        minTimeout: 0,
        shouldRetry: ({ error, attemptNumber }) =>
          error instanceof AttemptError && this.#prepareRetry(error.attempt, attemptNumber),
      })
    } catch (error) {
      // p-retry discards a success that races with an abort, but the caller must learn that its write was applied.
      if (succeeded) return succeeded
      if (error instanceof AttemptError) return (error as AttemptError<T>).attempt
      throw error
    }
  }

  /** Sends one attempt. Throws an AttemptError unless it succeeds. */
  async #attempt(): Promise<T> {
    const held = this.#request.hold?.(this.#traffic)
    if (held) await this.#waitUntilReleased(held)
    const attempt = await this.#request.attempt()
    const mayWait = this.#budget.waitForServerMs > 0 && mayBeStartUpDenial(attempt)
    this.#isServerStarting = mayWait && (await this.#traffic.isDeniedByStart())
    if (this.#isServerStarting) {
      // The denial may be real, so the caller must get it instead of a timeout.
      const { waitForServerMs, timeoutMs } = this.#budget
      this.#budget = { ...this.#budget, waitForServerMs: Math.min(waitForServerMs, 0.9 * timeoutMs) }
    }
    this.#traffic.recordAttempt(attempt, attempt.outcome, this.#isServerStarting)
    if (attempt.outcome.kind !== 'ok') throw new AttemptError(attempt)
    return attempt
  }

  async #waitUntilReleased(held: Promise<T | undefined>): Promise<void> {
    const failed = await held
    this.#budget = afterOutage(this.#limits.budget, this.#elapsedMs())
    this.#isServerStarting = false
    if (failed) throw new AttemptError(failed)
  }

  /** Applies the policy and the budget to a failed attempt. Resolves to true once the next attempt is due. */
  async #prepareRetry(failed: T, number: number): Promise<boolean> {
    const request = this.#request
    const elapsedMs = this.#elapsedMs()
    const outcome = outcomeForDelay(failed, this.#rivalDelayMs())
    if (outcome.kind === 'throttled') this.#budget = withRoomFor(outcome.hintMs ?? 0, this.#budget, elapsedMs)
    const timing = { budget: this.#budget, elapsedMs, random: this.#limits.random() }
    const count = (this.#retries.get(failed.outcome.kind) ?? 0) + 1
    const state = request.policyState(failed, count)
    const proposed = this.#isServerStarting
      ? nextDelay({ kind: 'unavailable' }, { ...state, refusal: 'starting' }, timing)
      : nextDelay(outcome, state, timing)
    const override = request.override?.(failed, proposed, timing)
    const step = override ?? this.#traffic.charge(proposed)
    request.onFailure?.(failed, step, override !== undefined)
    if (step.action === 'wait') this.#retries.set(failed.outcome.kind, count)
    if (step.action === 'wait' && step.pacing === 'outage') this.#traffic.recordOutage(failed.status)
    if ('ms' in step && (await this.#pause(failed, step, number === 1))) return true

    if (request.rival) await request.rival.ended
    if (request.rival?.won.aborted) return true
    if (step.action !== 'surface') request.onGiveUp?.(step.action === 'give-up' ? step.reason : 'deadline')
    return false
  }

  /** Resolves to false if the call's time ends first. A rival's result ends the pause early. */
  async #pause(failed: T, { ms, pacing, isOwed }: Pause, isFirstRetry: boolean): Promise<boolean> {
    const skipped = this.#request.rival?.won ?? this.#request.onDelay?.(failed)
    const linked = skipped && anySignal([this.#limits.signal(), skipped])
    const signal = linked?.signal ?? this.#limits.signal()
    try {
      if (ms > 0) await delay(this.#limits.clock, ms, signal)
      // The rival may have received a Retry-After meanwhile.
      const moreMs = ms > 0 ? this.#rivalDelayMs() : 0
      if (moreMs > 0 && this.#elapsedMs() + moreMs > this.#budget.maxWaitMs) return false
      if (moreMs > 0) await delay(this.#limits.clock, moreMs, signal)
      if (pacing === 'outage')
        return (await this.#waitForServer(failed.status, signal)) || (!!isOwed && this.#traffic.trySpend())
      return pacing !== 'resource' || (await this.#waitForResource(isFirstRetry, signal))
    } catch (error) {
      if (skipped?.aborted) return true
      throw error
    } finally {
      linked?.release()
    }
  }

  /** A call does not fail without any retry. If its turn does not come, it sends one at the last moment. */
  async #waitForResource(isFirstRetry: boolean, signal: AbortSignal | undefined): Promise<boolean> {
    const { maxWaitMs, timeoutMs } = this.#budget
    const endMs = isFirstRetry ? Math.min(maxWaitMs, timeoutMs - SLOW_MS) : maxWaitMs
    return (await this.#traffic.waitForTurn('resource', endMs - this.#elapsedMs(), signal)) || isFirstRetry
  }

  async #waitForServer(status: number, signal: AbortSignal | undefined): Promise<boolean> {
    const leftMs = this.#budget.waitForServerMs - this.#elapsedMs()
    const isAdmitted = await this.#traffic.waitForTurn('outage', leftMs, signal, status)
    this.#budget = afterOutage(this.#limits.budget, this.#elapsedMs())
    return isAdmitted
  }

  #rivalDelayMs(): number {
    return (this.#request.rival?.retryAt ?? -Infinity) - monotonicNow(this.#limits.clock)
  }

  #elapsedMs(): number {
    return monotonicNow(this.#limits.clock) - this.#limits.startedAt
  }
}

/** @param pendingMs the rest of an earlier attempt's Retry-After */
function outcomeForDelay({ status, outcome }: AttemptResult, pendingMs: number): Outcome {
  // A 429 asks the client to slow down, even if it also says that the cache is behind.
  const kind = status === 429 && outcome.kind === 'behind' ? 'throttled' : outcome.kind
  return { kind, hintMs: pendingMs > (outcome.hintMs ?? 0) ? pendingMs : outcome.hintMs }
}

// `retry/` decides whether and when a failed request is sent again. Start with `RetryLoop`, in this file, which runs
// the attempts of one request. These steps follow an attempt:
//
// 1. `classify.ts` reduces the response to an `Outcome`, such as `throttled`. The loop ends if that is `ok`.
// 2. `nextDelay` in `policy.ts` chooses to wait or to stop, within the time of `call-budget.ts`. It is a pure function.
// 3. `budget.ts` limits the retries for each cluster. A retry that the server asked for with Retry-After is free.
// 4. If a throttling or unavailable server sent Retry-After, `probe-queue.ts` paces the retries after that delay.
// 5. With `waitForServerMs`, the queue of `outage.ts` replaces both while the server is unavailable.
//
// A write is sent again only if `refusals.ts` or `unsent.ts` proves that it had no effect, or if it is `idempotent`.
// `with-backoff.ts` is a separate, simpler loop that repeats a whole operation, such as writing an Event.
import pRetry from 'p-retry'
import { type Clock, delay, monotonicNow } from '../lib/clock.ts'
import { eitherSignal } from '../lib/signal.ts'
import type { RetryBudget } from './budget.ts'
import { type CallBudget, afterOutage, withRoomFor } from './call-budget.ts'
import type { Outcome } from './classify.ts'
import { type Outage, START_UP_MS, outageOf } from './outage.ts'
import { type GiveUpReason, type Pacing, type RequestState, type Step, type Timing, nextDelay } from './policy.ts'
import type { ProbeQueue, Turn } from './probe-queue.ts'
import { mayBeStartUpDenial } from './refusals.ts'
import { SLOW_MS } from './time-left.ts'

export interface AttemptResult {
  /** The HTTP status; 0 if there was no response. */
  readonly status: number
  readonly outcome: Outcome
  readonly body?: unknown
}

/** `unpin` sends a different request instead of a retry, so it needs neither the retry budget nor the queue. */
export type NextStep = Step | { readonly action: 'unpin'; readonly ms: number }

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
  /** Sends one attempt. A rejection ends the loop. */
  attempt(): Promise<T>
  policyState(failed: T, number: number): RequestState
  /** May return a step that replaces the policy's. */
  override?(failed: T, step: Step, timing: Timing): NextStep | undefined
  /** Called after each failed attempt, before the delay. */
  onFailure?(failed: T, step: NextStep, isOverridden: boolean): void
  onGiveUp?(reason: GiveUpReason): void
}

export interface RetryLimits {
  readonly clock: Clock
  readonly random: () => number
  readonly retryBudget: RetryBudget
  readonly warn?: (message: string) => void
  /** Selects the budget's bucket. */
  readonly cluster: string
  /** Selects the queue for retries that the server asked for. */
  readonly resource: string
  /** Requests with different lanes take turns in a queue. */
  readonly lane?: string
  /** Asks the server whether it is still starting. */
  readonly isStarting?: (() => Promise<boolean>) | undefined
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
  /** How a queue has admitted the attempt in flight. */
  #admission: { readonly queue: ProbeQueue; readonly turn: Turn } | undefined
  readonly #outage: Outage
  #budget: CallBudget
  /** The latest attempt was denied by a server that has only just returned. */
  #isServerStarting = false
  /** When such a 403 first arrived. */
  #deniedAt: number | undefined

  constructor(request: Retryable<T>, limits: RetryLimits) {
    this.#request = request
    this.#limits = limits
    this.#outage = outageOf(limits.retryBudget, limits.cluster)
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
    const attempt = await this.#request.attempt()
    const { status, outcome } = attempt
    if (status > 0 || outcome.kind === 'unavailable')
      this.#outage.recordContact(status > 0, monotonicNow(this.#limits.clock))
    const mayWait = this.#budget.waitForServerMs > 0 && mayBeStartUpDenial(attempt)
    this.#isServerStarting = mayWait && (await this.#isDeniedByStart())
    this.#recordResponse(attempt)
    if (outcome.kind !== 'ok') throw new AttemptError(attempt)
    return attempt
  }

  async #isDeniedByStart(): Promise<boolean> {
    const { clock, isStarting } = this.#limits
    const now = monotonicNow(clock)
    this.#deniedAt ??= now
    return now - this.#deniedAt < START_UP_MS && this.#outage.isStarting(now, isStarting)
  }

  #recordResponse({ status }: T): void {
    const { retryBudget, cluster, resource } = this.#limits
    const admission = this.#admission
    const outage = this.#outage
    this.#admission = undefined
    // A 404 or 409 also shows that the server is processing requests. A 429 shows only that its outage is over.
    const isAvailable = status > 0 && status < 500 && !this.#isServerStarting
    const isProcessed = isAvailable && status !== 429
    if (isAvailable) outage.recordSuccess(resource)
    if (isProcessed) retryBudget.refill(cluster)
    if (!admission) return
    const { queue, turn } = admission
    if (queue === outage.queue ? isAvailable : isProcessed) queue.recordSuccess(turn)
    else queue.recordFailure(turn)
  }

  /** Applies the policy and the budget to a failed attempt. Resolves to true once the next attempt is due. */
  async #prepareRetry(failed: T, number: number): Promise<boolean> {
    const request = this.#request
    const elapsedMs = this.#elapsedMs()
    const outcome = outcomeForDelay(failed, (request.rival?.retryAt ?? -Infinity) - monotonicNow(this.#limits.clock))
    if (outcome.kind === 'throttled') this.#budget = withRoomFor(outcome.hintMs ?? 0, this.#budget, elapsedMs)
    const timing = { budget: this.#budget, elapsedMs, random: this.#limits.random() }
    const state = request.policyState(failed, number)
    const proposed = this.#isServerStarting
      ? nextDelay({ kind: 'unavailable' }, { ...state, refusal: 'not-serving' }, timing)
      : nextDelay(outcome, state, timing)
    const override = request.override?.(failed, proposed, timing)
    const step = override ?? this.#charge(proposed)
    request.onFailure?.(failed, step, override !== undefined)
    if ('ms' in step && (await this.#pause(step, failed, number))) return true

    if (request.rival) await request.rival.ended
    if (request.rival?.won.aborted) return true
    if (step.action !== 'surface') request.onGiveUp?.(step.action === 'give-up' ? step.reason : 'deadline')
    return false
  }

  #charge(step: Step): Step {
    const { retryBudget, cluster } = this.#limits
    const isAllowed = step.action !== 'wait' || step.pacing !== 'retry-budget' || retryBudget.trySpend(cluster)
    return isAllowed ? step : { action: 'give-up', reason: 'retry-budget' }
  }

  /** Resolves to false if the call's time ends in a queue. A rival's result ends the pause early. */
  async #pause(
    { ms, pacing }: { ms: number; pacing?: Pacing | undefined },
    failed: T,
    number: number,
  ): Promise<boolean> {
    try {
      if (pacing === 'outage') this.#recordOutage(failed)
      if (ms > 0) await delay(this.#limits.clock, ms, this.#pauseSignal())
      if (pacing === 'outage') return await this.#waitForServer()
      return pacing !== 'resource' || (await this.#waitForResource(number === 1))
    } catch (error) {
      if (this.#request.rival?.won.aborted) return true
      throw error
    }
  }

  /** A call does not fail without any retry. If its turn does not come, it sends one at the last moment. */
  async #waitForResource(isFirstRetry: boolean): Promise<boolean> {
    const { retryBudget, cluster, resource, clock } = this.#limits
    const queue = retryBudget.queueFor(cluster, resource, clock)
    const { maxWaitMs, timeoutMs } = this.#budget
    if (!isFirstRetry) return this.#waitForTurn(queue, maxWaitMs - this.#elapsedMs())
    await this.#waitForTurn(queue, Math.min(maxWaitMs, timeoutMs - SLOW_MS) - this.#elapsedMs())
    return true
  }

  async #waitForServer(): Promise<boolean> {
    const isAdmitted = await this.#waitForTurn(
      this.#outage.queueOn(this.#limits.clock),
      this.#budget.waitForServerMs - this.#elapsedMs(),
    )
    this.#budget = afterOutage(this.#limits.budget, this.#elapsedMs())
    return isAdmitted
  }

  async #waitForTurn(queue: ProbeQueue, timeoutMs: number): Promise<boolean> {
    const turn = await queue.waitForTurn(timeoutMs, this.#pauseSignal(), this.#limits.lane)
    if (turn) this.#admission = { queue, turn }
    return turn !== false
  }

  #recordOutage({ status }: T): void {
    const { cluster, resource, clock, warn } = this.#limits
    if (!this.#outage.recordFailure(status ? resource : undefined, monotonicNow(clock))) return
    const problem = status ? `returns ${status} for ${resource}` : 'is unreachable'
    warn?.(`FreshRead: the API server ${cluster} ${problem}; calls keep trying for their "waitForServerMs"`)
  }

  #pauseSignal(): AbortSignal | undefined {
    const won = this.#request.rival?.won
    return won ? eitherSignal(this.#limits.signal(), won) : this.#limits.signal()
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

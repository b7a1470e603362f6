// `retry/` decides whether and when a failed request is sent again. Start with `RetryLoop`, in this file, which runs
// the attempts of one request. These steps follow an attempt:
//
// 1. `classify.ts` reduces the response to an `Outcome`, such as `throttled`. The loop ends if that is `ok`.
// 2. `decide` in `policy.ts` chooses to wait, to retry without the pin, or to stop. It is a pure function.
// 3. `budget.ts` limits the retries for each cluster. A retry that the server asked for with Retry-After is free.
// 4. If a throttling or unavailable server sent Retry-After, `probe-queue.ts` paces the retries after that delay.
//
// `retry-get.ts` uses the same loop for a GET that has no resource version, such as discovery. `with-backoff.ts` is a
// separate, simpler loop that repeats a whole operation, such as writing an Event.
import pRetry from 'p-retry'
import { type Clock, delay, monotonicNow } from '../lib/clock.ts'
import { deadlineOf } from '../lib/deadline.ts'
import type { RetryBudget } from './budget.ts'
import type { Outcome } from './classify.ts'
import { type Decision, type PolicyState, decide } from './policy.ts'
import type { ProbeQueue } from './probe-queue.ts'

/** kube-apiserver asks for at most 32 seconds. A much longer delay is a gateway's quota, which the caller should see. */
const MAX_EXTRA_DELAY_MS = 60_000

/** Why retrying stopped: `maxWaitMs` ran out, the retry budget is empty, or the policy allows no further attempt. */
export type GiveUpReason = 'deadline' | 'retry-budget' | 'policy'

export interface AttemptResult {
  /** The HTTP status; 0 if there was no response. */
  readonly status: number
  readonly outcome: Outcome
}

/** A request's part of the policy's input. */
export type RequestState = Omit<PolicyState, 'remainingMs' | 'random'>

/** A request that can be attempted repeatedly. */
export interface Retryable<T extends AttemptResult> {
  /** Sends one attempt. They are numbered from 1. A rejection ends the loop. */
  attempt(number: number): Promise<T>
  policyState(failed: T, number: number): RequestState
  /** Called after each failed attempt, before the delay. */
  onFailure?(failed: T, number: number, decision: Decision): void
  onGiveUp?(failed: T, reason: GiveUpReason): void
}

export interface RetryLimits {
  readonly clock: Clock
  readonly random: () => number
  readonly retryBudget: RetryBudget
  /** Selects the budget's bucket. */
  readonly cluster: string
  /** Selects the queue for retries that the server asked for. */
  readonly resource: string
  /** The monotonic time by which all waits must end. */
  readonly deadline: number
  /** The application has not chosen `deadline`, so a long Retry-After may move it. */
  readonly isDefaultDeadline?: boolean | undefined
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
  /** The queue that admitted the latest retry. */
  #queue: ProbeQueue | undefined
  #deadline: number
  #longestDelayMs = 0

  constructor(request: Retryable<T>, limits: RetryLimits) {
    this.#request = request
    this.#limits = limits
    this.#deadline = limits.deadline
  }

  /** Resolves to the final attempt, successful or not. Rejects if the caller aborts. */
  async run(retries: number = Infinity): Promise<T> {
    let succeeded: T | undefined
    try {
      return await pRetry(async (number) => (succeeded = await this.#attempt(number)), {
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
  async #attempt(number: number): Promise<T> {
    const attempt = await this.#request.attempt(number)
    if (isServerHealthy(attempt.status)) {
      this.#limits.retryBudget.refill(this.#limits.cluster)
      this.#queue?.recordSuccess()
    }
    if (attempt.outcome.kind !== 'ok') throw new AttemptError(attempt)
    return attempt
  }

  /** Applies the policy and the budget to a failed attempt. Resolves to true once the next attempt is due. */
  async #prepareRetry(failed: T, number: number): Promise<boolean> {
    const { clock, random, signal } = this.#limits
    const { outcome } = failed
    if (outcome.kind === 'throttled') this.#makeRoomFor(outcome)
    const state = { ...this.#request.policyState(failed, number), remainingMs: this.#remainingMs(), random: random() }
    const decision = decide(state, outcome)
    const isOverBudget = decision.action === 'wait' && !this.#chargeBudget(outcome)
    this.#request.onFailure?.(failed, number, isOverBudget ? { action: 'give-up', ms: 0 } : decision)
    if (isOverBudget) return this.#giveUp(failed, 'retry-budget')
    if (decision.action === 'surface') return false
    if (decision.action === 'give-up') return this.#giveUp(failed, ranOutOfTime(state, outcome) ? 'deadline' : 'policy')

    if (decision.ms > 0) await delay(clock, decision.ms, signal())
    return !isBackpressure(outcome) || this.#waitForTurn(failed)
  }

  /** Moves a default deadline, so that each longer delay of an overloaded server gets one retry. */
  #makeRoomFor({ hintMs = 0 }: Outcome): void {
    const { clock, deadline, isDefaultDeadline, signal } = this.#limits
    const now = monotonicNow(clock)
    const isLonger = hintMs > this.#longestDelayMs
    if (!isDefaultDeadline || !isLonger || hintMs > MAX_EXTRA_DELAY_MS || now >= deadline) return
    this.#longestDelayMs = hintMs
    const callerMs = deadlineOf(signal())?.remainingMs() ?? Infinity
    // The jitter and the queue need time too, but must leave the caller some for the attempt.
    const spareMs = Math.min(hintMs * 0.75, (callerMs - hintMs) / 2)
    if (spareMs > 0) this.#deadline = Math.max(this.#deadline, now + hintMs + spareMs)
  }

  /** Returns whether the budget allows a retry. One that the server asked for is free. */
  #chargeBudget({ hintMs }: Outcome): boolean {
    return hintMs !== undefined || this.#limits.retryBudget.trySpend(this.#limits.cluster)
  }

  async #waitForTurn(failed: T): Promise<boolean> {
    const { retryBudget, cluster, resource, clock, signal } = this.#limits
    this.#queue = retryBudget.queueFor(cluster, resource, clock)
    const isAdmitted = await this.#queue.waitForTurn(this.#remainingMs(), signal())
    return isAdmitted || this.#giveUp(failed, 'deadline')
  }

  #giveUp(failed: T, reason: GiveUpReason): false {
    this.#request.onGiveUp?.(failed, reason)
    return false
  }

  #remainingMs(): number {
    return this.#deadline - monotonicNow(this.#limits.clock)
  }
}

/** A 404 or 409 also shows that the server is processing requests. */
function isServerHealthy(status: number): boolean {
  return status > 0 && status < 500 && status !== 429
}

function isBackpressure({ kind, hintMs }: Outcome): boolean {
  return (kind === 'throttled' || kind === 'unavailable') && hintMs !== undefined
}

/** Whether the policy would have continued with more time. */
function ranOutOfTime(state: PolicyState, outcome: Outcome): boolean {
  return decide({ ...state, remainingMs: Infinity }, outcome).action !== 'give-up'
}

import pRetry from 'p-retry'
import { delay, monotonicNow } from '../lib/clock.ts'
import { type Instant, instantNow } from '../lib/instant.ts'
import { standardSignal } from '../lib/signal.ts'
import { type RequestInfo, isObjectRead, isRead } from '../protocol/request-path.ts'
import { isComparable } from '../protocol/resource-version.ts'
import { type Outcome, isVersionTooLarge } from '../retry/classify.ts'
import { type PolicyState, decide } from '../retry/policy.ts'
import type { ProbeQueue } from '../retry/probe-queue.ts'
import { type Attempt, sendAttempt } from './attempt.ts'
import type { Answered, Exchange, Try } from './exchange.ts'
import type { Settings } from './options.ts'
import { ReadPinning } from './read-pinning.ts'
import type { Plan, PlanInput } from './read-planner.ts'
import { type Address, addressOf } from './scope-tree.ts'
import type { Counters, GiveUpReason, SessionEmitter } from './session-events.ts'
import type { VersionTracker } from './version-tracker.ts'
import type { WarningReporter } from './warnings.ts'

/** The parts of a session that its calls share. */
export interface CallContext {
  readonly tracker: VersionTracker
  readonly events: SessionEmitter
  readonly counters: Counters
  readonly warnings: WarningReporter
}

/** The final attempt of a call. */
export interface CallResult<A> extends Attempt<A> {
  /** The history for `triesOf`, if the call failed after a retry or gave up. */
  readonly tries?: readonly Try[]
}

/** Carries an unsuccessful attempt through p-retry. */
class AttemptError<A> extends Error {
  readonly attempt: Attempt<A>

  constructor(attempt: Attempt<A>) {
    super(`Attempt failed: ${attempt.outcome.kind}`)
    this.attempt = attempt
  }
}

/** One caller's request, from its first attempt to its last. */
export class Call<A extends Answered> implements PlanInput {
  readonly session: object
  readonly exchange: Exchange<A>
  readonly signal: AbortSignal | undefined
  readonly url: string
  readonly request: RequestInfo
  readonly settings: Settings
  readonly pinning: ReadPinning
  /** The failed attempts so far. */
  tries: Try[] = []
  calledAt: Instant
  /** The plan of the attempt in flight; `undefined` while the call waits to be sent. */
  inFlight: Plan | undefined
  giveUpReason: GiveUpReason | undefined
  readonly #context: CallContext
  readonly #address: Address
  readonly #deadline: number
  /** The queue that admitted the latest retry. */
  #queue: ProbeQueue | undefined

  constructor(context: CallContext, exchange: Exchange<A>, request: RequestInfo, settings: Settings) {
    this.session = context.events
    this.exchange = exchange
    this.signal = standardSignal(exchange.signal)
    this.url = exchange.url
    this.request = request
    this.settings = settings
    this.calledAt = instantNow(settings.clock)
    this.#context = context
    this.#address = addressOf(request)
    this.#deadline = this.calledAt.monotonic + settings.maxWaitMs
    this.pinning = new ReadPinning(this, this.#address, context.tracker)
  }

  /** Whether identical concurrent calls may use one request. */
  get isShareable(): boolean {
    const { exchange, request, settings } = this
    return (settings.share ?? !exchange.customTransport) && isObjectRead(request) && Boolean(exchange.identity)
  }

  /** How an attempt would be sent now. */
  plan(): Plan {
    return this.pinning.plan()
  }

  /** Resolves to the final attempt, successful or not. Rejects if the caller aborts while none is in flight. */
  async run(): Promise<CallResult<A>> {
    // Lets identical reads that start in the same turn join this one before it is sent.
    if (!this.exchange.sendImmediately || this.isShareable) await undefined
    let succeeded: Attempt<A> | undefined
    try {
      return await pRetry(async (number) => (succeeded = await this.#attempt(number)), {
        signal: this.signal,
        // The policy limits attempts and sets delays. p-retry's timer cannot follow Retry-After or an injected clock.
        retries: Infinity,
        minTimeout: 0,
        shouldRetry: ({ error, attemptNumber }) =>
          error instanceof AttemptError && !this.settings.isNested && this.#prepareRetry(error.attempt, attemptNumber),
      })
    } catch (error) {
      // p-retry discards a success that races with an abort, but an applied write must still be recorded.
      if (succeeded) return succeeded
      if (!(error instanceof AttemptError)) throw error
      const { attempt } = error as AttemptError<A>
      return this.giveUpReason || this.tries.length > 1 ? { ...attempt, tries: this.tries } : attempt
    }
  }

  /** Sends one attempt. Throws an AttemptError unless it succeeds. */
  async #attempt(number: number): Promise<Attempt<A>> {
    const { request, pinning } = this
    let plan = this.plan()
    if (number === 1 && pinning.bypassIfLagging(plan)) {
      this.#context.events.emit('unpin', { request, attempt: number, reason: 'behind', delayMs: 0 })
      plan = this.plan()
    }
    const attempt = await this.#send(plan, number)
    if (isServerHealthy(attempt.status)) {
      this.settings.retryBudget.refill(this.#address.cluster)
      this.#queue?.recordSuccess()
    }
    if (attempt.outcome.kind !== 'ok') {
      throw new AttemptError({ ...attempt, outcome: pinning.recordFailure(attempt, number === 1) })
    }
    pinning.recordSuccess(plan)
    return attempt
  }

  async #send(plan: Plan, number: number): Promise<Attempt<A>> {
    const { exchange, request } = this
    const { tracker, events, counters, warnings } = this.#context
    const { clock } = this.settings
    const isConsistent = !isRead(request) || (isObjectRead(request) && plan.resourceVersion === undefined)
    const baseline = tracker.baseline(this.#address, instantNow(clock), isConsistent)
    const event = { request, attempt: number, method: exchange.method.toUpperCase(), url: plan.url, pin: plan.pin }
    this.inFlight = plan
    counters.sent++
    if (isComparable(plan.pin)) counters.pinned++
    events.emit(number === 1 ? 'try' : 'retry', event)

    const received = await sendAttempt(this, plan)
    const { status, outcome, error, reply } = received
    const durationMs = monotonicNow(clock) - baseline.sentAt.monotonic
    events.emit('response', { status, outcome, error, durationMs, ...event })
    if (reply) warnings.report(request, reply.response.headers)
    return { plan, baseline, ...received }
  }

  /** Applies the policy and the budget to a failed attempt. Resolves to true once the next attempt is due. */
  async #prepareRetry(attempt: Attempt<A>, number: number): Promise<boolean> {
    const { request } = this
    const { events, counters } = this.#context
    const { outcome, status, plan } = attempt
    const { kind } = outcome
    this.#emitFailure(attempt, number)

    const state = this.#policyState(attempt)
    const { action, ms } = decide(state, outcome)
    const isOverBudget = action === 'wait' && !this.#chargeBudget(outcome)
    const waitedMs = isOverBudget ? 0 : ms
    this.tries.push({ resourceVersion: plan.resourceVersion ?? '', status, outcome: kind, waitedMs })
    if (action === 'surface') return false
    if (action === 'give-up') return this.#giveUp(outcome, ranOutOfTime(state, outcome) ? 'deadline' : 'policy')
    if (isOverBudget) return this.#giveUp(outcome, 'retry-budget')

    if (action === 'unpin') this.pinning.fallBack(attempt)
    this.inFlight = undefined
    counters.waitedMs += ms
    events.emit(action, { request, attempt: number, reason: kind, delayMs: ms })
    if (ms > 0) await delay(this.settings.clock, ms, this.signal)
    return !isBackpressure(outcome) || this.#waitForTurn(outcome)
  }

  #emitFailure({ outcome, body }: Attempt<A>, attempt: number): void {
    const { request } = this
    const { events } = this.#context
    if (outcome.kind === 'gone') events.emit('gone', { request, attempt, outcome })
    if (outcome.kind !== 'throttled') return
    const details = { ...outcome, behind: isVersionTooLarge(body), disruptionBudget: false }
    events.emit('throttled', { request, attempt, outcome: details })
  }

  #policyState({ plan, outcome }: Attempt<A>): PolicyState {
    return {
      verb: this.request.verb,
      replayable: this.exchange.replayable,
      fallback: this.settings.fallback,
      pinned: plan.pin !== undefined,
      last: this.pinning.hasFallenBack,
      earlier: this.tries.filter((earlier) => earlier.outcome === outcome.kind).length,
      remainingMs: this.#remainingMs(),
      random: this.settings.random(),
    }
  }

  /** Returns whether the budget allows a retry. One that the server asked for is free. */
  #chargeBudget({ hintMs }: Outcome): boolean {
    return hintMs !== undefined || this.settings.retryBudget.trySpend(this.#address.cluster)
  }

  async #waitForTurn(outcome: Outcome): Promise<boolean> {
    const { retryBudget, clock } = this.settings
    this.#queue = retryBudget.queueFor(this.#address.cluster, this.#address.resource, clock)
    const isAdmitted = await this.#queue.waitForTurn(this.#remainingMs(), this.signal)
    return isAdmitted || this.#giveUp(outcome, 'deadline')
  }

  #giveUp(outcome: Outcome, reason: GiveUpReason): false {
    const { request, tries } = this
    this.giveUpReason = reason
    this.#context.events.emit('give-up', { request, attempt: tries.length, outcome, tries, reason })
    return false
  }

  #remainingMs(): number {
    return this.#deadline - monotonicNow(this.settings.clock)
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

import { monotonicNow } from '../../lib/clock.ts'
import { type Instant, elapsedMs, instantNow } from '../../lib/instant.ts'
import { standardSignal } from '../../lib/signal.ts'
import { withoutCredentials } from '../../lib/without-credentials.ts'
import { type RequestInfo, isObjectRead, isRead } from '../../protocol/request-path.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import { asStatus, isVersionTooLarge } from '../../retry/classify.ts'
import { type GiveUpReason, type RequestState, RetryLoop, type Retryable } from '../../retry/loop.ts'
import type { Decision } from '../../retry/policy.ts'
import { type Attempt, sendAttempt } from './attempt.ts'
import type { Answered, Exchange, Try } from '../exchange.ts'
import { type Settings, retryLimitsOf } from '../options.ts'
import { type AttemptLimits, HedgedSend } from './hedged-send.ts'
import { NO_LIMITS, ReadPinning } from './read-pinning.ts'
import type { Plan, PlanInput } from './read-planner.ts'
import { type Address, addressOf } from '../tracker/scope-tree.ts'
import type { Counters, SessionEmitter } from '../session-events.ts'
import type { VersionTracker } from '../tracker/version-tracker.ts'
import type { WarningReporter } from '../warnings.ts'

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

/** One caller's request, from its first attempt to its last. */
export class Call<A extends Answered> implements PlanInput, Retryable<Attempt<A>> {
  readonly session: object
  readonly exchange: Exchange<A>
  readonly signal: AbortSignal | undefined
  readonly url: string
  readonly request: RequestInfo
  readonly settings: Settings
  readonly pinning: ReadPinning
  /** The failed attempts so far. */
  readonly tries: Try[]
  /** Set before any other code sees the response. While an attempt is in flight, it has no status. */
  lastAttempt: Attempt<A> | undefined
  calledAt: Instant
  /** The plan of the attempt in flight; `undefined` while the call waits to be sent. */
  inFlight: Plan | undefined
  giveUpReason: GiveUpReason | undefined
  /** The call whose request this one has joined. */
  leader: Call<A> | undefined
  /** Replaces the caller's signal once other callers depend on the request. */
  sharedSignal: AbortSignal | undefined
  readonly #context: CallContext
  readonly #address: Address
  readonly #startedAt: number
  readonly #sender: HedgedSend<A> = new HedgedSend(this)

  constructor(
    context: CallContext,
    exchange: Exchange<A>,
    request: RequestInfo,
    settings: Settings,
    tries: Try[] = [],
  ) {
    this.session = context.events
    this.exchange = exchange
    this.signal = standardSignal(exchange.signal)
    this.url = exchange.url
    this.request = request
    this.settings = settings
    this.tries = tries
    this.calledAt = instantNow(settings.clock)
    this.#context = context
    this.#address = addressOf(request)
    this.#startedAt = this.calledAt.monotonic
    this.pinning = new ReadPinning(this, this.#address, context.tracker)
  }

  /** Whether identical concurrent calls may use one request. */
  get isShareable(): boolean {
    const { exchange, request, settings } = this
    return (settings.share ?? !exchange.customTransport) && isObjectRead(request) && Boolean(exchange.identity)
  }

  /** How long the attempt in flight has been waiting; 0 if there is none. */
  get inFlightMs(): number {
    const sentAt = this.inFlight && this.lastAttempt?.baseline.sentAt
    return sentAt ? elapsedMs(sentAt, instantNow(this.settings.clock)) : 0
  }

  /** How an attempt would be sent now. */
  plan(): Plan {
    return this.pinning.plan()
  }

  /** Resolves to the final attempt, successful or not. Rejects if the caller aborts while none is in flight. */
  async run(): Promise<CallResult<A>> {
    // Lets identical reads that start in the same turn join this one before it is sent.
    if (!this.exchange.sendImmediately || this.isShareable) await undefined
    const { settings } = this
    const { cluster, resource } = this.#address
    const signal = (): AbortSignal | undefined => this.sharedSignal ?? this.signal
    const limits = { ...retryLimitsOf(settings, this.#startedAt), cluster, resource, signal }
    const attempt = await new RetryLoop<Attempt<A>>(this, limits).run(settings.isNested ? 0 : Infinity)
    const hasHistory = attempt.outcome.kind !== 'ok' && (this.giveUpReason || this.tries.length > 1)
    return hasHistory ? { ...attempt, tries: this.tries } : attempt
  }

  async attempt(number: number): Promise<Attempt<A>> {
    const { request, pinning } = this
    let plan = this.plan()
    const limits = pinning.admit(plan, number === 1)
    if (!limits) {
      this.#context.events.emit('unpin', { request, attempt: number, reason: 'behind', delayMs: 0 })
      plan = this.plan()
    }
    const attempt = await this.#send(plan, number, limits ?? NO_LIMITS)
    if (attempt.outcome.kind !== 'ok') return { ...attempt, outcome: pinning.recordFailure(attempt, number === 1) }
    pinning.recordSuccess(attempt)
    return attempt
  }

  policyState({ plan, outcome, status, body }: Attempt<A>): RequestState {
    return {
      verb: this.request.verb,
      replayable: this.exchange.replayable && !isPartialDeletion(this.request, body),
      fallback: this.settings.fallback,
      pinned: plan.pin !== undefined,
      last: this.pinning.hasFallenBack,
      earlier: this.tries.filter((earlier) => earlier.outcome === outcome.kind).length,
      pinTime: this.pinning.time,
      hasHiddenTimeout: this.pinning.hasHiddenTimeout,
      status,
    }
  }

  onFailure(failed: Attempt<A>, number: number, { action, ms }: Decision): void {
    const { events, counters } = this.#context
    const { outcome, status, plan } = failed
    this.#emitFailure(failed, number)
    this.tries.push({ resourceVersion: plan.resourceVersion ?? '', status, outcome: outcome.kind, waitedMs: ms })
    if (action !== 'wait' && action !== 'unpin') return

    if (action === 'unpin') this.pinning.fallBack(failed)
    // An abandoned attempt may still supply the result, so a caller who joins must be content with its pin.
    if (status !== 0 || action !== 'unpin') this.inFlight = undefined
    counters.waitedMs += ms
    events.emit(action, { request: this.request, attempt: number, reason: outcome.kind, delayMs: ms })
  }

  onGiveUp({ outcome }: Attempt<A>, reason: GiveUpReason): void {
    const { request, tries } = this
    this.giveUpReason = reason
    this.#context.events.emit('give-up', { request, attempt: tries.length, outcome, tries, reason })
  }

  async #send(plan: Plan, number: number, limits: AttemptLimits): Promise<Attempt<A>> {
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

    this.lastAttempt = { plan, baseline, status: 0, outcome: { kind: 'failed' } }
    const send = (): Promise<A | undefined> => this.#sender.send({ plan, baseline }, limits)
    const received = await sendAttempt(this, plan, () => this.pinning.measure(plan, send))
    const attempt = (this.lastAttempt = { plan, baseline, ...this.#sender.lateAttempt, ...received })
    const { status, outcome, error, reply } = attempt
    const durationMs = monotonicNow(clock) - baseline.sentAt.monotonic
    events.emit('response', { status, outcome, error: withoutCredentials(error, false), durationMs, ...event })
    if (reply) warnings.report(request, reply.response.headers, exchange.body)
    return attempt
  }

  #emitFailure({ outcome, body }: Attempt<A>, attempt: number): void {
    const { request } = this
    const { events } = this.#context
    if (outcome.kind === 'gone') events.emit('gone', { request, attempt, outcome })
    if (outcome.kind !== 'throttled') return
    const details = { ...outcome, behind: isVersionTooLarge(body), disruptionBudget: false }
    events.emit('throttled', { request, attempt, outcome: details })
  }
}

/** A denial can stop a collection delete midway. With a limit, a retry would then delete further objects. */
function isPartialDeletion({ verb, query }: RequestInfo, body: unknown): boolean {
  const hasLimit = verb === 'deletecollection' && Number(query.get('limit')) > 0 && !query.get('continue')
  return hasLimit && /denied (the )?request/.test(asStatus(body)?.message ?? '')
}

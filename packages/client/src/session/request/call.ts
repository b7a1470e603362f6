import { monotonicNow } from '../../lib/clock.ts'
import { type Instant, elapsedMs, instantNow } from '../../lib/instant.ts'
import { standardSignal } from '../../lib/signal.ts'
import type { WarningSession } from '../../lib/warnings.ts'
import { withoutCredentials } from '../../lib/without-credentials.ts'
import { type RequestInfo, isObjectRead, isPassedOn, isRead } from '../../protocol/request-path.ts'
import { type CallBudget, budgetOf, limitsOf } from '../../retry/call-budget.ts'
import { isTransient, isWidelyTransient } from '../../retry/classify.ts'
import { type NextStep, RetryLoop, type Retryable } from '../../retry/loop.ts'
import type { GiveUpReason, RequestState, Step, Timing } from '../../retry/policy.ts'
import { type Repeat, watchForRepeats } from '../../retry/repeats.ts'
import type { TrafficControl } from '../../retry/traffic-control.ts'
import {
  type Attempt,
  type OuterRetries,
  type Probing,
  type ReadinessCheck,
  type Received,
  type ResponseErrors,
  type SentAs,
  receive,
} from './attempt.ts'
import { AvailabilityObserver, isInterruption } from './availability-observer.ts'
import { CallLog } from './call-log.ts'
import { ConsistentRetry } from './consistent-retry.ts'
import { retriedRequestOf } from './retried-request.ts'
import { type Answered, type Exchange, type Try, triesAtAbort } from '../exchange.ts'
import { type Settings, isStep } from '../options.ts'
import { AbandonedAttempt, type InFlight, endsWithin, startAttempt } from './hedged-send.ts'
import { storesNothing } from './dry-run.ts'
import { HeldWrite } from './held-write.ts'
import type { AttemptLimits } from '../pin/next-pin.ts'
import { ReadPinning } from '../pin/read-pinning.ts'
import type { Plan, PlanInput } from '../pin/read-planner.ts'
import { type Address, addressOf } from '../tracker/scope-tree.ts'
import type { AttemptEvent, Counters, SessionEmitter } from '../session-events.ts'
import type { VersionTracker } from '../tracker/version-tracker.ts'
import type { WarningReporter } from '../warnings.ts'
import { hadNoEffect, hidesEffect, refusalOf } from './write-effect.ts'

/** The parts of a session that its calls share. */
export interface CallContext {
  readonly tracker: VersionTracker
  readonly events: SessionEmitter & WarningSession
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
  readonly session: WarningSession
  readonly exchange: Exchange<A> & OuterRetries & Probing<A> & ReadinessCheck & ResponseErrors<A>
  readonly signal: AbortSignal | undefined
  readonly url: string
  readonly request: RequestInfo
  readonly settings: Settings
  readonly pinning: ReadPinning
  readonly consistentRetry: ConsistentRetry<A>
  readonly log: CallLog
  readonly startedAt: number
  readonly budget: CallBudget
  /** Set before any other code sees the response. While an attempt is in flight, it has no status. */
  lastAttempt: Attempt<A> | undefined
  /** The latest finished attempt of a write that may have taken effect. */
  doubtfulAttempt: Attempt<A> | undefined
  calledAt: Instant
  /** The attempt in flight; `undefined` while the call waits to be sent. */
  inFlight: SentAs | undefined
  rival: AbandonedAttempt<A> | undefined
  /** The call whose request this one has joined. */
  leader: Call<A> | undefined
  /** Replaces the caller's signal once other callers depend on the request. */
  sharedSignal: AbortSignal | undefined
  readonly #context: CallContext
  readonly #address: Address
  readonly #availability: AvailabilityObserver | undefined
  #lastFailure: Received<A> | undefined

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
    const isHarmless = settings.resilient && !isRead(request) && storesNothing(this)
    this.settings = isHarmless ? { ...settings, idempotent: settings.idempotent ?? true } : settings
    const retried = retriedRequestOf(settings)
    const earlier = retried?.resume<A>(this)
    this.log = earlier?.log ?? new CallLog(context, request, retried?.tries ?? tries)
    this.request = this.log.request
    this.consistentRetry = new ConsistentRetry(this, context.tracker, earlier?.named)
    this.calledAt = instantNow(settings.clock)
    this.#context = context
    this.#address = addressOf(request)
    this.startedAt = this.calledAt.monotonic
    this.budget = budgetOf(settings, this.signal)
    this.pinning = new ReadPinning(this, this.#address, context.tracker)
    this.#availability = settings.resilient && !settings.isNested ? new AvailabilityObserver(this) : undefined
  }

  /** Whether identical concurrent calls may use one request. */
  get isShareable(): boolean {
    const { exchange, request, settings } = this
    return (settings.share ?? !exchange.customTransport) && isObjectRead(request) && Boolean(exchange.identity)
  }

  /** How long the attempt in flight has been waiting; 0 if there is none. */
  get inFlightMs(): number {
    const sentAt = this.inFlight?.baseline.sentAt
    return sentAt ? elapsedMs(sentAt, instantNow(this.settings.clock)) : 0
  }

  /** The history if the call ended now; `undefined` before its first failure. An attempt in flight has no status. */
  get triesSoFar(): readonly Try[] | undefined {
    const { inFlight, log } = this
    return triesAtAbort(log.tries, log.hasOpenAttempt, inFlight?.plan.resourceVersion)
  }

  /** The error of the latest failed attempt. */
  get lastError(): unknown {
    // A write that is held back may have had no turn to probe.
    if (!this.#lastFailure) return this.lastAttempt ? undefined : this.#availability?.scopeInDoubt?.lastError
    const { reply, status, error } = this.#lastFailure
    if (!reply) return withoutCredentials(error, false)
    return this.exchange.errorOf?.(reply) ?? new Error(`The server responded with ${status}`)
  }

  /** Whether any attempt of a write may have taken effect, including one in flight. */
  get isInDoubt(): boolean {
    const { doubtfulAttempt, lastAttempt } = this
    const mayHaveRun = !!doubtfulAttempt || (!!lastAttempt && !hadNoEffect(this.request, lastAttempt))
    return mayHaveRun && !storesNothing(this)
  }

  /** How an attempt would be sent now. */
  plan(): Plan {
    return this.pinning.plan()
  }

  /** Resolves to the final attempt, successful or not. Rejects if the caller aborts while none is in flight. */
  async run(): Promise<CallResult<A>> {
    // Lets identical reads that start in the same turn join this one before it is sent.
    if (!this.exchange.sendImmediately || this.isShareable) await undefined
    const { startedAt, budget, log } = this
    const { clock, random, retryBudget, warn, isNested } = this.settings
    const { cluster, resource } = this.#address
    const signal = (): AbortSignal | undefined => this.sharedSignal ?? this.signal
    const { isStarting } = this.exchange
    // A proxied application or a node can stay unavailable while the rest of its resource is served.
    const lane = isPassedOn(this.request) ? `${resource}/${this.request.name}` : resource
    const limits = { isStarting, lane, clock, random, retryBudget, warn, startedAt, budget, cluster, resource, signal }
    try {
      const last = await new RetryLoop<Attempt<A>>(this, limits).run(isNested ? 0 : Infinity)
      const attempt = this.consistentRetry.forCaller(last)
      const hasHistory = attempt.outcome.kind !== 'ok' && (log.giveUpReason || log.wasRetried)
      return hasHistory ? { ...attempt, tries: log.tries } : attempt
    } finally {
      this.rival?.cancel()
    }
  }

  hold(traffic: TrafficControl): Promise<Attempt<A> | undefined> | undefined {
    const held = this.#availability && HeldWrite.of(this, this.#availability)
    if (!held) return undefined
    this.log.held()
    const onProbe = (result: Received<A>): void => {
      traffic.recordAttempt(result, result.outcome, false)
      if (!isInterruption(result)) return
      this.#lastFailure = result
      traffic.recordOutage(result.status)
    }
    return held.wait(onProbe).then((failed) => failed && { ...this.#sentNow(this.plan()), ...failed, isProbe: true })
  }

  async attempt(): Promise<Attempt<A>> {
    const attempt = await (isRead(this.request) ? this.#attemptRead() : this.#attemptWrite())
    if (attempt.reply) this.#context.warnings.report(this.request, attempt.reply.response.headers, this.exchange.body)
    return attempt
  }

  policyState(failed: Attempt<A>, count: number): RequestState {
    const { request, exchange, settings } = this
    let earlier = count - 1 + (isTransient(failed.outcome) ? (exchange.earlierRetries ?? 0) : 0)
    // The misses of a dropped pin do not count against the consistent read.
    if (failed.outcome.kind === 'behind' && this.pinning.dropReason)
      earlier = this.log.tries.filter((each) => each.outcome === 'behind' && each.resourceVersion === '').length
    return {
      verb: request.verb,
      replayable: exchange.replayable && (!!settings.idempotent || !hidesEffect(request, failed)),
      earlier,
      idempotent: settings.idempotent,
      refusal: isRead(request) ? undefined : refusalOf(this, failed),
      isWide: settings.resilient && isWidelyTransient(failed.status),
    }
  }

  override(failed: Attempt<A>, step: Step, timing: Timing): NextStep | undefined {
    if (failed.plan.isNamed && failed.outcome.kind === 'rejected') return { action: 'wait', ms: 0 }
    return this.pinning.afterFailure(failed, step, timing)
  }

  onFailure(failed: Attempt<A>, step: NextStep, isOverridden: boolean): void {
    this.#lastFailure = this.consistentRetry.forCaller(failed)
    if ('ms' in step) this.inFlight = undefined
    this.log.refused(failed)
    // The loop that owns the request logs its own step.
    if (!('ms' in step) && retriedRequestOf(this.settings)) return
    this.log.failed(failed, step, isOverridden && step.action !== 'wait' ? this.pinning.dropReason : undefined)
  }

  onGiveUp(reason: GiveUpReason): void {
    this.log.gaveUp(reason, isStep(this.settings), limitsOf(this.settings, this.budget))
  }

  async #attemptRead(): Promise<Attempt<A>> {
    const { pinning, rival } = this
    const attempt = await (rival?.won.aborted ? this.#receive(rival.attempt, rival.event) : this.#send())
    if (attempt.outcome.kind === 'ok') pinning.afterSuccess(attempt)
    else if (attempt.status === 0) pinning.observer.recordSilence(attempt, attempt.error)
    return attempt
  }

  async #attemptWrite(): Promise<Attempt<A>> {
    const stopWatching = watchForRepeats(this.exchange.method, this.url)
    let repeat: Repeat | undefined
    const sent = await this.#send().finally(() => (repeat = stopWatching()))
    const attempt = (this.lastAttempt = { ...sent, repeat })
    if (!hadNoEffect(this.request, attempt)) this.doubtfulAttempt = attempt
    return attempt
  }

  /** Sends an attempt. If its pin runs out of time, this also sends the consistent read that follows. */
  async #send(): Promise<Attempt<A>> {
    const { log, pinning } = this
    const { plan, limits } = this.#prepare()
    const sentAs = (this.inFlight = this.#sentNow(plan))
    const event = log.sent(this.exchange.method, plan)
    this.lastAttempt = { ...sentAs, status: 0, outcome: { kind: 'failed' } }

    const rival = this.rival?.isAlive ? this.rival : undefined
    const isLimited = limits.abandonMs < Infinity
    const recordAvailability = this.#availability?.observeAttempt(plan)
    const started = startAttempt(this, sentAs, isLimited || rival !== undefined)
    if (isLimited && !(await endsWithin(this, started, limits.abandonMs))) {
      this.rival = new AbandonedAttempt(this.settings.clock, started, event, limits, pinning.abandon(sentAs))
      log.abandoned(event, plan, this.#msSince(sentAs))
      ;(this.sharedSignal ?? this.signal)?.throwIfAborted()
      return this.#send()
    }
    const attempt = await this.#receive(rival ? await rival.race(started) : started, event, sentAs)
    recordAvailability?.(attempt)
    return attempt
  }

  #prepare(): { readonly plan: Plan; readonly limits: AttemptLimits } {
    const { pinning } = this
    const plan = this.consistentRetry.apply(this.plan())
    const wasDropped = pinning.dropReason !== undefined
    const limits = pinning.beforeAttempt(plan)
    if (wasDropped || !pinning.dropReason) return { plan, limits }
    this.log.bypassed(pinning.dropReason)
    return { plan: this.plan(), limits }
  }

  #sentNow(plan: Plan): SentAs {
    const { request, settings } = this
    const now = instantNow(settings.clock)
    if (plan.isNamed) return { plan, sentAt: now.monotonic, baseline: this.consistentRetry.named!.attempt.baseline }
    const isConsistent = !isRead(request) || (isObjectRead(request) && plan.resourceVersion === undefined)
    return { plan, sentAt: now.monotonic, baseline: this.#context.tracker.baseline(this.#address, now, isConsistent) }
  }

  /** @param timed the attempt that `event` is about, which a rival may have beaten */
  async #receive({ sentAs, reply }: InFlight<A>, event: AttemptEvent, timed = sentAs): Promise<Attempt<A>> {
    if (sentAs === this.rival?.attempt.sentAs || this.rival?.isOutrun) this.rival = undefined
    this.inFlight = sentAs
    const received = await receive(this, sentAs.plan, reply)
    const attempt = (this.lastAttempt = this.consistentRetry.record({ ...sentAs, ...received }))
    this.log.received(event, attempt, this.#msSince(timed))
    return attempt
  }

  #msSince({ sentAt }: SentAs): number {
    return monotonicNow(this.settings.clock) - sentAt
  }
}

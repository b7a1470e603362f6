// Runs a get, list or watch. The methods are in the order in which they run:
//
// 1. `execute` joins an identical read, or else starts the loop.
// 2. `attempt` sends the read with its pin. If the pin runs out of time, it hedges with a consistent read.
// 3. After a failure, the loop calls `describeFailure`, asks the policy, and lets `overrideStep` drop the pin.
// 4. `deliver` records the final response.
import { monotonicNow } from '../../lib/clock.ts'
import type { Instant } from '../../lib/instant.ts'
import { isObjectRead } from '../../protocol/request-path.ts'
import { isTimeout } from '../../retry/classify.ts'
import type { NextStep } from '../../retry/loop.ts'
import type { Classification, Step, Timing } from '../../retry/policy.ts'
import type { Answered, SignalSend } from '../exchange.ts'
import type { Try } from '../history.ts'
import type { AttemptLimits } from '../pin/next-pin.ts'
import { ReadPinning } from '../pin/read-pinning.ts'
import type { Plan } from '../pin/read-planner.ts'
import type { AttemptEvent } from '../session-events.ts'
import { type Attempt, type SentAs, outgoingOf, receive, unanswered } from './attempt.ts'
import { Call, type CallContext, type CallResult } from './call.ts'
import { ConsistentRetry } from './consistent-retry.ts'
import { AbandonedAttempt, Cancellation, type InFlight, endsWithin } from './hedging.ts'
import { trackOutgoing } from './nested-requests.ts'
import { observeNotFound, observeRead } from './observe-read.ts'
import { waitsForOwnVersion } from './own-version.ts'
import type { Read } from './read.ts'
import { reportPoll, reportTimeout } from './read-warnings.ts'
import { retriedRequestOf } from './retried-request.ts'
import { checkForRewind, suggestsRewind } from './rewind.ts'
import { type SharedReads, isShareable } from './shared-reads.ts'
import { checkCacheForWatch, versionToCheck } from './stalled-watch.ts'

export interface ReadContext extends CallContext {
  readonly sharedReads: SharedReads
}

export class ReadCall<A extends Answered> extends Call<A, ReadContext> implements Read<A> {
  calledAt: Instant = this.time.start
  readonly pinning: ReadPinning = new ReadPinning(this, this.address, this.context.tracker)
  readonly consistentRetry: ConsistentRetry<A> = new ConsistentRetry<A>(
    this,
    this.context.tracker,
    retriedRequestOf(this.settings)?.lagSeenBy<A>(this.log),
  )
  readonly waitsForOwnVersion: boolean = waitsForOwnVersion(this)
  inFlight: SentAs | undefined
  abandoned: AbandonedAttempt<A> | undefined
  leader: Read<A> | undefined
  sharedSignal: AbortSignal | undefined

  async execute(): Promise<CallResult<A>> {
    const { tracker, sharedReads } = this.context
    // Record an abort immediately, because the caller may read again before the transport reports it.
    const removeAbortListener = this.onAbort((reason) => reportTimeout(this, reason))
    try {
      const version = versionToCheck(tracker, this)
      if (version) await checkCacheForWatch(this, version)
      const result = await (isShareable(this) ? sharedReads.share<A>(this) : this.runAttempts())
      if (result.status === 0 && !this.signal?.aborted && isTimeout(result.error)) reportTimeout(this, result.error)
      if (suggestsRewind(this, result)) void checkForRewind(tracker, this)
      return result
    } finally {
      removeAbortListener()
    }
  }

  async runAttempts(): Promise<CallResult<A>> {
    // Yield once, so that identical reads that start in the same tick can join this one before it is sent.
    if (!this.exchange.sendImmediately || isShareable(this)) await undefined
    try {
      return this.withHistory(this.consistentRetry.forCaller(await this.createLoop().run()))
    } finally {
      this.abandoned?.cancel()
    }
  }

  async attempt(): Promise<Attempt<A>> {
    const { exchange, log, pinning } = this
    if (this.abandoned?.won.aborted)
      return this.#recordCacheHealth(await this.#receive(this.abandoned.attempt, this.abandoned.event))

    const { plan, limits } = this.#choosePin()
    const sentAs = (this.inFlight = this.#stamp(plan))
    this.lastAttempt = unanswered(sentAs)
    const event = log.sent(exchange.method, plan)
    const earlier = this.abandoned?.isAlive ? this.abandoned : undefined
    const mayHedge = limits.abandonMs < Infinity
    const needsStorage = this.request.verb === 'get' && plan.resourceVersion === undefined
    const recordAvailability = this.availability?.observeAttempt(needsStorage)
    const cancellation = mayHedge || earlier ? new Cancellation(this.retrySignal) : undefined
    const signal = cancellation?.signal ?? this.sharedSignal
    const send: SignalSend<A> = exchange.send
    const reply = trackOutgoing(outgoingOf(this, plan), async () => {
      const response = await (signal && send.acceptsSignal ? send(plan.url, signal) : exchange.send(plan.url))
      sentAs.respondedAt = monotonicNow(this.settings.clock)
      return response
    })
    const started = { sentAs, reply, controller: cancellation?.attach<A>(this, reply) }

    if (mayHedge && !(await endsWithin(this, started, limits.abandonMs))) {
      this.abandoned = new AbandonedAttempt(this.settings.clock, started, event, limits, pinning.abandon(sentAs))
      log.abandoned(event, plan, this.msSince(sentAs))
      this.retrySignal?.throwIfAborted()
      // The pin has been dropped, so this sends the consistent read.
      return this.attempt()
    }
    const attempt = await this.#receive(earlier ? await earlier.race(started) : started, event, sentAs)
    recordAvailability?.(attempt)
    return this.#recordCacheHealth(attempt)
  }

  plan(): Plan {
    return this.pinning.plan()
  }

  #choosePin(): { readonly plan: Plan; readonly limits: AttemptLimits } {
    const { pinning } = this
    const plan = this.consistentRetry.apply(this.plan(), pinning.resumablePin)
    const wasDropped = pinning.dropReason !== undefined
    const limits = pinning.beforeAttempt(plan)
    if (wasDropped || !pinning.dropReason) return { plan, limits }
    this.log.bypassed(pinning.dropReason)
    return { plan: this.plan(), limits }
  }

  /**
   * Captures the send time and the tracker's baseline. If the plan's version comes from an earlier 429, the baseline of
   * that earlier attempt is reused.
   */
  #stamp(plan: Plan): SentAs {
    const isConsistent = isObjectRead(this.request) && plan.resourceVersion === undefined
    const sentAs = this.sentNow(plan, isConsistent)
    if (isConsistent && this.request.verb === 'list')
      this.context.tracker.scopes.resolve(this.address).resource.consistentListTick = sentAs.baseline.tick
    return plan.isNamed && !plan.pin ? { ...sentAs, baseline: this.consistentRetry.named!.attempt.baseline } : sentAs
  }

  /**
   * Reads an attempt's result, and emits the `response` event.
   *
   * @param timed the attempt from whose start the event's `durationMs` is measured
   */
  async #receive({ sentAs, reply }: InFlight<A>, event: AttemptEvent, timed = sentAs): Promise<Attempt<A>> {
    if (sentAs === this.abandoned?.attempt.sentAs || this.abandoned?.isOutrun) this.abandoned = undefined
    this.inFlight = sentAs
    this.lastAttempt = unanswered(sentAs)
    const received = await receive<A>(this, sentAs.plan, reply)
    const attempt = (this.lastAttempt = this.consistentRetry.record({ ...sentAs, ...received }))
    this.log.received(event, attempt, this.msSince(timed))
    return attempt
  }

  /** Updates the watch cache's health after a success or a missing response. `overrideStep` handles HTTP errors. */
  #recordCacheHealth(attempt: Attempt<A>): Attempt<A> {
    if (attempt.outcome.kind === 'ok') this.pinning.afterSuccess(attempt)
    else if (attempt.status === 0) this.pinning.observer.recordSilence(attempt, attempt.error)
    this.reportWarnings(attempt)
    reportPoll(this.context.tracker, this, attempt)
    return attempt
  }

  override describeFailure(failed: Attempt<A>, earlier: number): Classification {
    const { status, outcome } = failed
    const classified = super.describeFailure(failed, earlier)
    if (outcome.kind !== 'behind') return classified
    const unpinnedMisses = this.log.tries.filter((each) => each.outcome === 'behind' && each.resourceVersion === '')
    return {
      ...classified,
      // A 429 asks the client to slow down, even if it also says that the cache is behind.
      outcome: status === 429 ? { ...outcome, kind: 'throttled' } : outcome,
      // After the pin is dropped, count only unpinned failures, so that the consistent read gets its own retries.
      earlier: this.pinning.dropReason ? unpinnedMisses.length : earlier,
      ownVersionWaitMs: this.waitsForOwnVersion ? this.msSince(failed) : undefined,
    }
  }

  overrideStep(failed: Attempt<A>, step: Step, timing: Timing): NextStep | undefined {
    if (failed.plan.isNamed && failed.outcome.kind === 'rejected') return { action: 'wait', ms: 0 }
    return this.pinning.afterFailure(failed, step, timing)
  }

  onFailure(failed: Attempt<A>, step: NextStep, isOverridden: boolean): void {
    this.lastFailure = this.consistentRetry.forCaller(failed)
    if ('ms' in step) this.inFlight = undefined
    this.logFailure(failed, step, isOverridden && step.action !== 'wait' ? this.pinning.dropReason : undefined)
  }

  /** Returns a signal that ends the retry delay early if an abandoned attempt supplies the result. */
  onDelay(): AbortSignal | undefined {
    return this.abandoned?.won
  }

  /** If an abandoned attempt has received a Retry-After, the time until that delay ends. */
  get minDelayMs(): number {
    return (this.abandoned?.retryAt ?? -Infinity) - monotonicNow(this.settings.clock)
  }

  /** Before the read fails, waits for any abandoned attempt. Resolves to true if that attempt supplies the result. */
  beforeStop(): Promise<boolean> | undefined {
    const { abandoned } = this
    return abandoned?.ended.then(() => abandoned.won.aborted)
  }

  /** Records the final response and returns it. Earlier attempts are not recorded, as the caller never sees them. */
  override deliver(result: CallResult<A>): A {
    observeNotFound(this.context.tracker, this, result)
    return observeRead(this.context.tracker, this, result, super.deliver(result))
  }

  override get retrySignal(): AbortSignal | undefined {
    return this.sharedSignal ?? this.signal
  }

  override get triesSoFar(): readonly Try[] | undefined {
    return this.leader ? this.leader.triesSoFar : super.triesSoFar
  }

  override get lastError(): unknown {
    return this.leader ? this.leader.lastError : super.lastError
  }
}

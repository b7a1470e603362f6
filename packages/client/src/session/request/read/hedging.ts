// Hedging: if a pinned attempt gets no response in time, the call also sends a consistent read.
//
// The pinned attempt may be waiting for a stalled cache, or the server may be slow for every request. With a slow
// server, starting over could miss a deadline that the pinned attempt would have met. That attempt therefore keeps
// running, and the first result wins.
import { startTimer } from '../../../lib/clock.ts'
import { onAbort } from '../../../lib/signal.ts'
import { anySignal, releaseWith } from '../../../lib/any-signal.ts'
import { hasFiniteBody } from '../../../protocol/headers.ts'
import { type ResponseHead, classify, isPinIndependent, responseIn } from '../../../retry/classify.ts'
import { MAYBE_STUCK_MS } from '../../../retry/time-left.ts'
import type { Answered } from '../../exchange.ts'
import type { AttemptLimits } from '../../pin/next-pin.ts'
import type { ReadPinning } from '../../pin/read-pinning.ts'
import type { AttemptEvent } from '../../session-events.ts'
import { type Attempt, receive } from '../attempt.ts'
import type { Call } from '../call.ts'
import type { Overlap } from '../../../retry/loop.ts'
import type { AttemptRequest, Plan } from '../../pin/read-planner.ts'

/** An attempt whose body has not been read yet. */
export interface InFlight<A> {
  readonly sent: AttemptRequest
  readonly reply: Promise<A>
  /** The attempt in whose name the response is reported. */
  readonly reported: { readonly event: AttemptEvent; readonly sentAt: number }
  readonly recordAvailability: ((attempt: Attempt<unknown>) => void) | undefined
}

export interface PlannedAttempt {
  readonly plan: Plan
  readonly limits: AttemptLimits
}

interface RacingRead<A extends Answered> extends Call<A> {
  readonly pinning: ReadPinning
  planAttempt(): PlannedAttempt
  send(plan: Plan, signal?: AbortSignal): InFlight<A>
}

interface Cancellable<A> extends InFlight<A> {
  readonly controller: AbortController
}

/** Sends a read's attempts, and races a slow pinned attempt against the consistent ones that follow it. */
export class Race<A extends Answered> implements Overlap {
  won: AbortSignal | undefined
  outcome: Promise<boolean> | undefined
  readonly #read: RacingRead<A>
  /** The pinned attempt that the read has stopped waiting for, until either side supplies the result. */
  #abandoned: Cancellable<A> | undefined
  #retryAt = -Infinity

  constructor(read: RacingRead<A>) {
    this.#read = read
  }

  /** Whether an abandoned attempt can still win. */
  get isOpen(): boolean {
    return this.#abandoned?.controller.signal.aborted === false
  }

  get minDelayMs(): number {
    return this.#retryAt - this.#read.time.now
  }

  /** Resolves to the request whose response the read should use. */
  async send({ plan, limits }: PlannedAttempt): Promise<InFlight<A>> {
    if (this.won?.aborted) return { ...this.#close(), recordAvailability: undefined }
    if (this.isOpen) return this.#firstOf(this.#start(plan))
    if (limits.abandonMs === Infinity) return this.#read.send(plan)
    const pinned = this.#start(plan)
    // A closed session sends no hedge, so the pinned attempt must deliver its result.
    if ((await this.#endsWithin(pinned, limits.abandonMs)) || this.#read.closer?.isClosed) return pinned
    this.#abandon(pinned, limits)
    this.#read.retrySignal?.throwIfAborted()
    // The pin has been dropped, so this sends the consistent read.
    return this.send(this.#read.planAttempt())
  }

  cancel(): void {
    this.#abandoned?.controller.abort()
  }

  /** Sends a request that ends if the caller aborts, or if the other request wins. */
  #start(plan: Plan): Cancellable<A> {
    const read = this.#read
    // Check before linking, or the caller's signal would keep the link.
    read.closer?.throwIfClosed()
    const controller = new AbortController()
    // Link only the caller's signal. The controller's abort listener references the call, so linking the controller too
    // would keep the call in memory for as long as the caller's signal lives.
    const linked = read.retrySignal && anySignal([read.retrySignal])
    const request = read.send(plan, (linked ?? controller).signal)
    const { reply } = request
    // The caller must be able to abort while reading the body, so the signals stay linked after the response arrives.
    // For a finite body, unlink them when `read` is garbage-collected. That is safe because a list's observer
    // references it meanwhile. Other streams have no such observer.
    if (linked) reply.then(({ response }) => hasFiniteBody(response) && releaseWith(read, linked)).catch(linked.release)
    onAbort(controller.signal, () => {
      linked?.abort(controller.signal.reason)
      // A transport may ignore the signal. Reading its response frees the connection.
      reply.then((late) => hasFiniteBody(late.response) && read.exchange.read(late)).catch(() => {})
    })
    return { ...request, controller }
  }

  #endsWithin({ reply }: InFlight<A>, ms: number): Promise<boolean> {
    return new Promise((resolve) => {
      const cancelTimer = startTimer(this.#read.settings.clock, () => resolve(false), ms)
      const end = (): void => {
        cancelTimer()
        resolve(true)
      }
      reply.then(end, end)
    })
  }

  /** Drops the pin of an attempt that has had no response in time. The attempt keeps running. */
  #abandon(pinned: Cancellable<A>, { abandonMs, cancelMs }: AttemptLimits): void {
    const { pinning, log } = this.#read
    const { sent, reported, controller } = pinned
    const now = this.#read.time.now
    const won = new AbortController()
    pinning.observe({ kind: 'no-response' }, sent.plan)
    this.#abandoned = pinned
    this.won = won.signal
    this.outcome = new Promise((resolve) => {
      onAbort(anySignal([controller.signal, won.signal]).signal, () => {
        if (!won.signal.aborted) pinning.observer.recordMiss(sent, now)
        resolve(won.signal.aborted)
      })
    })
    this.#cancelAfter(cancelMs - abandonMs)
    this.#follow(pinned, won).catch(() => controller.abort())
    log.abandoned(reported.event, sent.plan, now - sent.sentAt)
  }

  /** Waits for the abandoned attempt's response. The attempt then either wins or is cancelled. */
  async #follow(pinned: Cancellable<A>, won: AbortController): Promise<void> {
    const { pinning } = this.#read
    const head = await headOf(pinned)
    if (head && !isPinIndependent(head)) await this.#noteRetryAfter(pinned, head)
    else if (head && !pinned.controller.signal.aborted) {
      won.abort()
      if (this.#abandoned) return
      if (pinning.dropReason === 'slow-probe') pinning.afterSuccess(pinned.sent)
    }
    pinned.controller.abort()
  }

  /** Delays the next attempt as the abandoned one's error asks. The cache's 504 applies only to pinned attempts. */
  async #noteRetryAfter({ sent, reply }: InFlight<A>, { status, headers }: ResponseHead): Promise<void> {
    // Use the header at once, because the body may never arrive.
    const { retryAfterMs, isTimedOut } = classify({ status, headers }, this.#read.settings.clock.now())
    if (retryAfterMs && !isTimedOut) this.#retryAt = this.#read.time.now + retryAfterMs
    this.#cancelAfter(MAYBE_STUCK_MS)
    const { facts, outcome } = await receive<A>(this.#read, sent.plan, reply)
    const isFromCache = facts.isTimedOut && outcome.kind === 'behind' && facts.responder === 'api-server'
    if (facts.retryAfterMs && !isFromCache) this.#retryAt = this.#read.time.now + facts.retryAfterMs
  }

  /** Resolves to whichever responds first. After a transient error of `current`, the abandoned attempt keeps running. */
  async #firstOf(current: Cancellable<A>): Promise<InFlight<A>> {
    const responded = headOf(current).then((head) => head && classify({ status: head.status }, 0))
    await Promise.race([this.outcome, responded])
    if (this.won!.aborted) {
      current.controller.abort()
      const { sent, reply } = this.#close()
      return { ...current, sent, reply }
    }
    const facts = await responded
    if (!facts?.isServing || facts.isThrottled) return current
    // Let a probe run for as long as the winner took, because a slightly later response still shows a healthy cache.
    this.#cancelAfter(this.#read.pinning.dropReason === 'slow-probe' ? this.#read.time.now - current.sent.sentAt : 0)
    this.#close()
    return current
  }

  #cancelAfter(ms: number): void {
    const controller = this.#abandoned?.controller
    if (ms <= 0 || this.won?.aborted) controller?.abort()
    else void this.outcome?.then(startTimer(this.#read.settings.clock, () => controller!.abort(), ms))
  }

  /** Ends the race, and returns the abandoned attempt. */
  #close(): InFlight<A> {
    const abandoned = this.#abandoned!
    this.#abandoned = this.won = this.outcome = undefined
    return abandoned
  }
}

function headOf({ reply }: InFlight<Answered>): Promise<ResponseHead | undefined> {
  return reply.then(
    ({ response }) => response,
    (error: unknown) => responseIn(error),
  )
}

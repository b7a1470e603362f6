// Hedging: if a pinned attempt gets no response in time, the call also sends a consistent read.
//
// The pinned attempt may be waiting for a stalled cache, or the server may be slow for every request. With a slow
// server, starting over could miss a deadline that the pinned attempt would have met. That attempt therefore keeps
// running, and the first result wins.
import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'
import { type LinkedSignal, anySignal, releaseWith } from '../../lib/any-signal.ts'
import { hasFiniteBody } from '../../protocol/headers.ts'
import { type AnswerView, responseIn } from '../../retry/classify.ts'
import { retryAfterMs } from '../../retry/retry-after.ts'
import type { Answered } from '../exchange.ts'
import type { AttemptLimits } from '../pin/next-pin.ts'
import type { AbandonedAttemptListener } from '../pin/read-pinning.ts'
import type { AttemptEvent } from '../session-events.ts'
import type { AttemptInput, SentAs } from './attempt.ts'

/** An attempt whose body has not been read yet. */
export interface InFlight<A> {
  readonly sentAs: SentAs
  readonly reply: Promise<A>
  /** Cancels the attempt. It is absent unless the attempt may race with another. */
  readonly controller: AbortController | undefined
}

/** Provides the signal for one of two racing attempts. It aborts if the caller aborts or the other attempt wins. */
export class Cancellation {
  readonly signal: AbortSignal
  readonly #controller = new AbortController()
  readonly #linked: LinkedSignal | undefined

  constructor(callerSignal: AbortSignal | undefined) {
    // Link only the caller's signal. The controller's abort listener (see `attach`) references the call, so linking the
    // controller too would keep the call in memory for as long as the caller's signal lives.
    this.#linked = callerSignal && anySignal([callerSignal])
    this.signal = (this.#linked ?? this.#controller).signal
  }

  /** Returns the controller that cancels `reply`. */
  attach<A extends Answered>(call: AttemptInput<A>, reply: Promise<A>): AbortController {
    const linked = this.#linked
    const { signal } = this.#controller
    // The caller must be able to abort while reading the body, so the signals stay linked after the response arrives.
    // For a finite body, unlink them when `call` is garbage-collected. That is safe because a list's observer
    // references `call` during the read. Other streams have no such observer.
    if (linked) reply.then(({ response }) => hasFiniteBody(response) && releaseWith(call, linked)).catch(linked.release)
    onAbort(signal, () => {
      linked?.abort(signal.reason)
      // A transport may ignore the signal. Reading its response frees the connection.
      reply.then((late) => hasFiniteBody(late.response) && call.exchange.read(late)).catch(() => {})
    })
    return this.#controller
  }
}

/** Resolves to whether the attempt has a response or an error within `ms`. */
export function endsWithin(call: AttemptInput<Answered>, { reply }: InFlight<unknown>, ms: number): Promise<boolean> {
  return new Promise((resolve) => {
    const cancelTimer = startTimer(call.settings.clock, () => resolve(false), ms)
    const end = (): void => {
      cancelTimer()
      resolve(true)
    }
    reply.then(end, end)
  })
}

/** A pinned attempt that the call has stopped waiting for. It keeps running, and may still supply the result. */
export class AbandonedAttempt<A extends Answered> {
  readonly attempt: InFlight<A>
  readonly event: AttemptEvent
  /** Resolves when this attempt has a usable response, has failed or has been cancelled. */
  readonly ended: Promise<void>
  /** If this attempt received a Retry-After, the monotonic time at which that delay ends. */
  retryAt: number | undefined
  readonly #won = new AbortController()
  /** Aborts when this attempt has a usable response. */
  readonly won: AbortSignal = this.#won.signal
  /** A later attempt has supplied the result. */
  isOutrun = false
  readonly #clock: Clock
  readonly #listener: AbandonedAttemptListener

  constructor(
    clock: Clock,
    attempt: InFlight<A>,
    event: AttemptEvent,
    { abandonMs, cancelMs }: AttemptLimits,
    listener: AbandonedAttemptListener,
  ) {
    const cancelled = attempt.controller!.signal
    this.attempt = attempt
    this.event = event
    this.#clock = clock
    this.#listener = listener
    this.ended = new Promise((resolve) => {
      onAbort(anySignal([cancelled, this.won]).signal, () => {
        if (cancelled.aborted) listener.onLoss()
        resolve()
      })
    })
    this.#cancelAfter(cancelMs - abandonMs)
    attempt.reply.then(({ response }) => this.#noteRetryAfter(response)).catch(() => {})
    // Accept only a success, 401, 403 or 404 as the result. The pin may have caused any other error.
    void hasStatus(attempt, (status) => status < 300 || [401, 403, 404].includes(status)).then((isResult) => {
      if (!isResult || cancelled.aborted) return this.cancel()
      this.#won.abort()
      if (!this.isOutrun) return
      listener.onCloseSecond?.()
      this.cancel()
    })
  }

  /** Whether this attempt has neither failed nor been cancelled. */
  get isAlive(): boolean {
    return !this.attempt.controller!.signal.aborted
  }

  cancel(): void {
    this.attempt.controller!.abort()
  }

  /**
   * Resolves to whichever responds first, this attempt or `current`. If `current` fails with a transient error, this
   * attempt keeps running.
   */
  async race(current: InFlight<A>): Promise<InFlight<A>> {
    const isFinal = hasStatus(current, (status) => status < 500 && status !== 429)
    await Promise.race([this.ended, isFinal])
    if (this.won.aborted) {
      current.controller!.abort()
      return this.attempt
    }
    this.isOutrun = await isFinal
    // Cancel this attempt if it lost the race. If it is a probe, first let it run for as long as the winner took,
    // because a slightly later response still shows that the cache is healthy.
    if (this.isOutrun)
      this.#cancelAfter(this.#listener.onCloseSecond ? monotonicNow(this.#clock) - current.sentAs.sentAt : 0)
    return current
  }

  #cancelAfter(ms: number): void {
    if (ms <= 0 || this.won.aborted) this.cancel()
    else void this.ended.then(startTimer(this.#clock, () => this.cancel(), ms))
  }

  /** Remembers the Retry-After of a 429 or 503. A 504's Retry-After is ignored, as it applies only to pinned reads. */
  #noteRetryAfter({ status, headers }: AnswerView): void {
    const ms = status === 429 || status === 503 ? retryAfterMs(headers, undefined, this.#clock.now()) : undefined
    if (ms) this.retryAt = monotonicNow(this.#clock) + ms
  }
}

async function hasStatus({ reply }: InFlight<Answered>, test: (status: number) => boolean): Promise<boolean> {
  const status = await reply
    .then(({ response }) => response.status)
    .catch((error: unknown) => responseIn(error)?.status)
  return status !== undefined && test(status)
}

// Stops waiting for a pinned attempt that has run out of time.
//
// A silent attempt may be waiting for a stalled cache, or for a server that is slow with every request. In the second case,
// starting over could miss a deadline that the attempt would have met. It therefore keeps running beside the consistent
// read that follows, and the first result wins.
import { startTimer } from '../../lib/clock.ts'
import { eitherSignal } from '../../lib/signal.ts'
import { hasFiniteBody } from '../../protocol/headers.ts'
import { responseIn } from '../../retry/classify.ts'
import { type Answered, type Exchange, sendWithSignal } from '../exchange.ts'
import type { Settings } from '../options.ts'
import type { Baseline } from '../tracker/version-tracker.ts'
import type { Plan } from './read-planner.ts'

/** How an attempt was sent, which determines what its response proves. */
export interface SentAs {
  readonly plan: Plan
  readonly baseline: Baseline
}

/** The times from the start of an attempt. Either may be infinite. */
export interface AttemptLimits {
  /** When the call moves on to its next attempt. */
  readonly abandonMs: number
  /** When the request is cancelled, which frees its connection. */
  readonly cancelMs: number
}

interface Sender<A extends Answered> {
  readonly exchange: Exchange<A>
  readonly settings: Settings
  readonly signal: AbortSignal | undefined
  readonly sharedSignal: AbortSignal | undefined
}

interface InFlight<A> {
  readonly sentAs: SentAs
  readonly reply: Promise<A>
  readonly cancel: () => void
  readonly cancelled: AbortSignal
}

/** Hands one call's attempts to its transport, and lets an abandoned attempt race with the next. */
export class HedgedSend<A extends Answered> {
  /** Set if the latest response belongs to the attempt before it. */
  lateAttempt: SentAs | undefined
  readonly #call: Sender<A>
  #abandoned: InFlight<A> | undefined

  constructor(call: Sender<A>) {
    this.#call = call
  }

  /** Resolves to `undefined` if no response has begun within `limits.abandonMs`. */
  send(sentAs: SentAs, limits: AttemptLimits): Promise<A | undefined> {
    const { exchange, sharedSignal } = this.#call
    const abandoned = this.#abandoned
    this.#abandoned = this.lateAttempt = undefined
    if (abandoned) return this.#race(this.#start(sentAs), abandoned)
    if (limits.abandonMs < Infinity) return this.#within(this.#start(sentAs), limits)
    return sendWithSignal(exchange, sentAs.plan.url, sharedSignal)
  }

  #start(sentAs: SentAs): InFlight<A> {
    const { exchange, signal, sharedSignal = signal } = this.#call
    const controller = new AbortController()
    const reply = Promise.resolve(
      sendWithSignal(exchange, sentAs.plan.url, eitherSignal(sharedSignal, controller.signal)),
    )
    const cancel = (): void => {
      if (controller.signal.aborted) return
      controller.abort()
      // A transport may ignore the signal. Reading its response frees the connection.
      reply.then((late) => hasFiniteBody(late.response) && exchange.read(late)).catch(() => {})
    }
    return { sentAs, reply, cancel, cancelled: controller.signal }
  }

  #within(attempt: InFlight<A>, { abandonMs, cancelMs }: AttemptLimits): Promise<A | undefined> {
    const { clock } = this.#call.settings
    return new Promise((resolve, reject) => {
      const abandon = (): void => {
        resolve(undefined)
        if (cancelMs <= abandonMs) return attempt.cancel()
        const stopTimer = startTimer(clock, attempt.cancel, cancelMs - abandonMs)
        attempt.reply.then(stopTimer, stopTimer)
        this.#abandoned = attempt
      }
      attempt.reply.finally(startTimer(clock, abandon, abandonMs)).then(resolve, reject)
    })
  }

  /** A transient failure of either attempt leaves the result to the other. If both fail, the later attempt counts. */
  async #race(current: InFlight<A>, abandoned: InFlight<A>): Promise<A> {
    const winner = await Promise.any([
      withFinalStatus(current, (status) => status < 500 && status !== 429),
      // Any other error may be about the pin.
      withFinalStatus(abandoned, (status) => status < 300 || [401, 403, 404].includes(status)),
    ]).catch(() => current)
    const loser = winner === current ? abandoned : current
    loser.cancel()
    if (winner === abandoned) this.lateAttempt = abandoned.sentAs
    return winner.reply
  }
}

async function withFinalStatus<A extends Answered>(
  attempt: InFlight<A>,
  isFinal: (status: number) => boolean,
): Promise<InFlight<A>> {
  const status = await attempt.reply.then(
    ({ response }) => response.status,
    (error: unknown) => responseIn(error)?.status,
  )
  // A transport that ignores its signal may still respond, but the body of a cancelled attempt has been discarded.
  if (status !== undefined && isFinal(status) && !attempt.cancelled.aborted) return attempt
  throw new Error(`HTTP ${status}`)
}

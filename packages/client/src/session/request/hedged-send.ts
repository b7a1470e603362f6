// Stops waiting for a pinned attempt that has run out of time.
//
// A silent attempt may be waiting for a stalled cache, or for a server that is slow with every request. In the second case,
// starting over could miss a deadline that the attempt would have met. It therefore keeps running beside the rest of the
// call, and the first result wins.
import { monotonicNow, startTimer } from '../../lib/clock.ts'
import { eitherSignal, onAbort } from '../../lib/signal.ts'
import { hasFiniteBody } from '../../protocol/headers.ts'
import { responseIn } from '../../retry/classify.ts'
import type { Rival } from '../../retry/loop.ts'
import { type Answered, sendWithSignal } from '../exchange.ts'
import type { AttemptLimits } from '../pin/next-pin.ts'
import { type AttemptInput, type SentAs, sendAttempt } from './attempt.ts'

interface Sender<A extends Answered> extends AttemptInput<A> {
  readonly sharedSignal: AbortSignal | undefined
}

/** An attempt whose body has not been read yet. */
export interface InFlight<A> {
  readonly sentAs: SentAs
  readonly reply: Promise<A>
  /** Absent if the attempt takes part in no race. */
  readonly controller: AbortController | undefined
}

/** Hands an attempt to the call's transport. */
export function startAttempt<A extends Answered>(call: Sender<A>, sentAs: SentAs, mayRace: boolean): InFlight<A> {
  const { exchange, settings, sharedSignal } = call
  const controller = mayRace ? new AbortController() : undefined
  const signal = controller ? eitherSignal(sharedSignal ?? call.signal, controller.signal) : sharedSignal
  const reply = sendAttempt(call, sentAs.plan, async () => {
    const response = await sendWithSignal(exchange, sentAs.plan.url, signal)
    sentAs.respondedAt = monotonicNow(settings.clock)
    return response
  })
  // A transport may ignore the signal. Reading its response frees the connection.
  onAbort(controller?.signal, () => {
    reply.then((late) => hasFiniteBody(late.response) && exchange.read(late)).catch(() => {})
  })
  return { sentAs, reply, controller }
}

/** Resolves to whether the attempt has a response or an error within `ms`. */
export function endsWithin(call: Sender<Answered>, { reply }: InFlight<unknown>, ms: number): Promise<boolean> {
  return new Promise((resolve) => {
    const cancelTimer = startTimer(call.settings.clock, () => resolve(false), ms)
    const end = (): void => {
      cancelTimer()
      resolve(true)
    }
    reply.then(end, end)
  })
}

/** An attempt that the call has moved on from, but that may still supply its result. */
export class AbandonedAttempt<A extends Answered> implements Rival {
  readonly attempt: InFlight<A>
  readonly ended: Promise<void>
  readonly #won = new AbortController()
  readonly won: AbortSignal = this.#won.signal

  constructor(call: Sender<A>, attempt: InFlight<A>, { abandonMs, cancelMs }: AttemptLimits, onLoss?: () => void) {
    const cancelled = attempt.controller!.signal
    const cancelTimer = startTimer(call.settings.clock, () => this.cancel(), cancelMs - abandonMs)
    this.attempt = attempt
    this.ended = new Promise((resolve) => {
      onAbort(eitherSignal(cancelled, this.won), () => {
        cancelTimer()
        if (cancelled.aborted) onLoss?.()
        resolve()
      })
    })
    if (cancelMs <= abandonMs) this.cancel()
    // Any other error may be about the pin.
    void hasStatus(attempt, (status) => status < 300 || [401, 403, 404].includes(status)).then((isResult) =>
      isResult && !cancelled.aborted ? this.#won.abort() : this.cancel(),
    )
  }

  /** It has not failed or been cancelled. */
  get isAlive(): boolean {
    return !this.attempt.controller!.signal.aborted
  }

  cancel(): void {
    this.attempt.controller!.abort()
  }

  /** Resolves to the attempt that responds first. This one keeps running after a transient failure of `current`. */
  async race(current: InFlight<A>): Promise<InFlight<A>> {
    const isFinal = hasStatus(current, (status) => status < 500 && status !== 429)
    await Promise.race([this.ended, isFinal])
    if (this.won.aborted) {
      current.controller!.abort()
      return this.attempt
    }
    if (await isFinal) this.cancel()
    return current
  }
}

async function hasStatus({ reply }: InFlight<Answered>, test: (status: number) => boolean): Promise<boolean> {
  const status = await reply
    .then(({ response }) => response.status)
    .catch((error: unknown) => responseIn(error)?.status)
  return status !== undefined && test(status)
}

// The limit of `maxConcurrentWrites`, for one cluster and identity. kube-apiserver raises its Retry-After for a whole
// priority level after a few refusals, so a burst does its damage with its first attempts. The limit therefore starts
// low, grows until the server refuses a write, and then stays near that level.
import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import { Fifo } from '../../lib/fifo.ts'
import { onAbort } from '../../lib/signal.ts'
import type { AttemptResponse } from '../../failures/classify.ts'

const INITIAL_LIMIT = 4
/** The limit grows by one whenever writes have waited this long, so that hanging writes cannot block the others. */
const GROWTH_INTERVAL_MS = 1000

/** The permission to send one attempt. */
export interface WritePermit {
  /** Call this exactly once, with the attempt's result if it has one. */
  release(result?: AttemptResponse): void
}

interface Waiter {
  /** The write's own `maxConcurrentWrites`. Sessions that share a limit can have different values. */
  readonly max: number
  admit(place: WritePermit): void
}

export class WriteLimit {
  readonly #clock: Clock
  readonly #retries = new Fifo<Waiter>()
  readonly #firstAttempts = new Fifo<Waiter>()
  #limit = INITIAL_LIMIT
  #inFlight = 0
  #cuts = 0
  #growsWithSuccess = true
  /** The waiting time until the limit next grows. It carries over if the queue is briefly empty. */
  #untilGrowthMs = GROWTH_INTERVAL_MS
  #growthTimer: { readonly startedAt: number; cancel(): void } | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Returns a place if the write need not wait. */
  tryAcquire(max: number): WritePermit | undefined {
    return !this.#next && this.#hasRoom(max) ? this.#occupy() : undefined
  }

  /** Waits for a place. Rejects when `signal` aborts. */
  acquire(max: number, goesFirst: boolean, signal: AbortSignal | undefined): Promise<WritePermit> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted()
      const queue = goesFirst ? this.#retries : this.#firstAttempts
      const waiter: Waiter = {
        max,
        admit(place) {
          queue.delete(waiter)
          removeAbortListener()
          resolve(place)
        },
      }
      const removeAbortListener = onAbort(signal, () => {
        queue.delete(waiter)
        reject(signal!.reason as Error)
        this.#admitWaiting()
      })
      queue.add(waiter)
      this.#admitWaiting()
    })
  }

  get #next(): Waiter | undefined {
    return this.#retries.first ?? this.#firstAttempts.first
  }

  /** Whether a write is waiting, and the limit is below that write's maximum. */
  get #mayGrow(): boolean {
    return this.#limit < (this.#next?.max ?? 0)
  }

  #hasRoom(max: number): boolean {
    return this.#inFlight < Math.min(this.#limit, max)
  }

  #occupy(): WritePermit {
    const cutsBefore = this.#cuts
    this.#inFlight++
    return {
      release: (result) => {
        if (result) this.#adjust(result, cutsBefore)
        this.#inFlight--
        this.#admitWaiting()
      },
    }
  }

  #adjust({ outcome, classification }: AttemptResponse, cutsBefore: number): void {
    // A lagging cache's 429 says nothing about our concurrency.
    const isThrottled = outcome.kind === 'throttled' && !classification.cache
    // An attempt from before the latest cut belongs to the overload that caused that cut.
    if (isThrottled && cutsBefore === this.#cuts) this.#cut()
    const isProcessed = classification.isServing && !classification.isThrottled
    if (isProcessed && this.#growsWithSuccess && this.#mayGrow) this.#limit++
  }

  #cut(): void {
    this.#cuts++
    this.#limit = Math.max(1, Math.floor(this.#inFlight / 2))
    // If a lone write is refused, our concurrency was not the cause.
    this.#growsWithSuccess = this.#inFlight === 1
    this.#resetGrowth()
  }

  #admitWaiting(): void {
    for (let next = this.#next; next && this.#hasRoom(next.max); next = this.#next) next.admit(this.#occupy())
    if (!this.#mayGrow) return this.#pauseGrowth()
    this.#growthTimer ??= {
      startedAt: monotonicNow(this.#clock),
      cancel: startTimer(this.#clock, () => this.#growWithTime(), this.#untilGrowthMs),
    }
  }

  #growWithTime(): void {
    this.#limit++
    this.#resetGrowth()
    this.#admitWaiting()
  }

  #pauseGrowth(): void {
    if (!this.#growthTimer) return
    this.#untilGrowthMs -= monotonicNow(this.#clock) - this.#growthTimer.startedAt
    this.#growthTimer.cancel()
    this.#growthTimer = undefined
  }

  #resetGrowth(): void {
    this.#pauseGrowth()
    this.#untilGrowthMs = GROWTH_INTERVAL_MS
  }
}

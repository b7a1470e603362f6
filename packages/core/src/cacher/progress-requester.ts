import { monotonicNow, type Clock, type TimerHandle } from '../lib/timers.ts'

/**
 * Minimum interval between progress requests, in milliseconds
 * (`pkg/storage/cacher/progress/watch_progress.go: progressRequestPeriod`).
 */
const progressRequestPeriod = 100

/** Options of {@link ConditionalProgressRequester}. */
export interface ProgressRequesterOptions {
  readonly clock: Clock
  /** Requests a progress notification, which arrives on the storage watch. */
  readonly request: () => Promise<void>
  /** Called when a request fails. The next request is still sent on schedule. */
  readonly onError?: (error: unknown) => void
  /** The interval between requests, in milliseconds. Default {@link progressRequestPeriod}. */
  readonly period?: number
  /**
   * If true, a progress request is sent as soon as a read starts waiting, unless an earlier request is still pending.
   * Use it with in-process storage, where requests are cheap. Default false.
   */
  readonly eager?: boolean
}

/**
 * Requests progress notifications from storage while reads are waiting for the cache
 * (`pkg/storage/cacher/progress/watch_progress.go: ConditionalProgressRequester`). An idle resource has no events, so
 * its cache needs such a notification to catch up with writes to other resources. The timer runs only while a read is
 * waiting.
 */
export class ConditionalProgressRequester {
  readonly #clock: Clock
  readonly #request: () => Promise<void>
  readonly #onError: ((error: unknown) => void) | undefined
  readonly #period: number
  readonly #eager: boolean
  #waiting = 0
  #last: number
  #notified = true
  #timer: TimerHandle | undefined
  #stopped = false

  constructor(options: ProgressRequesterOptions) {
    this.#clock = options.clock
    this.#request = options.request
    this.#onError = options.onError
    this.#period = options.period ?? progressRequestPeriod
    this.#eager = options.eager ?? false
    this.#last = monotonicNow(this.#clock)
  }

  /** Registers a waiting read. */
  add(): void {
    this.#waiting++
    if (this.#stopped) return
    if (this.#eager && this.#notified) this.#send()
    else if (this.#timer === undefined) this.#schedule()
  }

  /** Unregisters a waiting read. */
  remove(): void {
    this.#waiting--
    if (this.#waiting === 0) this.#disarm()
  }

  /** Marks the last progress request as complete. It is called whenever the storage watch reports a resourceVersion. */
  answered(): void {
    this.#notified = true
  }

  /** Stops sending requests. Idempotent. */
  stop(): void {
    this.#stopped = true
    this.#disarm()
  }

  #schedule(): void {
    const wait = this.#last + this.#period - monotonicNow(this.#clock)
    if (wait <= 0) this.#send()
    else this.#timer = this.#clock.setTimeout(() => this.#due(), wait)
  }

  #due(): void {
    this.#timer = undefined
    if (this.#waiting > 0 && !this.#stopped) this.#schedule()
  }

  #send(): void {
    this.#disarm()
    this.#last = monotonicNow(this.#clock)
    this.#notified = false
    // Set the timer before sending the request. The notification may arrive synchronously and resume all waiting reads,
    // and `remove()` must then find the timer to clear it.
    this.#timer = this.#clock.setTimeout(() => this.#due(), this.#period)
    this.#request().catch((error: unknown) => this.#onError?.(error))
  }

  #disarm(): void {
    if (this.#timer === undefined) return
    this.#clock.clearTimeout(this.#timer)
    this.#timer = undefined
  }
}

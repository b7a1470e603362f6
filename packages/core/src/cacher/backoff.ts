import { monotonicNow, type Clock } from '../lib/timers.ts'

/** Options of {@link Backoff}, in milliseconds. */
export interface BackoffOptions {
  readonly clock: Clock
  readonly initial: number
  readonly max: number
  /** The delay resets to `initial` if `next()` is not called for this long. */
  readonly resetAfter: number
  /** Random source for jitter, from 0 to 1. Default `Math.random`. */
  readonly random?: () => number
}

/** Capped exponential backoff with up to 100% jitter (`apimachinery: pkg/util/wait/backoff.go`). */
export class Backoff {
  readonly #options: BackoffOptions
  #next: number
  #lastUse: number

  constructor(options: BackoffOptions) {
    this.#options = options
    this.#next = options.initial
    this.#lastUse = monotonicNow(options.clock)
  }

  /** Returns the next delay, in milliseconds. */
  next(): number {
    const { clock, initial, max, resetAfter, random = Math.random } = this.#options
    const now = monotonicNow(clock)
    if (now - this.#lastUse > resetAfter) this.#next = initial
    this.#lastUse = now
    const base = this.#next
    this.#next = Math.min(base * 2, max)
    return base * (1 + random())
  }
}

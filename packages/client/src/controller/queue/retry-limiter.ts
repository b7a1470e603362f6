import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import { KeyQueue } from './key-queue.ts'

/** A burst may use this many seconds' worth of retries, as in client-go (10 per second, with a burst of 100). */
const BURST_SECONDS = 10

/**
 * Releases keys for retry in order, at a limited rate. A key counts against the rate only when it is released. A key
 * that is removed while waiting therefore does not delay the others.
 */
export class RetryLimiter {
  readonly #clock: Clock
  readonly #intervalMs: number
  readonly #burstMs: number
  readonly #onAllowed: (key: string) => void
  readonly #waiting = new KeyQueue<true>()
  #nextAllowedAt = -Infinity
  #cancelTimer: (() => void) | undefined

  constructor(clock: Clock, perSecond: number, onAllowed: (key: string) => void) {
    this.#clock = clock
    this.#intervalMs = 1000 / perSecond
    this.#burstMs = Math.max(0, BURST_SECONDS * 1000 - this.#intervalMs)
    this.#onAllowed = onAllowed
  }

  add(key: string): void {
    this.#waiting.add(key, true)
    if (!this.#cancelTimer) this.#release()
  }

  /** Returns whether the key was waiting. */
  remove(key: string): boolean {
    return this.#waiting.remove(key) ?? false
  }

  clear(): void {
    this.#waiting.clear()
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
  }

  readonly #release = (): void => {
    const now = monotonicNow(this.#clock)
    this.#cancelTimer = undefined
    this.#nextAllowedAt = Math.max(this.#nextAllowedAt, now - this.#burstMs)
    while (this.#waiting.size > 0 && this.#nextAllowedAt <= now) {
      this.#nextAllowedAt += this.#intervalMs
      this.#onAllowed(this.#waiting.shift()![0])
    }
    if (this.#waiting.size > 0) this.#cancelTimer = startTimer(this.#clock, this.#release, this.#nextAllowedAt - now)
  }
}

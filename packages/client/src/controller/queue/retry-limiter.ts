import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import { KeyLine } from './key-line.ts'

/** client-go's default allows 10 retries a second, and 100 at once. */
const BURST_SECONDS = 10

/**
 * Passes keys on at a limited rate, in order. A key uses the budget only when it is passed on, so one that a change
 * triggers in the meantime does not delay the others.
 */
export class RetryLimiter {
  readonly #clock: Clock
  readonly #intervalMs: number
  readonly #burstMs: number
  readonly #onAllowed: (key: string) => void
  readonly #waiting = new KeyLine<true>()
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

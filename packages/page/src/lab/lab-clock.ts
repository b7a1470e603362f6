import { systemClock } from '@freshread/core'
import { pause } from '@freshread/core/apiserver'

const TICK_MS = 10
/** The most that the time between two ticks counts for. */
const MAX_TICK_MS = 25

/**
 * The clock of the timed controls. It stops while the worker cannot run its timers. On a busy machine, a control would
 * otherwise overtake the requests that are meant to come before it.
 */
export class LabClock {
  readonly #ended: AbortSignal
  #elapsedMs = 0
  #tickedAt = performance.now()

  /** @param ended stops the clock, and ends every wait */
  constructor(ended: AbortSignal) {
    this.#ended = ended
    const timer = setInterval(() => this.now(), TICK_MS)
    ended.addEventListener('abort', () => clearInterval(timer))
  }

  /** The milliseconds since the start. */
  now(): number {
    const tickedAt = performance.now()
    this.#elapsedMs += Math.min(tickedAt - this.#tickedAt, MAX_TICK_MS)
    this.#tickedAt = tickedAt
    return this.#elapsedMs
  }

  /** Waits until `now()` has reached `ms`. */
  async reach(ms: number): Promise<void> {
    while (this.now() < ms && !this.#ended.aborted) await pause(systemClock, ms - this.now(), this.#ended)
  }
}

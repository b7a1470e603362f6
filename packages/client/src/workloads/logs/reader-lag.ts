import { type Clock, monotonicNow } from '../../lib/clock.ts'

const MAX_LAG_MS = 1000

/**
 * Estimates how far a slow reader lags behind its stream. By the time that it reaches the end, the node may have
 * removed the log, so the end cannot be checked.
 */
export class ReaderLag {
  readonly #clock: Clock
  #lagMs = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get isLarge(): boolean {
    return this.#lagMs > MAX_LAG_MS
  }

  /** Passes the stream through. Time spent in the consumer adds to the lag, and time spent waiting for data reduces it. */
  async *measure<T>(stream: AsyncIterable<T> | Iterable<T>): AsyncGenerator<T> {
    let since = monotonicNow(this.#clock)
    const count = (sign: number): void => {
      const now = monotonicNow(this.#clock)
      this.#lagMs = Math.max(0, this.#lagMs + sign * (now - since))
      since = now
    }
    for await (const value of stream) {
      count(-1)
      yield value
      count(1)
    }
    count(-1)
  }
}

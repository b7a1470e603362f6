import { type Clock, monotonicNow } from '../../lib/clock.ts'

const MAX_LAG_MS = 1000

/**
 * Estimates how far a slow reader lags behind a log stream. The node may remove the log before such a reader finishes,
 * and the client can then no longer check that the log was complete.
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

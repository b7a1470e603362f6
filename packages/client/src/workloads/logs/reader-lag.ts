import { type Clock, monotonicNow } from '../../lib/clock.ts'

const MAX_LAG_MS = 1000

/** Estimates how far a slow reader is behind its stream. Such a reader sees a cut too late to ask the node about it. */
export class ReaderLag {
  readonly #clock: Clock
  #lagMs = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get isLarge(): boolean {
    return this.#lagMs > MAX_LAG_MS
  }

  /** The reader's time adds to the lag, and the time spent waiting for the stream reduces it. */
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

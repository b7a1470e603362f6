import { setBackgroundTimer, type Clock, type TimerHandle } from '../clock.ts'

/** How often the storage is asked what it has compacted, in milliseconds (`pkg/storage/cacher/compactor.go`). */
const compactorPollPeriod = 15_000

/** Options of {@link CacheCompactor}. */
export interface CacheCompactorOptions {
  readonly clock: Clock
  /** The highest revision the storage knows to be compacted; 0 for none. */
  readonly compactRevision: () => number
  /** Drops what lies below. */
  readonly compact: (revision: number) => void
  /** Milliseconds; default {@link compactorPollPeriod}. */
  readonly period?: number | undefined
}

/** Lets go of past states that the storage has let go of (`pkg/storage/cacher/compactor.go: compactor`). */
export class CacheCompactor {
  readonly #options: CacheCompactorOptions
  #timer: TimerHandle | undefined
  #last = 0

  constructor(options: CacheCompactorOptions) {
    this.#options = options
    this.#schedule()
  }

  /** The highest compaction that was followed. */
  get compactRevision(): number {
    return this.#last
  }

  /** Idempotent. */
  stop(): void {
    this.#options.clock.clearTimeout(this.#timer)
  }

  /** Follows the storage now, and not only when the period is over. */
  follow(): void {
    const revision = this.#options.compactRevision()
    if (revision <= this.#last) return
    this.#options.compact(revision)
    this.#last = revision
  }

  #schedule(): void {
    const { clock, period = compactorPollPeriod } = this.#options
    const poll = (): void => {
      this.follow()
      this.#schedule()
    }
    this.#timer = setBackgroundTimer(clock, poll, period)
  }
}

import { setBackgroundTimer, type Clock, type TimerHandle } from '../lib/timers.ts'

/** How often to poll storage for its compacted revision, in milliseconds (`pkg/storage/cacher/compactor.go`). */
const compactorPollPeriod = 15_000

/** Options of {@link CacheCompactor}. */
export interface CacheCompactorOptions {
  readonly clock: Clock
  /** Returns the storage's compacted revision, or 0 if no compaction is known. */
  readonly compactRevision: () => number
  /** Drops the cache's snapshots below `revision`. */
  readonly compact: (revision: number) => void
  /** The polling period, in milliseconds. Default {@link compactorPollPeriod}. */
  readonly period?: number | undefined
}

/** Drops snapshots of revisions that storage has compacted (`pkg/storage/cacher/compactor.go: compactor`). */
export class CacheCompactor {
  readonly #options: CacheCompactorOptions
  #timer: TimerHandle | undefined
  #last = 0

  constructor(options: CacheCompactorOptions) {
    this.#options = options
    this.#schedule()
  }

  /** The latest compaction revision for which the cache's snapshots have been dropped. */
  get compactRevision(): number {
    return this.#last
  }

  /** Stops polling. Idempotent. */
  stop(): void {
    this.#options.clock.clearTimeout(this.#timer)
  }

  /** Applies the storage's latest compaction now, without waiting for the next poll. */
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

import { monotonicNow, type Clock } from '../lib/timers.ts'

/** How often an idle watcher gets a bookmark, in milliseconds (`pkg/storage/cacher/cacher.go: defaultBookmarkFrequency`). */
const defaultBookmarkFrequency = 60_000

/** A watcher that receives bookmarks. */
export interface BookmarkReceiver {
  /** Returns the monotonic time at which the next bookmark is due, or `undefined` if no more bookmarks are needed. */
  nextBookmarkTime(now: number, frequency: number): number | 'immediately' | undefined
}

const bucketSize = 1_000

/**
 * Groups watchers by the second in which their next bookmark is due
 * (`pkg/storage/cacher/cacher.go: watcherBookmarkTimeBuckets`).
 */
export class BookmarkTimeBuckets<R extends BookmarkReceiver> {
  readonly #clock: Clock
  readonly #frequency: number
  readonly #created: number
  readonly #buckets = new Map<number, Set<R>>()
  readonly #bucketOf = new Map<R, number>()
  /** The index of the first bucket that `popExpired` has not processed yet. */
  #start = 0

  constructor(clock: Clock, frequency: number = defaultBookmarkFrequency) {
    this.#clock = clock
    this.#frequency = frequency
    this.#created = monotonicNow(clock)
  }

  /** The number of watchers that have a bookmark scheduled. */
  get size(): number {
    return this.#bucketOf.size
  }

  /** The monotonic time at which the earliest bucket is due, or `Infinity` if there are no watchers. */
  get nextDueAt(): number {
    return this.#created + Math.min(...this.#buckets.keys()) * bucketSize
  }

  /** Schedules the watcher's next bookmark. Returns false if it needs no more bookmarks. */
  add(watcher: R): boolean {
    const now = monotonicNow(this.#clock)
    const time = watcher.nextBookmarkTime(now, this.#frequency)
    if (time === undefined) return false
    const bucket = time === 'immediately' ? this.#start : Math.max(this.#start, this.#bucket(time))
    const watchers = this.#buckets.getOrInsertComputed(bucket, () => new Set())
    watchers.add(watcher)
    this.#bucketOf.set(watcher, bucket)
    return true
  }

  delete(watcher: R): void {
    const bucket = this.#bucketOf.get(watcher)
    if (bucket === undefined) return
    this.#bucketOf.delete(watcher)
    const watchers = this.#buckets.get(bucket)
    watchers?.delete(watcher)
    if (watchers?.size === 0) this.#buckets.delete(bucket)
  }

  /** Removes and returns the watchers whose bookmark is due. */
  popExpired(): R[] {
    const current = this.#bucket(monotonicNow(this.#clock))
    const due: R[] = []
    if (current < this.#start) return due
    const buckets = [...this.#buckets.keys()].filter((bucket) => bucket <= current).sort((a, b) => a - b)
    for (const bucket of buckets) {
      for (const watcher of this.#buckets.get(bucket)!) {
        due.push(watcher)
        this.#bucketOf.delete(watcher)
      }
      this.#buckets.delete(bucket)
    }
    this.#start = current + 1
    return due
  }

  #bucket(time: number): number {
    return Math.trunc((time - this.#created) / bucketSize)
  }
}

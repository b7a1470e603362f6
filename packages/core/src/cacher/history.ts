import { newResourceExpired } from '../apimachinery/api-errors.ts'

/**
 * How long the history aims to keep events, in milliseconds
 * (`pkg/storage/cacher/cacher.go: DefaultEventFreshDuration`).
 */
export const defaultEventFreshDuration = 75_000

/** Minimum capacity of the ring buffer (`watch_cache_history.go: defaultLowerBoundCapacity`). */
const defaultLowerBoundCapacity = 100

/**
 * Maximum capacity of the ring buffer when `eventFreshDuration` has its default value
 * (`watch_cache_history.go: defaultUpperBoundCapacity`).
 */
const defaultUpperBoundCapacity: number = 102_400

/** Minimum capacity of a watcher's queues (`watch_cache_history.go: minWatchChanSize`). */
const minWatchChanSize = 10
const maxWatchChanSizeWithIndexAndTrigger = 10
const maxWatchChanSizeWithIndexWithoutTrigger = 1000
const maxWatchChanSizeWithoutIndex = 100

/** The fields that the history needs from an event. */
export interface HistoryEvent {
  readonly resourceVersion: number
  /** When the event was received, in milliseconds since the epoch. */
  readonly recordTime: number
  /** The estimated size, in bytes, of the object's previous version. Only this event keeps that version in memory. */
  readonly retainedBytes?: number
}

/** Options of {@link WatchCacheHistory}. */
export interface HistoryOptions {
  /** How long events should be kept, in milliseconds. Default {@link defaultEventFreshDuration}. */
  readonly eventFreshDuration?: number
  /**
   * A full ring halves down to this size if three quarters of its events are older than `eventFreshDuration`.
   * Default: 100, or `upperBoundCapacity` if that is less.
   */
  readonly lowerBoundCapacity?: number
  /** A full ring doubles up to this size if all its events are within `eventFreshDuration`. */
  readonly upperBoundCapacity?: number
  /** The initial capacity. Default: `lowerBoundCapacity`. */
  readonly capacity?: number
  /**
   * The approximate memory limit of the history, in bytes. When the events' `retainedBytes` add up to more, the oldest
   * events are dropped. Default: no limit, like kube-apiserver.
   */
  readonly maxBytes?: number
  /** Called when the capacity changes, and once at construction with `from` set to 0. */
  readonly onResize?: (to: number, from: number) => void
}

/** A range of history indexes, `[start, end)`. */
export interface HistoryRange {
  readonly start: number
  readonly end: number
}

/**
 * A ring buffer of recent events, for watches that start at an older resourceVersion
 * (`pkg/storage/cacher/watch_cache_history.go`). It resizes to cover about {@link HistoryOptions.eventFreshDuration}.
 * Event indexes only increase, and events below {@link WatchCacheHistory.startIndex} have been dropped.
 */
export class WatchCacheHistory<E extends HistoryEvent> {
  readonly #eventFreshDuration: number
  readonly #lower: number
  readonly #upper: number
  readonly #onResize: ((to: number, from: number) => void) | undefined
  /** The ring buffer. It is not preallocated, because most resources have few events. */
  #ring: (E | undefined)[] = []
  #capacity: number
  readonly #maxBytes: number
  #bytes = 0
  #start = 0
  #end = 0
  #removedSinceRelist = false

  constructor(options: HistoryOptions = {}) {
    this.#eventFreshDuration = options.eventFreshDuration ?? defaultEventFreshDuration
    this.#upper = options.upperBoundCapacity ?? capacityUpperBound(this.#eventFreshDuration)
    this.#lower = options.lowerBoundCapacity ?? Math.min(defaultLowerBoundCapacity, this.#upper)
    this.#maxBytes = options.maxBytes ?? Infinity
    this.#onResize = options.onResize
    this.#capacity = options.capacity ?? this.#lower
    this.#onResize?.(this.capacity, 0)
  }

  get capacity(): number {
    return this.#capacity
  }

  /** Index of the oldest event kept. */
  get startIndex(): number {
    return this.#start
  }

  /** Index that the next event gets. */
  get endIndex(): number {
    return this.#end
  }

  get length(): number {
    return this.#end - this.#start
  }

  get isFull(): boolean {
    return this.#end === this.#start + this.#capacity
  }

  get oldest(): E | undefined {
    return this.#start === this.#end ? undefined : this.at(this.#start)
  }

  /** Returns the event at `index`, which must not have been dropped. */
  at(index: number): E {
    return this.#ring[index % this.#capacity]!
  }

  /** Appends an event and returns its index. */
  append(event: E): number {
    this.#resize(event.recordTime)
    this.#bytes += event.retainedBytes ?? 0
    while (this.isFull || (this.#bytes > this.#maxBytes && this.length > 0)) this.#dropOldest()
    this.#ring[this.#end % this.#capacity] = event
    return this.#end++
  }

  #dropOldest(): void {
    this.#bytes -= this.at(this.#start).retainedBytes ?? 0
    this.#ring[this.#start++ % this.#capacity] = undefined
    this.#removedSinceRelist = true
  }

  /** Drops all events after a relist. Event indexes do not restart at 0. */
  reset(): void {
    this.#start = this.#end
    this.#bytes = 0
    this.#removedSinceRelist = false
    this.#ring.fill(undefined)
  }

  /**
   * Returns the index range of the events after `resourceVersion`. Throws 410 Expired if any of those events has been
   * dropped (`watch_cache_history.go: getAllEventsSinceLocked`).
   *
   * @param listResourceVersion the resourceVersion of the list that last filled the cache, or 0 if it was never filled
   */
  eventsSince(resourceVersion: bigint | number, listResourceVersion: number): HistoryRange {
    let oldest: number
    if (listResourceVersion > 0 && !this.#removedSinceRelist) {
      // The history has every event since the list that filled the cache, so a watch can start at that list's version.
      oldest = listResourceVersion + 1
    } else if (this.length > 0) {
      oldest = this.at(this.#start).resourceVersion
    } else {
      throw new Error("watch cache isn't correctly initialized")
    }
    if (resourceVersion < oldest - 1) {
      throw newResourceExpired(`too old resource version: ${resourceVersion} (${oldest - 1})`)
    }
    let low = this.#start
    let high = this.#end
    while (low < high) {
      const middle = Math.floor((low + high) / 2)
      if (this.at(middle).resourceVersion > resourceVersion) high = middle
      else low = middle + 1
    }
    return { start: low, end: this.#end }
  }

  /**
   * Returns the capacity for a new watcher's queues: about one second of events, within fixed limits
   * (`watch_cache_history.go: suggestedWatchChannelSize`).
   */
  suggestedWatchChannelSize(indexExists: boolean, triggerUsed: boolean): number {
    const maxSize = !indexExists
      ? maxWatchChanSizeWithoutIndex
      : triggerUsed
        ? maxWatchChanSizeWithIndexAndTrigger
        : maxWatchChanSizeWithIndexWithoutTrigger
    const perSecond = Math.ceil(this.capacity / (this.#eventFreshDuration / 1000))
    return Math.min(Math.max(perSecond, minWatchChanSize), maxSize)
  }

  #resize(now: number): void {
    if (!this.isFull) return
    const capacity = this.capacity
    if (now - this.at(this.#start).recordTime < this.#eventFreshDuration) {
      // Unlike upstream, the options can set an initial capacity above the upper bound. The bound then wins.
      const bounded = Math.min(capacity * 2, this.#upper)
      if (bounded !== capacity) this.#setCapacity(bounded)
    } else if (now - this.at(this.#end - Math.floor(capacity / 4)).recordTime > this.#eventFreshDuration) {
      // At least three quarters of the events are older than `eventFreshDuration`, so halve the capacity.
      const smaller = Math.max(Math.floor(capacity / 2), this.#lower)
      if (smaller < capacity) this.#setCapacity(smaller)
    }
  }

  #setCapacity(capacity: number): void {
    const from = this.capacity
    const ring = Array.from<E | undefined>({ length: capacity })
    while (this.length > capacity) this.#dropOldest()
    for (let index = this.#start; index < this.#end; index++) ring[index % capacity] = this.at(index)
    this.#ring = ring
    this.#capacity = capacity
    this.#onResize?.(capacity, from)
  }
}

/**
 * Returns the maximum capacity of a history that keeps events for `eventFreshDuration` milliseconds
 * (`watch_cache_history.go: capacityUpperBound`). The maximum grows in proportion to the duration, by a factor that is
 * rounded up to a power of two. For example, three times the default duration gives four times the default maximum.
 */
export function capacityUpperBound(eventFreshDuration: number): number {
  if (eventFreshDuration <= defaultEventFreshDuration) return defaultUpperBoundCapacity
  const doublings = Math.ceil(Math.log2(eventFreshDuration / defaultEventFreshDuration))
  // Allow at most 14 doublings, so that the capacity fits in 31 bits.
  return defaultUpperBoundCapacity * 2 ** Math.min(doublings, 14)
}

import type { KubeObject } from '../apimachinery/types.ts'
import type { WatchCacheEvent, StoreElement } from './event.ts'
import type { HistoryRange, WatchCacheHistory } from './history.ts'

/** How many events are copied out of the history at once (`pkg/storage/cacher/watch_cache_interval.go: bufferSize`). */
const intervalBatchSize = 100

/** An initial event of a watch: either a replayed event, or an existing object that is sent as ADDED. */
export type IntervalItem<T extends KubeObject = KubeObject> = WatchCacheEvent<T> | StoreElement<T>

/**
 * The events that a watch sends before live events (`pkg/storage/cacher/watch_cache_interval.go: watchCacheInterval`).
 * The set of events is fixed when the watch starts, but they are read lazily, as the client consumes them.
 */
export interface WatchCacheInterval<T extends KubeObject = KubeObject> {
  /**
   * If the interval lists existing objects, this is the resourceVersion of their snapshot. If it replays events, this
   * is the resourceVersion after which the replay starts.
   */
  readonly resourceVersion: number
  /** Returns the next item, or `undefined` at the end. Throws if the history has dropped the item. */
  next(): IntervalItem<T> | undefined
}

/** Replays events from the history. They are copied in batches, so a slow watch keeps at most one batch in memory. */
export class HistoryInterval<T extends KubeObject = KubeObject> implements WatchCacheInterval<T> {
  readonly resourceVersion: number
  readonly #history: WatchCacheHistory<WatchCacheEvent<T>>
  readonly #end: number
  #start: number
  #batch: (WatchCacheEvent<T> | undefined)[] = []
  #position = 0

  constructor(history: WatchCacheHistory<WatchCacheEvent<T>>, range: HistoryRange, resourceVersion: number) {
    this.#history = history
    this.#start = range.start
    this.#end = range.end
    this.resourceVersion = resourceVersion
  }

  next(): WatchCacheEvent<T> | undefined {
    if (this.#position === this.#batch.length && !this.#refill()) return undefined
    const event = this.#batch[this.#position]
    // Clear the slot so that the event can be garbage collected before the next batch.
    this.#batch[this.#position++] = undefined
    return event
  }

  #refill(): boolean {
    if (this.#start === this.#end) {
      this.#batch = []
      this.#position = 0
      return false
    }
    if (this.#start < this.#history.startIndex) {
      throw new Error(`cache interval invalidated, interval startIndex: ${this.#start}`)
    }
    const until = Math.min(this.#end, this.#start + intervalBatchSize)
    this.#batch = []
    for (let index = this.#start; index < until; index++) this.#batch.push(this.#history.at(index))
    this.#start = until
    this.#position = 0
    return true
  }
}

/** Iterates over a snapshot's objects in key order. The objects are listed lazily, on the first call of `next()`. */
export class StateInterval<T extends KubeObject = KubeObject> implements WatchCacheInterval<T> {
  readonly resourceVersion: number
  #list: (() => readonly StoreElement<T>[]) | undefined
  #elements: (StoreElement<T> | undefined)[] = []
  #position = 0

  /** @param list returns the snapshot's elements. It is called at most once */
  constructor(list: () => readonly StoreElement<T>[], resourceVersion: number) {
    this.#list = list
    this.resourceVersion = resourceVersion
  }

  next(): StoreElement<T> | undefined {
    if (this.#list !== undefined) {
      this.#elements = this.#list() as StoreElement<T>[]
      this.#list = undefined
    }
    if (this.#position === this.#elements.length) {
      this.#elements = []
      this.#position = 0
      return undefined
    }
    const element = this.#elements[this.#position]
    this.#elements[this.#position++] = undefined
    return element
  }
}

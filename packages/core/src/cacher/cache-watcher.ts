import { monotonicNow, type Clock } from '../lib/timers.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { CacherMetrics } from './metrics.ts'
import type { Watch, WatchEvent } from '../storage/storage.ts'
import type { BookmarkReceiver } from './bookmarks.ts'
import { BoundedQueue } from './bounded-queue.ts'
import { toWatchEvent, type ElementFilter } from './convert.ts'
import { WatchCacheEvent } from './event.ts'
import type { WatchCacheInterval } from './interval.ts'
import type { WatchCacheHistory } from './history.ts'
import { Stall } from './stall.ts'
import { errorToStatus } from '../storage/interpret.ts'
import { iterateWatch } from '../storage/store-watch.ts'

/** How long before its deadline a watcher gets a last bookmark, in milliseconds. */
const pretimeout = 2_000

/** Options of {@link CacheWatcher}. */
export interface CacheWatcherOptions<T extends KubeObject> {
  readonly clock: Clock
  readonly metrics: CacherMetrics
  /** The capacity of the input queue and of the result queue. */
  readonly size: number
  readonly filter: ElementFilter<T>
  readonly interval: WatchCacheInterval<T>
  /** Events at or below this resourceVersion are not delivered. */
  readonly requiredResourceVersion: number
  /** The watcher ignores dispatched events whose history index is below this one, because `interval` supplies them. */
  readonly firstIndex: number
  /**
   * The event history from which a slow watcher catches up. If this option is set, a watcher with full queues skips new
   * events instead of blocking the dispatcher, and later reads the skipped events from the history.
   */
  readonly resumeFrom?: WatchCacheHistory<WatchCacheEvent<T>> | undefined
  readonly allowWatchBookmarks: boolean
  /** For a streaming list (WatchList), the resourceVersion of the bookmark that ends the initial events. */
  readonly initialEventsEnd?: number | undefined
  /** The lowest resourceVersion for which a streaming list may send a bookmark. Other kinds of watch pass 0. */
  readonly bookmarkAfterResourceVersion: number
  /** When the watch times out, in milliseconds since the epoch. */
  readonly deadline?: number | undefined
  /** Unregisters the watcher from the cacher. */
  readonly onForget: (watcher: CacheWatcher<T>) => void
}

/** The times at which an event entered and left the input queue. Both are unset if the event bypassed the queue. */
interface QueueTimes {
  enqueuedAt?: number
  dequeuedAt?: number
}

/** An entry of the input queue: a change that passed the watcher's filter, or a bookmark. */
interface InputItem<T extends KubeObject> extends QueueTimes {
  readonly watchEvent: WatchEvent<T>
  readonly event: WatchCacheEvent<T> | undefined
}

/** The result of offering an event to a watcher. */
export type Offer = 'blocked' | 'queued' | 'delivered' | 'dropped'

/**
 * One client's watch (`pkg/storage/cacher/cache_watcher.go: cacheWatcher`).
 *
 * An event moves from the input queue to an in-flight slot, which holds one event, and then to the result queue, which
 * the client reads. The watcher blocks the dispatcher when all three are full. Upstream moves the events in a
 * goroutine. Here, `#pump` moves them synchronously whenever there is room.
 */
export class CacheWatcher<T extends KubeObject = KubeObject> implements Watch<T>, BookmarkReceiver {
  readonly filter: ElementFilter<T>
  readonly allowWatchBookmarks: boolean
  /** Called when the input queue is no longer full, and when the watch ends. */
  onRoom: (() => void) | undefined
  onReadable: (() => void) | undefined

  readonly #clock: Clock
  readonly #metrics: CacherMetrics
  readonly #resumeFrom: WatchCacheHistory<WatchCacheEvent<T>> | undefined
  #stall: Stall<T> | undefined
  #firstIndex: number
  /** The watch's deadline, in monotonic time. */
  readonly #deadline: number | undefined
  readonly #bookmarkAfter: number
  readonly #onForget: (watcher: CacheWatcher<T>) => void
  readonly #input: BoundedQueue<InputItem<T>>
  readonly #result: BoundedQueue<WatchEvent<T>>
  #inFlight: InputItem<T> | undefined
  #interval: WatchCacheInterval<T> | undefined
  #initialEventsEnd: number | undefined
  /** The version at which the watch started, or that of the last replayed event. Bookmarks below it are dropped. */
  #resourceVersion: number
  readonly #requiredResourceVersion: number
  #initEvents = 0
  #bookmarkState: 'waiting' | 'received' | 'sent'
  /** Whether the watcher has stopped accepting events. */
  #stopped = false
  /** Whether a stopped watcher still delivers its queued events. */
  #draining = false
  /** Whether the watcher has stopped moving events to the result queue. */
  #done = false
  /** True while `#pump` runs. It prevents nested calls of `#pump`, and delays `onReadable` until `#pump` finishes. */
  #pumping = false

  constructor(options: CacheWatcherOptions<T>) {
    this.filter = options.filter
    this.allowWatchBookmarks = options.allowWatchBookmarks
    this.#clock = options.clock
    this.#metrics = options.metrics
    this.#firstIndex = options.firstIndex
    this.#resumeFrom = options.resumeFrom
    this.#deadline = options.deadline && options.deadline - options.clock.now() + monotonicNow(options.clock)
    this.#bookmarkAfter = options.bookmarkAfterResourceVersion
    this.#onForget = options.onForget
    this.#input = new BoundedQueue(options.size)
    this.#result = new BoundedQueue(options.size)
    this.#interval = options.interval
    this.#initialEventsEnd = options.initialEventsEnd
    this.#requiredResourceVersion = Math.max(options.requiredResourceVersion, options.interval.resourceVersion)
    this.#resourceVersion = this.#requiredResourceVersion
    this.#bookmarkState = this.#bookmarkAfter > 0 ? 'waiting' : 'sent'
  }

  get stopped(): boolean {
    return this.#stopped
  }

  get ended(): boolean {
    return this.#done && this.#result.length === 0
  }

  /** Whether the bookmark that ends the initial events has been queued, but has not reached the result queue yet. */
  get bookmarkReceived(): boolean {
    return this.#bookmarkState === 'received'
  }

  /** Starts delivering the initial events. */
  start(): void {
    this.#pump()
  }

  poll(): WatchEvent<T> | undefined {
    const event = this.#result.shift()
    if (event === undefined) return undefined
    if (!this.#done) {
      const blocked = this.#input.isFull
      this.#pump(true)
      if (blocked && !this.#input.isFull) this.onRoom?.()
    }
    return event
  }

  stop(): void {
    // The client stopped the watch, so discard its unread events.
    this.#result.clear()
    this.forget(false)
  }

  [Symbol.asyncIterator](): AsyncIterator<WatchEvent<T>> {
    return iterateWatch(this)
  }

  /**
   * Offers an event to this watcher. `watchEvent` is the form of the event that the client receives. Returns `blocked`
   * if the input queue is full (`cache_watcher.go: nonblockingAdd`). With `resumeFrom`, the watcher stalls and returns
   * `dropped` instead.
   */
  offer(event: WatchCacheEvent<T>, watchEvent: WatchEvent<T>): Offer {
    if (this.#stopped || this.#stall !== undefined) return 'dropped'
    if (event.index < this.#firstIndex || event.resourceVersion <= this.#requiredResourceVersion) {
      this.#metrics.stalls?.skippedEvents.inc()
      return 'dropped'
    }
    if (this.#interval === undefined && this.#inFlight === undefined && !this.#result.isFull) {
      this.#deliver(watchEvent)
      return 'delivered'
    }
    if (this.#input.isFull) return this.#overflow(event)
    this.#input.push({ watchEvent, event, enqueuedAt: this.#clock.now() })
    // Move the event on to the in-flight slot or the result queue now, if there is room.
    this.#pump()
    return 'queued'
  }

  /** Queues a bookmark. The bookmark is dropped if the input queue is full or its resourceVersion is too old. */
  offerBookmark(resourceVersion: number): void {
    if (this.#stopped || resourceVersion < this.#bookmarkAfter || this.#input.isFull) return
    // A stalled watcher still has to replay the events that it skipped. Drop the bookmark, so that it does not arrive
    // before them.
    if (this.#stall !== undefined) return
    if (this.#bookmarkState === 'waiting') this.#bookmarkState = 'received'
    const watchEvent: WatchEvent<T> = { type: 'BOOKMARK', resourceVersion, initialEventsEnd: false }
    this.#input.push({ watchEvent, event: undefined })
    this.#pump()
  }

  nextBookmarkTime(now: number, frequency: number): number | 'immediately' | undefined {
    if (this.#bookmarkState === 'waiting') return 'immediately'
    const heartbeat = now + frequency
    if (this.#deadline === undefined) return heartbeat
    const time = Math.min(heartbeat, this.#deadline - pretimeout)
    return time < now ? undefined : time
  }

  /**
   * Ends the watch without an error. The client can still read the events in the result queue. If `drain` is true, the
   * client also receives the events in the input queue, unless a later `forget(false)` discards them first.
   */
  forget(drain: boolean): void {
    this.#draining = drain
    this.#onForget(this)
    if (!this.#stopped) {
      this.#stopped = true
      if (drain) return this.#pump()
    }
    if (!drain && !this.#done) this.#finish()
  }

  #overflow(event: WatchCacheEvent<T>): Offer {
    if (this.#resumeFrom === undefined) return 'blocked'
    this.#stall = new Stall(this.#resumeFrom, event)
    this.#metrics.stalls?.total.inc()
    this.#metrics.stalls?.current.add(1)
    return 'dropped'
  }

  #endStall(): void {
    if (this.#stall !== undefined) this.#metrics.stalls?.current.add(-1)
    this.#stall = undefined
  }

  /** Loads the next missed event into the in-flight slot. Ends the watch with 410 if the history has dropped it. */
  #catchUp(stall: Stall<T>): void {
    let event
    try {
      event = stall.next()
    } catch (error) {
      this.#inFlight = { watchEvent: { type: 'ERROR', status: errorToStatus(error) }, event: undefined }
      this.#metrics.terminatedWatchers.inc()
      this.forget(true)
    }
    if (event === undefined) return this.#endStall()
    // This event was read from the history, but the dispatcher may still offer it, or offer an older bookmark. Record
    // the event's index and resourceVersion, so that the watcher ignores such a duplicate or outdated bookmark.
    this.#firstIndex = event.index + 1
    this.#resourceVersion = event.resourceVersion
    const watchEvent = toWatchEvent(event, this.filter)
    if (watchEvent !== undefined) this.#inFlight = { watchEvent, event }
  }

  #finish(): void {
    this.#endStall()
    this.#done = true
    this.#inFlight = undefined
    this.#interval = undefined
    this.#input.clear()
    this.onRoom?.()
    this.#notify()
  }

  /**
   * Moves events to the result queue until that queue is full. `poll()` passes `quietly` to skip the `onReadable`
   * callback, because the client is already reading.
   */
  #pump(quietly: boolean = false): void {
    if (this.#pumping || this.#done) return
    this.#pumping = true
    const wasEmpty = this.#result.length === 0
    while (!this.#done) {
      if (this.#inFlight !== undefined) {
        if (this.#result.isFull) break
        this.#put(this.#inFlight)
        this.#inFlight = undefined
      }
      if (!this.#loadNext()) break
    }
    this.#pumping = false
    if (!quietly && (this.#done || (wasEmpty && this.#result.length > 0))) this.#notify()
  }

  /**
   * Moves the next pending event into the in-flight slot, or discards the event if it is filtered out. Returns false if
   * no event is pending.
   */
  #loadNext(): boolean {
    if (this.#interval !== undefined) return this.#loadInitial()
    const item = this.#input.shift()
    if (item !== undefined) {
      item.dequeuedAt = this.#clock.now()
      if (item.event !== undefined || this.#wantsBookmark(item.watchEvent)) this.#inFlight = item
      return true
    }
    if (this.#stall !== undefined) {
      this.#catchUp(this.#stall)
      return true
    }
    if (this.#stopped && this.#draining) this.#finish()
    return false
  }

  #loadInitial(): boolean {
    let item
    try {
      item = this.#interval!.next()
    } catch {
      // The history has dropped the remaining events. End without an error: the client gets 410 when it reconnects.
      this.#interval = undefined
      this.forget(false)
      return false
    }
    if (item === undefined) {
      this.#interval = undefined
      if (this.#initEvents > 0) this.#metrics.initEvents.inc(this.#initEvents)
      if (this.#initialEventsEnd !== undefined) {
        const watchEvent = {
          type: 'BOOKMARK',
          resourceVersion: this.#initialEventsEnd,
          initialEventsEnd: false,
        } as const
        this.#inFlight = { watchEvent, event: undefined }
      }
      return true
    }
    this.#initEvents++
    if (item instanceof WatchCacheEvent && item.resourceVersion > this.#resourceVersion) {
      this.#resourceVersion = item.resourceVersion
    }
    const watchEvent = toWatchEvent(item, this.filter)
    if (watchEvent !== undefined) this.#inFlight = { watchEvent, event: undefined }
    return true
  }

  /** Whether to deliver a bookmark. It must either advance the resourceVersion or mark the end of the initial events. */
  #wantsBookmark(bookmark: WatchEvent<T>): boolean {
    if (bookmark.type !== 'BOOKMARK') return true
    const { resourceVersion } = bookmark
    return (
      resourceVersion > this.#resourceVersion ||
      (resourceVersion === this.#resourceVersion && this.#bookmarkState !== 'sent')
    )
  }

  #put(item: InputItem<T>): void {
    const { watchEvent, event } = item
    if (watchEvent.type === 'BOOKMARK') {
      // A streaming list marks its first bookmark as the end of the initial events, even if the periodic bookmark timer
      // produced that bookmark.
      const initialEventsEnd = this.#bookmarkState !== 'sent'
      this.#bookmarkState = 'sent'
      this.#result.push({ ...watchEvent, initialEventsEnd })
      return
    }
    this.#result.push(watchEvent)
    if (event !== undefined) observeDispatch(this.#metrics, event, this.#clock.now(), 1, item)
  }

  #deliver(watchEvent: WatchEvent<T>): void {
    this.#result.push(watchEvent)
    if (this.#result.length === 1) this.#notify()
  }

  #notify(): void {
    if (this.#pumping) return
    try {
      this.onReadable?.()
    } catch (error) {
      // An exception in one listener must not stop the dispatch to other watchers.
      queueMicrotask(() => {
        throw error
      })
    }
  }
}

/** Records an event's dispatch latency in the metrics. `times` is the number of watchers that received the event. */
export function observeDispatch(
  metrics: CacherMetrics,
  event: WatchCacheEvent,
  now: number,
  times: number,
  { enqueuedAt = now, dequeuedAt = now }: QueueTimes = {},
): void {
  const { storageToCache, cacheToWatcher, queues, total } = metrics.dispatchDuration
  const seconds = (ms: number): number => Math.max(0, ms) / 1000
  storageToCache.observe(seconds(event.cacheReceived - event.recordTime), times)
  queues?.cacher.observe(seconds(enqueuedAt - event.cacheReceived), times)
  queues?.watcher.observe(seconds(dequeuedAt - enqueuedAt), times)
  cacheToWatcher.observe(seconds(now - (queues === undefined ? event.cacheReceived : dequeuedAt)), times)
  total.observe(seconds(now - event.recordTime), times)
}

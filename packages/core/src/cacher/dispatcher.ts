import { yieldMacrotask } from '../lib/real-time.ts'
import { monotonicNow, type Clock } from '../lib/timers.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { CacherMetrics } from './metrics.ts'
import { observeDispatch, type CacheWatcher } from './cache-watcher.ts'
import { changeFor } from './convert.ts'
import type { WatchCacheEvent } from './event.ts'
import { TimeBudget } from './time-budget.ts'
import type { IndexedWatchers } from './watchers.ts'

/**
 * How many events may wait for dispatch while slow watchers block it. At this limit, the cache stops reading from
 * storage (`pkg/storage/cacher/cacher.go: incoming`).
 */
const incomingQueueSize = 100

/** How many events are dispatched before yielding to the event loop, so that sockets can drain. */
const eventsPerTurn = 256

/**
 * How many times the dispatcher yields to the event loop and retries a watcher whose queue is full. Any further waiting
 * is charged to the {@link TimeBudget} for slow watchers.
 */
const graceTurns = 2

/**
 * Each dispatched event leaves an unused slot at the start of the queue's array. The array is trimmed only once it has
 * at least this many unused slots.
 */
const maxConsumedSlots = 1024

/**
 * The memory limit of the dispatch queue, in bytes. Each queued event keeps the previous version of its object in
 * memory. When those versions exceed this limit, writes yield to the event loop so that the dispatcher can catch up.
 */
const maxBacklogBytes = 16 * 2 ** 20

/** Options of {@link Dispatcher}. */
export interface DispatcherOptions<T extends KubeObject> {
  readonly clock: Clock
  readonly metrics: CacherMetrics
  readonly watchers: IndexedWatchers<T>
  /** Sends the bookmarks that are due. */
  readonly onBookmarks: (resourceVersion: number) => void
  /** How many events may wait for dispatch while slow watchers block it. Default {@link incomingQueueSize}. */
  readonly queueSize?: number | undefined
}

/**
 * A watcher whose full queue rejected an event. `deliver` offers that event again, and returns false if the queue is
 * still full.
 */
interface Blocked<T extends KubeObject> {
  readonly watcher: CacheWatcher<T>
  readonly deliver: () => boolean
}

/**
 * Dispatches each event to the matching watchers, in order (`pkg/storage/cacher/cacher.go: dispatchEvents`).
 *
 * Dispatch is synchronous while every watcher has room. Slow watchers may delay the other watchers and the cache for a
 * small time budget, and are then terminated.
 */
export class Dispatcher<T extends KubeObject = KubeObject> {
  /** Called when slow watchers stop blocking dispatch, so that the reflector can resume reading from storage. */
  onRoom: (() => void) | undefined

  readonly #clock: Clock
  readonly #metrics: CacherMetrics
  readonly #watchers: IndexedWatchers<T>
  readonly #onBookmarks: (resourceVersion: number) => void
  readonly #queueSize: number
  readonly #budget: TimeBudget
  /** The items that wait for dispatch. An item is an event, or the resourceVersion of a progress notification. */
  #queue: (WatchCacheEvent<T> | number)[] = []
  #head = 0
  /** The sum of `retainedBytes` over all events that were queued since the dispatcher was last idle. */
  #backlogBytes = 0
  #running = false
  /** Whether dispatch is waiting for slow watchers, as opposed to yielding to the event loop. */
  #blocked = false
  #bookmarksDue = false
  #eventsSinceYield = 0
  #lastProcessed = 0
  /** Counts relists, so that `#wait` can detect that the cache was reloaded while dispatch was blocked. */
  #epoch = 0
  #closed = false

  constructor(options: DispatcherOptions<T>) {
    this.#clock = options.clock
    this.#metrics = options.metrics
    this.#watchers = options.watchers
    this.#onBookmarks = options.onBookmarks
    this.#queueSize = options.queueSize ?? incomingQueueSize
    this.#budget = new TimeBudget(options.clock)
  }

  /** Whether the cache should pause reading events from storage. */
  get isFull(): boolean {
    return this.#blocked && this.#queue.length - this.#head >= this.#queueSize
  }

  /** Whether the queued events use too much memory. Once true, the value stays true until the queue is empty. */
  get isBacklogged(): boolean {
    return this.#backlogBytes > maxBacklogBytes
  }

  event(event: WatchCacheEvent<T>): void {
    this.#backlogBytes += event.retainedBytes
    this.#queue.push(event)
    if (!this.#running) this.#run()
  }

  /** Records that the cache has reached `resourceVersion`. */
  progress(resourceVersion: number): void {
    if (this.#running) {
      this.#queue.push(resourceVersion)
      return
    }
    this.#processed(resourceVersion)
  }

  /** Discards the queued events after a relist. The relist terminated all watchers, so none needs these events. */
  replaced(resourceVersion: number): void {
    this.#queue = []
    this.#head = 0
    this.#epoch++
    this.#lastProcessed = resourceVersion
  }

  /** Sends the bookmarks that are due. If a dispatch is in progress, they are sent later, between two events. */
  bookmarks(): void {
    if (this.#running) this.#bookmarksDue = true
    else this.#onBookmarks(this.#lastProcessed)
  }

  close(): void {
    this.#closed = true
    this.#queue = []
    this.#head = 0
  }

  #run(): void {
    this.#running = true
    for (;;) {
      this.#sendBookmarks()
      const item = this.#shift()
      if (item === undefined) break
      if (typeof item === 'number') {
        this.#processed(item)
        continue
      }
      const blocked = this.#dispatch(item)
      if (blocked !== undefined) {
        this.#blocked = true
        void this.#wait(item, blocked)
        return
      }
      this.#processed(item.resourceVersion)
      if (++this.#eventsSinceYield >= eventsPerTurn) {
        this.#eventsSinceYield = 0
        void yieldMacrotask().then(() => this.#run())
        return
      }
    }
    this.#running = false
    this.#backlogBytes = 0
  }

  #shift(): WatchCacheEvent<T> | number | undefined {
    if (this.#head === this.#queue.length) return undefined
    const item = this.#queue[this.#head]!
    // Clear the slot so that the event can be garbage collected.
    this.#queue[this.#head++] = 0
    if (this.#head === this.#queue.length) {
      this.#queue = []
      this.#head = 0
    } else if (this.#head >= maxConsumedSlots && this.#head * 2 >= this.#queue.length) {
      this.#queue = this.#queue.slice(this.#head)
      this.#head = 0
    }
    return item
  }

  /**
   * Sends the bookmarks that are due, but never between two events with the same resourceVersion. A client that resumed
   * its watch from a bookmark sent there would miss the second event.
   */
  #sendBookmarks(): void {
    const next = this.#queue[this.#head]
    if (!this.#bookmarksDue || (next !== undefined && versionOf(next) === this.#lastProcessed)) return
    this.#bookmarksDue = false
    this.#onBookmarks(this.#lastProcessed)
  }

  #processed(resourceVersion: number): void {
    this.#lastProcessed = resourceVersion
    this.#metrics.eventsDispatched.inc()
  }

  /** Offers an event to all matching watchers. Returns the blocked watchers, if any. */
  #dispatch(event: WatchCacheEvent<T>): Blocked<T>[] | undefined {
    if (this.#watchers.size === 0) return undefined
    let blocked: Blocked<T>[] | undefined
    let delivered = 0
    for (const group of this.#watchers.concerned(event)) {
      const change = changeFor(event, group.filter)
      if (change === undefined) continue
      const watchEvent = event.toWatchEvent(change)
      for (const watcher of group.watchers) {
        const offer = watcher.offer(event, watchEvent)
        if (offer === 'delivered') delivered++
        else if (offer === 'blocked') {
          blocked ??= []
          blocked.push({ watcher, deliver: () => watcher.offer(event, watchEvent) !== 'blocked' })
        }
      }
    }
    if (delivered > 0) observeDispatch(this.#metrics, event, this.#clock.now(), delivered)
    return blocked
  }

  async #wait(event: WatchCacheEvent<T>, blocked: Blocked<T>[]): Promise<void> {
    const epoch = this.#epoch
    let rest = blocked
    for (let turn = 0; turn < graceTurns && rest.length > 0; turn++) {
      // A watcher's queue may be full only because its client has not run yet. Yield to the event loop, then retry.
      await yieldMacrotask()
      rest = rest.filter(({ deliver }) => !deliver())
    }
    if (rest.length > 0) await this.#spendBudget(rest)
    this.#blocked = false
    this.#eventsSinceYield = 0
    if (this.#closed) {
      this.#running = false
      return
    }
    if (epoch === this.#epoch) this.#processed(event.resourceVersion)
    this.onRoom?.()
    this.#run()
  }

  /**
   * Waits for each blocked watcher to accept the event. All the waits share one time budget. Once the budget is spent,
   * any watcher that is still blocked is terminated.
   */
  async #spendBudget(blocked: readonly Blocked<T>[]): Promise<void> {
    const started = monotonicNow(this.#clock)
    const budget = this.#budget.takeAvailable()
    let expired = budget <= 0
    let wake: (() => void) | undefined
    const timer = this.#clock.setTimeout(() => {
      expired = true
      wake?.()
    }, budget)
    for (const { watcher, deliver } of blocked) {
      while (!deliver()) {
        if (expired) {
          this.#metrics.terminatedWatchers.inc()
          watcher.forget(watcher.bookmarkReceived)
          break
        }
        await new Promise<void>((resolve) => {
          wake = resolve
          watcher.onRoom = resolve
        })
        watcher.onRoom = undefined
      }
    }
    this.#clock.clearTimeout(timer)
    this.#budget.returnUnused(budget - (monotonicNow(this.#clock) - started))
  }
}

function versionOf(item: WatchCacheEvent | number): number {
  return typeof item === 'number' ? item : item.resourceVersion
}

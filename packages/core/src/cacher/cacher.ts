import { checkOptionNames } from '../apimachinery/options.ts'
import { checkCallOptions } from '../storage/call-options.ts'
import { onAbort } from '../lib/signal.ts'
import { systemClock } from '../lib/system-clock.ts'
import { delay, monotonicNow, pause, type Clock, type TimerHandle } from '../lib/timers.ts'
import { newTooManyRequests } from '../apimachinery/api-errors.ts'
import { goJSON } from '../apimachinery/json.ts'
import { utf8Length } from '../apimachinery/names.ts'
import { isTooLargeResourceVersion } from '../apimachinery/guards.ts'
import { newKeyNotFoundError } from '../storage/storage-error.ts'
import { featureGatesOption, type FeatureGates } from '../features/feature-gates.ts'
import { prepareContinueToken } from '../storage/continue-token.ts'
import { hasPathPrefix, prepareKey } from '../storage/key.ts'
import { parseResourceVersion, printListResourceVersion } from '../storage/resource-version.ts'
import { defaultNamespaceScopedAttributes, type SelectionPredicate } from '../storage/selection-predicate.ts'
import type { GroupResource, KubeObject } from '../apimachinery/types.ts'
import { cacherMetrics, type CacherMetrics } from './metrics.ts'
import { MetricsRegistry } from '../metrics/registry.ts'
import type {
  GetOptions,
  ListOptions,
  ListResult,
  CallOptions,
  Storage,
  Watch,
  WatchOptions,
} from '../storage/storage.ts'
import type { StoredObject } from '../storage/stored-object.ts'
import { BookmarkTimeBuckets } from './bookmarks.ts'
import { CacheWatcher } from './cache-watcher.ts'
import type { CacheBeginning, CacherOptions, CacherState, CacherTuning } from './cacher-options.ts'
import { CacheCompactor } from './compactor.ts'
import { Dispatcher } from './dispatcher.ts'
import { defaultEventFreshDuration } from './history.ts'
import { ImmediateWatch } from './immediate-watch.ts'
import { ListerWatcher } from './lister-watcher.ts'
import { checkCacheOptions } from './check-options.ts'
import { newUnreadyError, Ready, type ReadyState } from './ready.ts'
import { Reflector } from './reflector.ts'
import { WatchCache, type ElementRange } from './watch-cache.ts'
import { IndexedWatchers, type WatchScope, type WatchTrigger } from './watchers.ts'

/** Delay before relisting after the storage watch ends, in milliseconds (`pkg/storage/cacher/cacher.go`). */
const restartPause = 1_000

/**
 * The abort reason that `close()` uses. All caches share one Error, because a server closes dozens of caches and
 * capturing a stack trace for each is slow.
 */
const stopped = new Error('apiserver cacher is stopped')

/** The interval between checks for due bookmarks, in milliseconds. Up to 25% jitter is added. */
const bookmarkTick = 1_000

/** How many objects `estimatedSize` samples to estimate the total size of the cached objects. */
const sizeSampleCount = 20

/**
 * The watch cache of one resource (`pkg/storage/cacher/cacher.go: Cacher`). It is updated asynchronously from a storage
 * watch, and serves reads and watches. Each read specifies how fresh its result must be.
 */
export class Cacher<T extends KubeObject = KubeObject> {
  readonly groupResource: GroupResource
  readonly watchCache: WatchCache<T>
  readonly #storage: Storage<T>
  readonly #prefix: string
  readonly #clock: Clock
  readonly #random: () => number
  readonly #metrics: CacherMetrics
  readonly #supportsProgress: () => boolean
  readonly #trigger: WatchTrigger<T> | undefined
  readonly #tuning: CacherTuning
  readonly #onError: ((error: unknown) => void) | undefined
  readonly #ready: Ready
  readonly #watchers: IndexedWatchers<T>
  readonly #dispatcher: Dispatcher<T>
  readonly #bookmarks: BookmarkTimeBuckets<CacheWatcher<T>>
  readonly #compactor: CacheCompactor | undefined
  readonly #watchList: boolean
  readonly #gates: FeatureGates
  /** Delay before the next list and watch, in milliseconds. */
  #startDelay = 0
  #bookmarkTimer: TimerHandle | undefined
  /**
   * The bookmark schedule. A tick occurs every `period` milliseconds after `start`. `awaited` is the number of the tick
   * that the timer is set for.
   */
  #bookmarkTicks = { start: 0, period: 0, awaited: 0 }
  #startedCaching: number
  #run = new AbortController()
  #closed = false
  #caching: Promise<void>

  /** Starts filling the cache. Throws a TypeError for invalid options. */
  constructor(options: CacherOptions<T>) {
    checkCacheOptions('Cacher', options)
    const { storage, tuning = {}, clock = systemClock } = options
    const gates = featureGatesOption(options.featureGates)
    const window = tuning.eventsHistoryWindow ?? defaultEventFreshDuration
    if (!(window >= defaultEventFreshDuration)) {
      throw new TypeError(`tuning.eventsHistoryWindow (${window} ms) must not be below ${defaultEventFreshDuration} ms`)
    }
    this.groupResource = options.groupResource
    this.#storage = storage
    this.#gates = gates
    this.#prefix = options.resourcePrefix
    this.#clock = clock
    this.#random = options.random ?? Math.random
    this.#metrics = cacherMetrics(options.metrics ?? new MetricsRegistry(), options.groupResource, gates)
    this.#supportsProgress = options.supportsProgress ?? (() => true)
    this.#trigger = options.trigger
    this.#tuning = tuning
    this.#onError = options.onError
    this.#watchList = gates.enabled('WatchListClient') && gates.enabled('WatchList')
    this.#ready = new Ready(clock)
    this.#startedCaching = monotonicNow(clock)
    this.#watchers = new IndexedWatchers(options.trigger)
    this.#bookmarks = new BookmarkTimeBuckets(clock, tuning.bookmarkFrequency)
    this.#dispatcher = new Dispatcher({
      clock,
      metrics: this.#metrics,
      watchers: this.#watchers,
      onBookmarks: (resourceVersion) => this.#sendBookmarks(resourceVersion),
      queueSize: tuning.incomingQueueSize,
    })
    dispatchers.set(this, this.#dispatcher)
    const snapshots = gates.enabled('ListFromCacheSnapshot')
    this.watchCache = new WatchCache<T>({
      clock,
      metrics: this.#metrics,
      getAttributes: options.getAttributes ?? defaultNamespaceScopedAttributes,
      indexers: options.indexers,
      snapshots,
      // If `ConsistentListFromCache` is off, waiting reads do not request progress notifications. The cache of an idle
      // resource then advances only when etcd sends its periodic notification.
      supportsProgress: () => this.#supportsProgress() && gates.enabled('ConsistentListFromCache'),
      requestProgress: () => storage.requestWatchProgress(),
      currentResourceVersion: (signal) => storage.currentResourceVersion({ signal }),
      history: { ...tuning.history, eventFreshDuration: window },
      blockTimeout: tuning.blockTimeout,
      progressRequestPeriod: tuning.progressRequestPeriod,
      eagerProgress: tuning.eagerProgress,
      onError: options.onError,
      listener: {
        onEvent: (event) => this.#dispatcher.event(event),
        onProgress: (resourceVersion) => this.#dispatcher.progress(resourceVersion),
        onReplace: (resourceVersion) => this.#replaced(resourceVersion),
      },
    })
    this.#compactor = snapshots
      ? new CacheCompactor({
          clock: options.housekeepingClock ?? clock,
          compactRevision: () => storage.compactRevision(),
          compact: (revision) => this.watchCache.storage.compact(revision),
          period: tuning.compactorPeriod,
        })
      : undefined
    this.#caching = this.#startCaching(options.beginning)
    if (options.beginning !== undefined) this.followCompaction()
  }

  /** Whether reads can be served, and if not, why. */
  get ready(): Ready {
    return this.#ready
  }

  get supportsProgress(): boolean {
    return this.#supportsProgress()
  }

  /** The latest storage compaction revision that the cache has seen, or `undefined` if `ListFromCacheSnapshot` is off. */
  get compactRevision(): number | undefined {
    return this.#compactor?.compactRevision
  }

  /** Drops the snapshots of revisions that storage has compacted, without waiting for the next periodic check. */
  followCompaction(): void {
    this.#compactor?.follow()
  }

  state(): CacherState {
    const { storage, history, freshness, resourceVersion } = this.watchCache
    return {
      ready: this.#ready.isReady,
      resourceVersion,
      listResourceVersion: storage.listResourceVersion,
      objects: storage.size,
      watchers: this.#watchers.size,
      waiters: freshness.waiting,
      historyLength: history.length,
      historyCapacity: history.capacity,
      oldestEvent: history.oldest && {
        resourceVersion: history.oldest.resourceVersion,
        recordTime: history.oldest.recordTime,
      },
      snapshots: storage.snapshotCount,
    }
  }

  /** Estimates the total size of all objects in bytes from a sample (feature gate `SizeBasedListCostEstimate`). */
  estimatedSize(): number {
    const { latest } = this.watchCache.storage
    let [seen, bytes] = [0, 0]
    latest.visit('', '', ({ object }) => {
      bytes += utf8Length(goJSON(object.object))
      return ++seen < sizeSampleCount
    })
    return seen === 0 ? 0 : Math.round((bytes / seen) * latest.size)
  }

  /**
   * Reloads the cache from storage. Open watches end without an error, waiting reads keep waiting, and new reads are
   * rejected until the cache is ready.
   *
   * @param options `delayMs` delays the reload by that many milliseconds, during which the cache is not ready
   */
  restart(options?: { readonly delayMs?: number }): void {
    checkOptionNames('restart', options, { delayMs: true })
    if (this.#closed) return
    this.#startDelay = options?.delayMs ?? 0
    this.#run.abort(new Error('the cache is restarting'))
    this.#ready.setPending()
    this.#terminateAllWatchers()
  }

  /** Ends all watches, rejects waiting reads and stops the timers. Idempotent. */
  async close(): Promise<void> {
    if (!this.#closed) {
      this.#closed = true
      this.#ready.stop()
      this.#run.abort(stopped)
      this.#dispatcher.close()
      this.#compactor?.stop()
      this.#clock.clearTimeout(this.#bookmarkTimer)
      this.#terminateAllWatchers()
      // Reject the waiting reads with the 429 error that a new read would get from the stopped cache.
      this.watchCache.close(() => newUnreadyError(this.#ready.check()))
    }
    await this.#caching
  }

  /** Returns the cached object without waiting. It may be stale. */
  peek(key: string): StoredObject<T> | undefined {
    return this.watchCache.storage.get(key)?.object
  }

  /** Applies the result of a consistency check: snapshots are disabled if it failed, and enabled if it passed. */
  markConsistent(consistent: boolean): void {
    this.watchCache.storage.markConsistent(consistent)
  }

  /** Reads one object at the requested version or later. The caller must check that the cache is ready. */
  async get(key: string, options: GetOptions): Promise<StoredObject<T> | undefined> {
    checkCallOptions('storage.get', options)
    const prepared = prepareKey(this.#prefix, key, false)
    const requested = parseResourceVersion(options.resourceVersion ?? '')
    const { element, resourceVersion } = await this.#traced(options, () =>
      this.watchCache.waitUntilFreshAndGet(requested, prepared, options.signal),
    )
    if (element !== undefined) return element.object
    if (options.ignoreNotFound) return undefined
    throw newKeyNotFoundError(prepared, resourceVersion)
  }

  /** Lists objects at an exact or a minimum resourceVersion, as requested. Throws 429 while the cache is not ready. */
  async getList(key: string, options: ListOptions): Promise<ListResult<T>> {
    checkCallOptions('storage.getList', options)
    const prepared = prepareKey(this.#prefix, key, options.recursive)
    parseResourceVersion(options.resourceVersion)
    this.#requireReady()

    const list = await this.#traced(options, () => this.watchCache.waitUntilFreshAndGetList(prepared, options))
    const { predicate } = options
    const limit = options.resourceVersion === '0' ? 0 : Math.max(0, predicate.limit)
    const { items, examined } = select(list.elements, predicate, limit)
    const hasMore = examined < list.elements.count
    const continuation = prepareContinueToken(
      items.at(-1)?.key ?? '',
      // Before 1.38, the prefix lacks its trailing slash, so the token's start key begins with one.
      this.#gates.isAtLeast('1.38') ? prepared : key,
      list.resourceVersion,
      list.elements.count,
      hasMore,
      predicate,
    )
    if (options.trace !== undefined && list.index !== '') options.trace.index = list.index
    // With a selector, upstream fetches one more object to learn that the list continues.
    this.#metrics.listed(list.index, examined + Number(hasMore && !predicate.empty), items.length)
    return {
      resourceVersion: printListResourceVersion(list.resourceVersion),
      continue: continuation.continue,
      remainingItemCount: continuation.remainingItemCount,
      shardSelector: predicate.shard?.toString(),
      items,
    }
  }

  /**
   * Starts a watch (`pkg/storage/cacher/cacher.go: Watch`). Throws if it cannot start; later failures are ERROR events.
   */
  async watch(key: string, options: WatchOptions): Promise<Watch<T>> {
    checkCallOptions('storage.watch', options)
    const prepared = prepareKey(this.#prefix, key, options.recursive)
    const requested = parseResourceVersion(options.resourceVersion)
    const state = this.#requireReady()

    const { predicate, sendInitialEvents, signal } = options
    const scope = this.#scope(options)
    const triggerValue = this.#triggerValue(predicate)
    const size = this.watchCache.history.suggestedWatchChannelSize(
      this.#trigger !== undefined,
      triggerValue !== undefined,
    )
    const watchList = sendInitialEvents === true && predicate.allowWatchBookmarks
    if (watchList && !this.#supportsProgress()) {
      const reason = 'the required storage feature RequestWatchProgress is disabled'
      return ImmediateWatch.failed(new Error(`a watch stream was requested by the client but ${reason}`))
    }

    let interval
    let required: number
    try {
      const exact = await this.#requiredResourceVersion(options, requested)
      if (sendInitialEvents === true) {
        await this.#traced(options, async () => ({
          waitedMs: await this.#waitForInitialEvents(exact, signal),
        }))
      }
      // `Number()` rounds versions above 2^53. That is harmless, because the cache never reaches such a version.
      required = Number(exact)
      // Do not await between here and registering the watcher, or an event could be missed or delivered twice.
      interval = this.watchCache.getAllEventsSince(required, prepared, options.recursive, sendInitialEvents, predicate)
    } catch (error) {
      if (signal?.aborted || this.#closed) return ImmediateWatch.closed()
      return ImmediateWatch.failed(error)
    }
    const now = this.#ready.check()
    if (now.error !== undefined || now.generation !== state.generation || signal?.aborted) {
      return ImmediateWatch.closed()
    }
    const { resourceVersion } = this.watchCache
    const watcher = new CacheWatcher<T>({
      clock: this.#clock,
      metrics: this.#metrics,
      size,
      filter: ({ key, object, labels, fields }) => {
        if (!hasPathPrefix(key, prepared)) return false
        if (predicate.matchesShard(object.object)) return predicate.matchesAttributes(labels, fields)
        // The object belongs to another shard, so count it in the filtered events metric. From Kubernetes 1.38, it is
        // counted only if it matches the label and field selectors, because kube-apiserver checks those first.
        if (!this.#gates.isAtLeast('1.38') || predicate.matchesAttributes(labels, fields))
          this.#metrics.filteredEvents.inc()
        return false
      },
      interval,
      requiredResourceVersion: required,
      firstIndex: this.watchCache.history.endIndex,
      resumeFrom: this.#gates.enabled('WatchCacheStallResume') ? this.watchCache.history : undefined,
      allowWatchBookmarks: predicate.allowWatchBookmarks,
      initialEventsEnd: watchList ? resourceVersion : undefined,
      bookmarkAfterResourceVersion: !watchList
        ? 0
        : options.resourceVersion === ''
          ? required
          : requested === 0n
            ? resourceVersion
            : required,
      deadline: options.deadline,
      onForget: (forgotten) => {
        unsubscribe?.()
        if (predicate.shard !== undefined) this.#metrics.shardedWatches.add(-1)
        this.#watchers.delete(forgotten)
        this.#bookmarks.delete(forgotten)
        this.#disarmBookmarks()
      },
    })
    const selection = [prepared, predicate.label.requirements, predicate.field, predicate.shard ?? ''].join('\n')
    this.#watchers.add(watcher, { scope, triggerValue, selection })
    if (predicate.shard !== undefined) this.#metrics.shardedWatches.add(1)
    if (predicate.allowWatchBookmarks && this.#bookmarks.add(watcher)) this.#armBookmarks()
    const unsubscribe: (() => void) | undefined = signal && onAbort(signal, () => watcher.stop())
    watcher.start()
    return watcher
  }

  /** Throws 429 if the cache is not ready. From Kubernetes 1.33, Retry-After grows the longer the cache stays unready. */
  #requireReady(): ReadyState {
    const state = this.#ready.check()
    if (state.error === undefined) return state
    throw this.#gates.isAtLeast('1.33') ? newUnreadyError(state) : newTooManyRequests('storage is (re)initializing', 1)
  }

  /**
   * Waits until the cache reaches the resourceVersion that a streaming list requires. From Kubernetes 1.31, this wait
   * requests progress notifications even if `ConsistentListFromCache` is off.
   */
  #waitForInitialEvents(
    resourceVersion: bigint | number,
    signal: AbortSignal | undefined,
  ): Promise<number> | undefined {
    const { freshness, progressRequester } = this.watchCache
    const waiting = freshness.waitUntilFresh(resourceVersion, signal)
    const needsProgress = this.#gates.isAtLeast('1.31') && !this.#gates.enabled('ConsistentListFromCache')
    if (waiting === undefined || !needsProgress || !this.#supportsProgress()) return waiting
    progressRequester.add()
    return waiting.finally(() => progressRequester.remove())
  }

  /** The minimum resourceVersion that a watch starts from. */
  async #requiredResourceVersion(options: WatchOptions, requested: bigint): Promise<bigint | number> {
    if (options.resourceVersion !== '') return requested
    if (options.sendInitialEvents === undefined) return 0
    return await this.#storage.currentResourceVersion({ signal: options.signal })
  }

  /**
   * Returns the namespace and name that a watch is limited to. The request path takes precedence over the field
   * selector.
   */
  #scope({ namespace, name, predicate }: WatchOptions): WatchScope {
    const scope = {
      namespace: namespace || (predicate.field.requiresExactMatch('metadata.namespace') ?? ''),
      name: name || (predicate.field.requiresExactMatch('metadata.name') ?? ''),
    }
    const { group, resource } = this.groupResource
    // A request for /namespaces/foo is parsed with both `namespace` and `name` set to "foo". Namespace objects are
    // cluster-scoped, so clear the scope's namespace. Otherwise, no event would match.
    if (group === '' && resource === 'namespaces' && scope.namespace === scope.name) scope.namespace = ''
    return scope
  }

  #triggerValue(predicate: SelectionPredicate): string | undefined {
    if (this.#trigger === undefined || !predicate.indexFields.includes(this.#trigger.field)) return undefined
    return predicate.field.requiresExactMatch(this.#trigger.field)
  }

  /** Records in `trace` that the cache served a read, and how long the read waited. */
  async #traced<R extends { readonly waitedMs: number | undefined }>(
    { trace, signal }: CallOptions,
    read: () => Promise<R>,
  ): Promise<R> {
    if (trace === undefined) return read()
    trace.source = 'cache'
    const started = monotonicNow(this.#clock)
    const recordWait = (): void => void (trace.waitedMs = monotonicNow(this.#clock) - started)
    // A caller that times out reads the trace at once, before the rejection arrives here.
    const unsubscribe = onAbort(signal, recordWait)
    try {
      const result = await read()
      if (result.waitedMs !== undefined) trace.waitedMs = result.waitedMs
      return result
    } catch (error) {
      if (isTooLargeResourceVersion(error)) recordWait()
      throw error
    } finally {
      unsubscribe()
    }
  }

  /** Lists and watches storage in a loop until the cache is closed (`cacher.go: startCaching`). */
  async #startCaching(beginning?: CacheBeginning<T>): Promise<void> {
    for (let known = beginning; !this.#closed; known = undefined) {
      if (this.#run.signal.aborted) this.#run = new AbortController()
      const { signal } = this.#run
      if (this.#startDelay > 0) {
        const ms = this.#startDelay
        this.#startDelay = 0
        await pause(this.#clock, ms, signal)
        continue
      }
      this.#startedCaching = monotonicNow(this.#clock)
      this.#terminateAllWatchers()
      let failure: Error | undefined
      try {
        await this.#newReflector().listAndWatch(signal, known)
      } catch (error) {
        failure = error as Error
        this.#metrics.initializationErrors.inc()
        this.#onError?.(error)
      }
      if (this.#closed) return
      this.#ready.setPending(failure)
      // Use a timer even if the pause is 0. Otherwise, this loop would starve the event loop while storage keeps
      // failing.
      await delay(this.#clock, this.#tuning.restartPause ?? restartPause, signal).catch(() => undefined)
    }
  }

  #newReflector(): Reflector<T> {
    return new Reflector({
      clock: this.#clock,
      listerWatcher: new ListerWatcher(this.#storage, this.#prefix, this.#tuning.pageSize),
      store: this.watchCache,
      backpressure: this.#dispatcher,
      watchList: this.#watchList,
      random: this.#random,
      onError: this.#onError,
    })
  }

  #replaced(resourceVersion: number): void {
    this.#ready.setReady()
    this.#dispatcher.replaced(resourceVersion)
    this.#metrics.initializations.inc()
    this.#metrics.initializationDuration.observe((monotonicNow(this.#clock) - this.#startedCaching) / 1000)
  }

  #terminateAllWatchers(): void {
    for (const watcher of this.#watchers.all()) watcher.forget(false)
  }

  #sendBookmarks(resourceVersion: number): void {
    const due = this.#bookmarks.popExpired()
    for (const watcher of due) watcher.offerBookmark(resourceVersion)
    for (const watcher of due) if (!watcher.stopped) this.#bookmarks.add(watcher)
    this.#armBookmarks()
  }

  /**
   * Schedules the timer for the first periodic tick at which a bookmark is due. Skipping idle ticks keeps tests fast when
   * they advance a fake clock by hours.
   */
  #armBookmarks(): void {
    if (this.#bookmarks.size === 0 || this.#closed) return
    const now = monotonicNow(this.#clock)
    if (this.#bookmarkTimer === undefined) {
      const period = (this.#tuning.bookmarkTick ?? bookmarkTick) * (1 + 0.25 * this.#random())
      this.#bookmarkTicks = { start: now, period, awaited: Infinity }
    }
    const { start, period, awaited } = this.#bookmarkTicks
    const tick = Math.ceil((Math.max(now + 1, this.#bookmarks.nextDueAt) - start) / period)
    if (tick >= awaited) return
    this.#bookmarkTicks.awaited = tick
    if (this.#bookmarkTimer !== undefined) this.#clock.clearTimeout(this.#bookmarkTimer)
    this.#bookmarkTimer = this.#clock.setTimeout(
      () => {
        this.#bookmarkTimer = undefined
        this.#dispatcher.bookmarks()
        this.#armBookmarks()
      },
      Math.min(start - now + tick * period, 2 ** 31 - 1),
    )
  }

  #disarmBookmarks(): void {
    if (this.#bookmarkTimer === undefined || this.#bookmarks.size > 0) return
    this.#clock.clearTimeout(this.#bookmarkTimer)
    this.#bookmarkTimer = undefined
  }
}

/** Returns up to `limit` matching objects. `hasMore` is true if the limit was reached before the last element. */
function select<T extends KubeObject>(
  elements: ElementRange<T>,
  predicate: SelectionPredicate,
  limit: number,
): { items: StoredObject<T>[]; examined: number } {
  const items: StoredObject<T>[] = []
  let examined = 0
  elements.visit((element) => {
    examined++
    const { object, labels, fields } = element
    if (predicate.matchesShard(object.object) && predicate.matchesAttributes(labels, fields)) items.push(object)
    return items.length !== limit || limit === 0
  })
  return { items, examined }
}

const dispatchers = new WeakMap<object, Pick<Dispatcher, 'isBacklogged'>>()

/**
 * Whether the events in a cache's dispatch queue use too much memory. It is a standalone function, not a method, to
 * keep it out of the public API of `Cacher`.
 */
export function isBacklogged<T extends KubeObject>(cacher: Cacher<T>): boolean {
  return dispatchers.get(cacher)!.isBacklogged
}

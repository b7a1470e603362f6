import type { Clock } from '../lib/timers.ts'
import { newBadRequest } from '../apimachinery/api-errors.ts'
import { decodeContinue } from '../storage/continue-token.ts'
import { parseResourceVersion } from '../storage/resource-version.ts'
import type { GetAttributes, SelectionPredicate } from '../storage/selection-predicate.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { CacherMetrics } from './metrics.ts'
import type { ListOptions } from '../storage/storage.ts'
import type { StoredObject } from '../storage/stored-object.ts'
import { WatchCacheEvent, type ChangeType, type StoreElement } from './event.ts'
import { Freshness } from './freshness.ts'
import { WatchCacheHistory, type HistoryOptions } from './history.ts'
import type { Indexers } from './indexer.ts'
import { HistoryInterval, StateInterval, type WatchCacheInterval } from './interval.ts'
import { ConditionalProgressRequester } from './progress-requester.ts'
import type { Snapshot } from './snapshots.ts'
import { WatchCacheStorage } from './store.ts'

/** Callbacks that the watch cache calls after it has applied an update. */
export interface WatchCacheListener<T extends KubeObject = KubeObject> {
  onEvent(event: WatchCacheEvent<T>): void
  /** Called when the cache reaches a resourceVersion, with or without an event. */
  onProgress(resourceVersion: number): void
  /** Called after a relist. */
  onReplace(resourceVersion: number): void
}

/** Options of {@link WatchCache}. */
export interface WatchCacheOptions<T extends KubeObject> {
  readonly clock: Clock
  readonly metrics: CacherMetrics
  readonly getAttributes: GetAttributes<T>
  readonly listener: WatchCacheListener<T>
  readonly indexers?: Indexers<T> | undefined
  /** Enables snapshots (feature gate ListFromCacheSnapshot). */
  readonly snapshots: boolean
  /** Whether storage supports progress requests. Default true. */
  readonly supportsProgress?: () => boolean
  readonly requestProgress: () => Promise<void>
  readonly currentResourceVersion: (signal?: AbortSignal) => Promise<number>
  readonly history?: HistoryOptions | undefined
  readonly blockTimeout?: number | undefined
  readonly progressRequestPeriod?: number | undefined
  /** If true, a waiting read requests a progress notification immediately. See {@link ConditionalProgressRequester}. */
  readonly eagerProgress?: boolean | undefined
  readonly onError?: ((error: unknown) => void) | undefined
}

/** An immutable range of cached objects in key order. Label and field selectors have not been applied to it yet. */
export interface ElementRange<T extends KubeObject = KubeObject> {
  readonly count: number
  /** Calls `visitor` for each element until it returns false. */
  visit(visitor: (element: StoreElement<T>) => boolean): void
}

/** The result of a list from the cache. The elements and the resourceVersion are read together, so they always match. */
export interface CacheList<T extends KubeObject = KubeObject> {
  readonly elements: ElementRange<T>
  readonly resourceVersion: bigint | number
  /** The name of the index that served the list, or `''` if no index was used. */
  readonly index: string
  /** Milliseconds the read had to wait. */
  readonly waitedMs: number | undefined
}

/**
 * Holds the current state, snapshots, event history and resourceVersion of one resource
 * (`pkg/storage/cacher/watch_cache.go: watchCache`). Each event is applied synchronously, so readers always see a state
 * that matches the resourceVersion.
 */
export class WatchCache<T extends KubeObject = KubeObject> {
  readonly storage: WatchCacheStorage<T>
  readonly history: WatchCacheHistory<WatchCacheEvent<T>>
  readonly freshness: Freshness
  readonly progressRequester: ConditionalProgressRequester
  readonly #clock: Clock
  readonly #metrics: CacherMetrics
  readonly #getAttributes: GetAttributes<T>
  readonly #listener: WatchCacheListener<T>
  readonly #currentResourceVersion: (signal?: AbortSignal) => Promise<number>
  /** Storage revisions that are known to have changed no object. The cache can advance past them without an event. */
  readonly #emptyRevisions = new Set<number>()

  constructor(options: WatchCacheOptions<T>) {
    const { clock, metrics } = options
    this.#clock = clock
    this.#metrics = metrics
    this.#getAttributes = options.getAttributes
    this.#listener = options.listener
    this.#currentResourceVersion = options.currentResourceVersion
    this.storage = new WatchCacheStorage({
      snapshots: options.snapshots,
      ...(options.indexers !== undefined && { indexers: options.indexers }),
    })
    this.history = new WatchCacheHistory({
      ...options.history,
      onResize: (to, from) => {
        metrics.capacity.set(to)
        if (from > 0) (to > from ? metrics.capacityIncrease : metrics.capacityDecrease).inc()
      },
    })
    this.progressRequester = new ConditionalProgressRequester({
      clock,
      request: options.requestProgress,
      ...(options.onError !== undefined && { onError: options.onError }),
      ...(options.progressRequestPeriod !== undefined && { period: options.progressRequestPeriod }),
      ...(options.eagerProgress !== undefined && { eager: options.eagerProgress }),
    })
    // `supportsProgress` can change during a wait. Count the waits that called `progressRequester.add()`, so that
    // `remove()` is called exactly as often.
    let progressWaiters = 0
    this.freshness = new Freshness({
      clock,
      ...(options.blockTimeout !== undefined && { blockTimeout: options.blockTimeout }),
      onWait: () => {
        if (options.supportsProgress?.() === false) return
        progressWaiters++
        this.progressRequester.add()
      },
      onDone: (waitedMs) => {
        if (waitedMs !== undefined) metrics.readWait.observe(waitedMs / 1000)
        if (progressWaiters === 0) return
        progressWaiters--
        this.progressRequester.remove()
      },
    })
  }

  /** The resourceVersion that the cache has reached. */
  get resourceVersion(): number {
    return this.freshness.current
  }

  /**
   * Applies one storage event. If `getAttributes` throws for the object, the error propagates and the cache is
   * unchanged.
   */
  processEvent(type: ChangeType, object: StoredObject<T>, received: number = this.#clock.now()): void {
    this.#metrics.eventsReceived.inc()
    const element = this.#element(object)
    const { resourceVersion } = object
    const previous = this.storage.update(type, element, resourceVersion)
    const event = new WatchCacheEvent(type, element, previous, resourceVersion, received, received)
    const { history } = this
    const { startIndex } = history
    event.index = history.append(event)
    if (history.isFull || history.startIndex > startIndex) this.storage.dropBelow(history.oldest!.resourceVersion)
    this.#advance(resourceVersion)
    this.#listener.onEvent(event)
    this.#passEmptyRevisions()
  }

  /** Records that the storage watch has delivered all events up to `resourceVersion`. */
  updateResourceVersion(resourceVersion: number): void {
    this.progressRequester.answered()
    // Ignore a delayed notification, because the cache's resourceVersion must not move backwards.
    if (resourceVersion < this.resourceVersion) return
    this.#advance(resourceVersion)
    this.#listener.onProgress(resourceVersion)
    this.#passEmptyRevisions()
  }

  /**
   * Records that `revision` changed no object. Once the cache has reached `revision - 1`, the cache advances to
   * `revision` without waiting for the storage watch.
   */
  skipRevision(revision: number): void {
    this.#emptyRevisions.add(revision)
    this.#passEmptyRevisions()
  }

  /**
   * Replaces the cache's contents. If `getAttributes` throws for an object, the error propagates and the cache is
   * unchanged.
   */
  replace(objects: readonly StoredObject<T>[], resourceVersion: number): void {
    const elements = objects.map((object) => this.#element(object))
    this.history.reset()
    // Storage restored from a backup reuses revision numbers, so a revision recorded as empty may now contain a change.
    this.#emptyRevisions.clear()
    this.storage.replace(elements, resourceVersion)
    this.#listener.onReplace(resourceVersion)
    this.#advance(resourceVersion)
  }

  /** Rejects all waiting reads with the error that `newError` returns. Idempotent. */
  close(newError: () => Error): void {
    this.progressRequester.stop()
    this.freshness.close(newError)
  }

  /** Waits for `resourceVersion` and reads one object. */
  async waitUntilFreshAndGet(
    resourceVersion: bigint | number,
    key: string,
    signal?: AbortSignal,
  ): Promise<{ element: StoreElement<T> | undefined; resourceVersion: number; waitedMs: number | undefined }> {
    const waitedMs = await this.#wait(resourceVersion, signal)
    return { element: this.storage.get(key), resourceVersion: this.resourceVersion, waitedMs }
  }

  /**
   * Waits until the cache reaches the resourceVersion that `options` require, and then lists the objects
   * (`watch_cache.go: WaitUntilFreshAndGetList`).
   *
   * @param key a key returned by `prepareKey`
   */
  async waitUntilFreshAndGetList(key: string, options: ListOptions): Promise<CacheList<T>> {
    const { predicate, resourceVersion: requested, resourceVersionMatch: match, signal } = options
    if (!options.recursive) {
      const consistent = match === '' && requested === ''
      const minimum = consistent ? await this.#currentResourceVersion(signal) : parseResourceVersion(requested)
      const { element, ...rest } = await this.waitUntilFreshAndGet(minimum, key, signal)
      return { elements: rangeOf(element === undefined ? [] : [element]), index: '', ...rest }
    }
    const resourceVersion = parseResourceVersion(requested)
    if (match === 'Exact') return this.#listExact(resourceVersion, key, key, signal)
    if (match === '') {
      if (predicate.continue !== '') {
        const position = decodeContinueKey(predicate.continue, key)
        if (position.resourceVersion > 0n) {
          return this.#listExact(position.resourceVersion, key, position.startKey, signal)
        }
        return this.#listLatest(await this.#currentResourceVersion(signal), key, position.startKey, undefined, signal)
      }
      if (predicate.limit > 0 && requested !== '' && requested !== '0') {
        return this.#listExact(resourceVersion, key, key, signal)
      }
      if (requested === '') {
        // A list without a resourceVersion is consistent, so wait for the cache to reach storage's current revision.
        const current = await this.#currentResourceVersion(signal)
        return this.#listLatest(current, key, key, predicate, signal)
      }
    }
    return this.#listLatest(resourceVersion, key, key, predicate, signal)
  }

  /**
   * Returns a new watch's initial events (`watch_cache.go: getAllEventsSinceLocked`). The watcher must still apply its
   * selectors to them. Throws 410 Expired if the history has dropped events after `resourceVersion`.
   */
  getAllEventsSince(
    resourceVersion: number,
    key: string,
    recursive: boolean,
    sendInitialEvents: boolean | undefined,
    predicate: SelectionPredicate,
  ): WatchCacheInterval<T> {
    const any = resourceVersion === 0
    if (sendInitialEvents === true || (any && sendInitialEvents === undefined)) {
      const found = recursive ? this.storage.indexed(key, predicate) : undefined
      const state = found?.elements ?? this.storage.latest
      const list = (): readonly StoreElement<T>[] => {
        if (recursive) return state.withPrefix(key)
        const element = state.get(key)
        return element === undefined ? [] : [element]
      }
      return new StateInterval(list, this.resourceVersion)
    }
    const since = any ? this.resourceVersion : resourceVersion
    const range = this.history.eventsSince(since, this.storage.listResourceVersion)
    return new HistoryInterval(this.history, range, since)
  }

  async #listLatest(
    minimum: bigint | number,
    key: string,
    from: string,
    predicate: SelectionPredicate | undefined,
    signal: AbortSignal | undefined,
  ): Promise<CacheList<T>> {
    const waitedMs = await this.#wait(minimum, signal)
    const { resourceVersion } = this
    const found = predicate && this.storage.indexed(key, predicate)
    const elements = rangeIn(found?.elements ?? this.storage.latest, key, from)
    return { elements, resourceVersion, index: found?.index ?? '', waitedMs }
  }

  async #listExact(
    resourceVersion: bigint,
    key: string,
    from: string,
    signal: AbortSignal | undefined,
  ): Promise<CacheList<T>> {
    const waitedMs = await this.#wait(resourceVersion, signal)
    const elements = rangeIn(this.storage.exact(resourceVersion), key, from)
    return { elements, resourceVersion, index: '', waitedMs }
  }

  /** Waits for the cache to reach `resourceVersion`. If no wait is needed, returns `undefined` instead of a promise. */
  #wait(resourceVersion: bigint | number, signal: AbortSignal | undefined): Promise<number> | undefined {
    return this.freshness.waitUntilFresh(resourceVersion, signal)
  }

  #element(object: StoredObject<T>): StoreElement<T> {
    const { labels, fields } = this.#getAttributes(object.object)
    return { key: object.key, object, labels, fields }
  }

  #passEmptyRevisions(): void {
    for (const revision of this.#emptyRevisions) {
      if (revision > this.resourceVersion + 1) continue
      this.#emptyRevisions.delete(revision)
      if (revision <= this.resourceVersion) continue
      this.#advance(revision)
      this.#listener.onProgress(revision)
    }
  }

  #advance(resourceVersion: number): void {
    this.#metrics.resourceVersion.set(resourceVersion % 1e15)
    this.freshness.advance(resourceVersion)
  }
}

function rangeOf<T extends KubeObject>(elements: readonly StoreElement<T>[]): ElementRange<T> {
  return { count: elements.length, visit: (visitor) => void elements.every(visitor) }
}

function rangeIn<T extends KubeObject>(state: Snapshot<T>, prefix: string, from: string): ElementRange<T> {
  return { count: state.count(prefix, from), visit: (visitor) => state.visit(prefix, from, visitor) }
}

/** Decodes a continue token. Throws 400 if it is invalid. */
export function decodeContinueKey(token: string, key: string): ReturnType<typeof decodeContinue> {
  try {
    return decodeContinue(token, key)
  } catch (error) {
    throw newBadRequest(`invalid continue token: ${(error as Error).message}`)
  }
}

import { Cacher, isBacklogged } from '../cacher/cacher.ts'
import type { CacherOptions } from '../cacher/cacher-options.ts'
import { checkCacheOptions } from '../cacher/check-options.ts'
import { resourceVersionTooHighRetrySeconds } from '../cacher/freshness.ts'
import { yieldMacrotask } from '../lib/real-time.ts'
import { systemClock } from '../lib/system-clock.ts'
import { messageOf } from '../apimachinery/thrown.ts'
import { newServiceUnavailable, newTooManyRequests } from '../apimachinery/api-errors.ts'
import { isResourceExpired, isTooLargeResourceVersion } from '../apimachinery/guards.ts'
import { isStorageError, StorageNotReadyError } from '../storage/storage-error.ts'
import { featureGatesOption, type FeatureGates } from '../features/feature-gates.ts'
import { parseResourceVersion } from '../storage/resource-version.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import { cacherMetrics, type CacherMetrics } from '../cacher/metrics.ts'
import { MetricsRegistry } from '../metrics/registry.ts'
import type {
  CallOptions,
  ConditionalWriteOptions,
  DeleteOptions,
  GetOptions,
  GuaranteedUpdateOptions,
  ListOptions,
  ListResult,
  ReadTrace,
  Storage,
  Watch,
  WatchOptions,
} from '../storage/storage.ts'
import type { StoredObject } from '../storage/stored-object.ts'
import { requirePredicate, validateStorageListOptions } from '../storage/validate-list-options.ts'
import { ConsistencyChecker } from './consistency.ts'
import { shouldDelegateList, type DelegateHelper } from './should-delegate.ts'

/** Options of {@link CacheDelegator}, which are the same as the cacher's. */
export type CacheDelegatorOptions<T extends KubeObject = KubeObject> = CacherOptions<T>

/**
 * Routes each storage call to the watch cache or the underlying storage
 * (`pkg/storage/cacher/delegator.go: CacheDelegator`).
 */
export class CacheDelegator<T extends KubeObject = KubeObject> implements Storage<T> {
  readonly cacher: Cacher<T>
  readonly #storage: Storage<T>
  readonly #gates: FeatureGates
  readonly #metrics: CacherMetrics
  readonly #checker: ConsistencyChecker<T> | undefined
  readonly #prefix: string

  constructor(options: CacheDelegatorOptions<T>) {
    checkCacheOptions('CacheDelegator', options)
    const metrics = options.metrics ?? new MetricsRegistry()
    this.#storage = options.storage
    this.#gates = featureGatesOption(options.featureGates)
    this.#metrics = cacherMetrics(metrics, options.groupResource)
    this.#prefix = options.resourcePrefix
    this.cacher = new Cacher({ ...options, metrics, featureGates: this.#gates })
    this.#checker = this.#gates.enabled('DetectCacheInconsistency')
      ? new ConsistencyChecker({
          clock: options.housekeepingClock ?? options.clock ?? systemClock,
          cacher: this.cacher,
          storage: options.storage,
          resourcePrefix: options.resourcePrefix,
          metrics: this.#metrics,
          random: options.random,
          onInconsistency: options.onError,
        })
      : undefined
  }

  create(key: string, object: T, options?: CallOptions & { readonly ttlSeconds?: number }): Promise<StoredObject<T>> {
    return this.#storage.create(key, object, options)
  }

  get(key: string, options: GetOptions & { readonly ignoreNotFound: true }): Promise<StoredObject<T> | undefined>
  get(key: string, options?: GetOptions): Promise<StoredObject<T>>
  async get(key: string, options: GetOptions = {}): Promise<StoredObject<T> | undefined> {
    const { resourceVersion = '' } = options
    const fromStorage = (): Promise<StoredObject<T>> => this.#storage.get(key, options)
    if (resourceVersion === '' && !this.#getsFromCache(options)) return await fromStorage()
    if (!this.cacher.ready.isReady) {
      if (this.#resilient || parseResourceVersion(resourceVersion) === 0n) return await fromStorage()
      await this.#untilReady(options)
    }
    if (resourceVersion !== '') return await this.cacher.get(key, options)
    return await this.#consistentRead(options, () => this.#getFromCache(key, options), fromStorage)
  }

  async getList(key: string, options: ListOptions): Promise<ListResult<T>> {
    requirePredicate(options)
    const fromStorage = (): Promise<ListResult<T>> => {
      if (options.trace !== undefined) options.trace.source = 'storage'
      return this.#storage.getList(key, options)
    }
    const fromCache = (): Promise<ListResult<T>> => this.cacher.getList(key, options)

    if (this.#gates.isAtLeast('1.33')) validateStorageListOptions(this.#prefix, options)
    const decision = shouldDelegateList(options, this.#helper())
    if (decision.shouldDelegate) return await fromStorage()
    const requested = parseResourceVersion(options.resourceVersion)
    if (!this.cacher.ready.isReady) {
      const isCheap = options.predicate.empty && options.predicate.limit > 0
      if (this.#resilient ? isCheap : requested === 0n) return await fromStorage()
      if (!this.#resilient) await this.#untilReady(options)
    }
    if (decision.consistentRead) return await this.#consistentRead(options, fromCache, fromStorage)
    try {
      return await fromCache()
    } catch (error) {
      // The cache no longer has a snapshot of the requested revision. Fall back to storage, which may still have it.
      if (isResourceExpired(error) && this.#gates.enabled('ListFromCacheSnapshot')) return await fromStorage()
      throw error
    }
  }

  async watch(key: string, given: WatchOptions): Promise<Watch<T>> {
    const options = this.#gates.enabled('WatchList') ? given : { ...given, sendInitialEvents: undefined }
    const unversioned = options.resourceVersion === '' && options.sendInitialEvents === undefined
    if (unversioned && this.#gates.enabled('WatchFromStorageWithoutResourceVersion')) {
      return await this.#storage.watch(key, options)
    }
    if (!this.#resilient) await this.#untilReady(options)
    return await this.cacher.watch(key, options)
  }

  /**
   * Deletes an object from storage. To save a read, the first attempt assumes that the cached copy is current. Any
   * `cachedExistingObject` in `options` is ignored.
   */
  delete(key: string, options: DeleteOptions<T> = {}): Promise<StoredObject<T>> {
    return this.#paced(this.#write(key, options, (prepared) => this.#storage.delete(key, prepared)))
  }

  /** Updates an object in storage. To save a read, the first attempt assumes that the cached copy is current. */
  guaranteedUpdate(key: string, options: GuaranteedUpdateOptions<T>): Promise<StoredObject<T>> {
    return this.#paced(this.#write(key, options, (prepared) => this.#storage.guaranteedUpdate(key, prepared)))
  }

  currentResourceVersion(options?: CallOptions): Promise<number> {
    return this.#storage.currentResourceVersion(options)
  }

  requestWatchProgress(): Promise<void> {
    return this.#storage.requestWatchProgress()
  }

  compactRevision(): number {
    return this.cacher.compactRevision ?? this.#storage.compactRevision()
  }

  readinessCheck(): void {
    if (!this.cacher.ready.isReady) throw new StorageNotReadyError()
  }

  /** Closes the cache and the storage under it. */
  async close(): Promise<void> {
    this.#checker?.stop()
    await this.cacher.close()
    await this.#storage.close()
  }

  #helper(): DelegateHelper {
    const { watchCache, supportsProgress } = this.cacher
    return {
      resourceVersion: watchCache.resourceVersion,
      snapshots: watchCache.storage.snapshottingEnabled,
      supportsProgress: supportsProgress && this.#gates.enabled('ConsistentListFromCache'),
      paginates: this.#gates.isAtLeast('1.31'),
      resourcePrefix: this.#prefix,
      canServeExact: (resourceVersion) => watchCache.storage.canServeExact(resourceVersion),
    }
  }

  /**
   * Controls how requests are handled while the cache initializes. If true, they get 429 or go to storage. If false,
   * a get or list at resourceVersion 0 goes to storage, and other cache requests wait until the cache is ready.
   */
  get #resilient(): boolean {
    return this.#gates.enabled('ResilientWatchCacheInitialization')
  }

  async #untilReady({ signal }: CallOptions): Promise<void> {
    try {
      await this.cacher.ready.wait(signal)
    } catch (error) {
      throw signal?.aborted ? error : newServiceUnavailable(messageOf(error))
    }
  }

  #getsFromCache({ skipCacheWait }: CallOptions): boolean {
    return this.#gates.enabled('ConsistentGetFromCache') && this.cacher.supportsProgress && skipCacheWait !== true
  }

  /**
   * Reads an object from the cache. If `options` has no resourceVersion, the read first waits for the cache to reach
   * storage's current revision.
   */
  async #getFromCache(key: string, options: GetOptions): Promise<StoredObject<T> | undefined> {
    const { signal } = options
    const resourceVersion = options.resourceVersion || String(await this.#storage.currentResourceVersion({ signal }))
    return await this.cacher.get(key, { ...options, resourceVersion })
  }

  /**
   * Runs an update or delete whose first attempt uses the cached copy of the object (`txn_delegator.go`). If that copy
   * is missing or stale, the write normally reads the object from storage. With `ConsistentGetFromCache`, the write
   * instead waits for the cache to catch up and reads the object there.
   */
  #write<O extends Omit<GetOptions, 'resourceVersion'>>(
    key: string,
    options: O,
    write: (options: O) => Promise<StoredObject<T>>,
  ): Promise<StoredObject<T>> {
    const attempt = (readCurrent?: ConditionalWriteOptions<T>['readCurrent']): Promise<StoredObject<T>> =>
      write({ ...options, cachedExistingObject: this.cacher.peek(key), readCurrent })
    if (!this.#getsFromCache(options)) return attempt()
    const { signal, trace, ignoreNotFound = false } = options
    const readCache = (resourceVersion: string): Promise<StoredObject<T> | undefined> =>
      this.#getFromCache(key, { resourceVersion, ignoreNotFound, signal, trace })
    return attempt(readCache).catch((error: unknown) => this.#fallBack(error, options, attempt))
  }

  /**
   * Yields to the event loop after the write if the dispatcher's queue uses too much memory. Without this, a loop of
   * in-process writes would never let the dispatcher drain its queue.
   */
  #paced<R>(write: Promise<R>): Promise<R> {
    return isBacklogged(this.cacher) ? write.finally(yieldMacrotask) : write
  }

  /** Runs a consistent read from the cache, and records its success and any fallback to storage in the metrics. */
  async #consistentRead<R>(
    options: CallOptions,
    fromCache: () => Promise<R>,
    fromStorage: () => Promise<R>,
  ): Promise<R> {
    const trace: ReadTrace = {}
    let success = true
    try {
      return await fromCache().catch((error: unknown) => this.#fallBack(error, { ...options, trace }, fromStorage))
    } catch (error) {
      success = isStorageError(error, 'key not found')
      throw error
    } finally {
      if (options.trace !== undefined) Object.assign(options.trace, trace)
      if (!options.signal?.aborted) this.#metrics.consistentRead(success, trace.fallback ?? 'false')
    }
  }

  /**
   * Handles an error from a cache read. If the read timed out waiting for the cache, this method falls back to storage,
   * or throws 429 if `ConsistentListFromCacheSkipTimeoutFallback` is on. It rethrows any other error.
   */
  #fallBack<R>(error: unknown, { signal, trace }: CallOptions, useStorage: () => Promise<R>): Promise<R> {
    if (!isTooLargeResourceVersion(error) || signal?.aborted) throw error
    if (this.#gates.enabled('ConsistentListFromCacheSkipTimeoutFallback')) {
      if (trace !== undefined) trace.fallback = 'skipped'
      throw newTooManyRequests(messageOf(error), resourceVersionTooHighRetrySeconds)
    }
    if (trace !== undefined) {
      trace.fallback = 'true'
      trace.source = 'storage'
    }
    return useStorage()
  }
}

import { checkCallOptions } from './call-options.ts'
import { checkOptionNames, type OptionNames } from '../apimachinery/options.ts'
import { systemClock } from '../lib/system-clock.ts'
import type { Clock } from '../lib/timers.ts'
import { newCorruptObjectError, newKeyExistsError, newKeyNotFoundError } from './storage-error.ts'
import { prefixEnd } from './key.ts'
import { parseResourceVersion } from './resource-version.ts'
import type { GroupResource, KubeObject } from '../apimachinery/types.ts'
import { CorruptObjectError } from './corrupt-objects.ts'
import type { KeyValue, KV } from './kv.ts'
import { LeaseManager } from './lease-manager.ts'
import type { StorageObserver } from './observer.ts'
import { prepareObjectForStorage } from './prepare-object.ts'
import type {
  CallOptions,
  DeleteOptions,
  GetOptions,
  GuaranteedUpdateOptions,
  ListOptions,
  ListResult,
  Storage,
  Watch,
  WatchOptions,
} from './storage.ts'
import { StoreContext, type ObjectDecoder } from './store-context.ts'
import { checkMinimumVersion, listFromStore } from './store-list.ts'
import { watchStore } from './store-watcher.ts'
import { ObjectWriter } from './store-write.ts'
import type { StoredObject } from './stored-object.ts'
import { requirePredicate } from './validate-list-options.ts'
import { StoredValue } from './value.ts'

/** Options of a {@link Store}. */
export interface StoreOptions<T extends KubeObject = KubeObject> {
  /** The key-value store. Several Stores can share one if their prefixes differ. */
  readonly kv: KV
  readonly groupResource: GroupResource
  /** The resource's key prefix, such as `/configmaps`. */
  readonly resourcePrefix: string
  /** Prepended to every key in the KV. Default `/registry`. */
  readonly pathPrefix?: string
  /** Default: the system clock. */
  readonly clock?: Clock
  /** Decodes a stored value into an object. Default: parses the value as JSON. */
  readonly decode?: ObjectDecoder<T> | undefined
  /**
   * If `decode` changes an object, for example by adding defaults, the object differs from its stored value. With this
   * option, the next update writes that object even if the update itself changes nothing, as in kube-apiserver. It has
   * no effect on values that are read from an external KV such as etcd. Default false.
   */
  readonly rewriteDecoded?: boolean | undefined
  /** The WatchList feature gate. Default true. */
  readonly watchList?: boolean
  /**
   * If true, a list at a future revision fails with etcd's own error, as it did before Kubernetes 1.34. By default, the
   * list fails with a 504 ResourceVersionTooLarge.
   */
  readonly rawFutureRevisionError?: boolean
  /** The compactor that {@link Store.compactRevision} gets the compacted revision from. */
  readonly compactor?: { compactRevision(): number }
  /** Receives the store's activity, for metrics. */
  readonly observer?: StorageObserver
}

const optionNames: OptionNames<StoreOptions> = {
  kv: true,
  groupResource: true,
  resourcePrefix: true,
  pathPrefix: true,
  clock: true,
  decode: true,
  rewriteDecoded: true,
  watchList: true,
  rawFutureRevisionError: true,
  compactor: true,
  observer: true,
}

/** A resource's storage statistics. */
export interface StorageStats {
  readonly objectCount: number
}

/** Stores the objects of one resource in a KV, without a watch cache (`pkg/storage/etcd3/store.go`). */
export class Store<T extends KubeObject = KubeObject> implements Storage<T> {
  readonly #context: StoreContext<T>
  readonly #leases: LeaseManager
  readonly #compactor: { compactRevision(): number } | undefined
  readonly #watches = new Set<Watch<T>>()
  #closed = false

  constructor(options: StoreOptions<T>) {
    checkOptionNames('Store', options, optionNames)
    const { kv, groupResource, resourcePrefix, pathPrefix = '/registry', clock = systemClock } = options
    const { watchList = true, rawFutureRevisionError = false, observer = {}, decode, rewriteDecoded } = options
    const shared = {
      kv,
      groupResource,
      resourcePrefix,
      pathPrefix,
      clock,
      watchList,
      rawFutureRevisionError,
      observer,
      decode,
      rewriteDecoded,
    }
    this.#context = new StoreContext<T>(shared)
    this.#leases = new LeaseManager(kv, clock, (count) => observer.leaseReplaced?.(count))
    this.#compactor = options.compactor
  }

  /** Whether the underlying KV supports {@link Store.requestWatchProgress}. */
  get supportsProgress(): boolean {
    return this.#context.kv.supportsProgress
  }

  /** Decodes a KV entry. Throws if it is corrupt. */
  decode(kv: KeyValue): StoredObject<T> {
    return this.#context.decode(kv)
  }

  async create(
    key: string,
    object: T,
    options: CallOptions & { readonly ttlSeconds?: number } = {},
  ): Promise<StoredObject<T>> {
    checkCallOptions('storage.create', options)
    const fullKey = this.#context.fullKey(key, false)
    if (hasResourceVersion(object)) throw new Error('resourceVersion should not be set on objects to be created')
    const put = StoredValue.fromObject(prepareObjectForStorage(object))
    const { ttlSeconds = 0, signal } = options
    const written = await this.#leases.withLease(ttlSeconds, (lease) => {
      const request = { key: fullKey, expectedRevision: 0, put, lease, signal }
      return this.#context.request('create', () => this.#context.kv.txn(request))
    })
    if (!written.succeeded) throw newKeyExistsError(fullKey, 0)
    return this.#context.decode({ key: fullKey, value: put, modRevision: written.revision })
  }

  get(key: string, options: GetOptions & { readonly ignoreNotFound: true }): Promise<StoredObject<T> | undefined>
  get(key: string, options?: GetOptions): Promise<StoredObject<T>>
  async get(key: string, options: GetOptions = {}): Promise<StoredObject<T> | undefined> {
    checkCallOptions('storage.get', options)
    const { resourceVersion = '', ignoreNotFound = false, signal, trace } = options
    if (trace !== undefined) trace.source = 'storage'
    const fullKey = this.#context.fullKey(key, false)
    const { kv, revision } = await this.#context.request('get', () => this.#context.kv.get(fullKey, { signal }))
    checkMinimumVersion(resourceVersion, revision)
    if (kv === undefined) {
      if (ignoreNotFound) return undefined
      throw newKeyNotFoundError(fullKey, 0)
    }
    try {
      return this.#context.decode(kv)
    } catch (error) {
      throw error instanceof CorruptObjectError ? newCorruptObjectError(key, error) : error
    }
  }

  async getList(key: string, options: ListOptions): Promise<ListResult<T>> {
    checkCallOptions('storage.getList', options)
    requirePredicate(options)
    if (options.trace !== undefined) options.trace.source = 'storage'
    return listFromStore(this.#context, key, options)
  }

  /**
   * Starts a watch. Throws for an invalid request, such as a malformed resource version. Later errors become ERROR
   * events.
   */
  async watch(key: string, options: WatchOptions): Promise<Watch<T>> {
    checkCallOptions('storage.watch', options)
    const fullKey = this.#context.fullKey(key, options.recursive)
    const resourceVersion = parseResourceVersion(options.resourceVersion)
    const watch = await watchStore(this.#context, fullKey, resourceVersion, options, (ended) => {
      this.#watches.delete(ended)
    })
    if (this.#closed) watch.stop()
    else if (!watch.closed) this.#watches.add(watch)
    return watch
  }

  async delete(key: string, options: DeleteOptions<T> = {}): Promise<StoredObject<T>> {
    checkCallOptions('storage.delete', options)
    return new ObjectWriter(this.#context, key, 'deleteGet', {
      signal: options.signal,
      readCurrent: options.readCurrent,
    }).delete(options)
  }

  async guaranteedUpdate(key: string, options: GuaranteedUpdateOptions<T>): Promise<StoredObject<T>> {
    checkCallOptions('storage.guaranteedUpdate', options)
    return new ObjectWriter(this.#context, key, 'updateGet', options).update(options, this.#leases)
  }

  async currentResourceVersion(options: CallOptions = {}): Promise<number> {
    checkCallOptions('storage.currentResourceVersion', options)
    return this.#context.currentRevision(options.signal)
  }

  async requestWatchProgress(): Promise<void> {
    return this.#context.kv.requestProgress()
  }

  compactRevision(): number {
    return this.#compactor?.compactRevision() ?? 0
  }

  /**
   * Never throws, because a Store is ready as soon as it is created. An unavailable KV makes individual requests fail.
   */
  readinessCheck(): void {}

  /** Counts the resource's objects. */
  async stats(options: CallOptions = {}): Promise<StorageStats> {
    checkCallOptions('storage.stats', options)
    const start = `${this.#context.resourceKey}/`
    const range = { start, end: prefixEnd(start), countOnly: true, signal: options.signal }
    const { count } = await this.#context.request('listWithCount', () => this.#context.kv.range(range))
    return { objectCount: count }
  }

  /** Ends this store's watches. The KV stays open, because other stores may share it. */
  async close(): Promise<void> {
    this.#closed = true
    for (const watch of this.#watches) watch.stop()
    this.#watches.clear()
  }
}

function hasResourceVersion({ metadata }: KubeObject): boolean {
  const { resourceVersion = '' } = metadata
  return /^[0-9]+$/.test(resourceVersion) && Number(resourceVersion) !== 0
}

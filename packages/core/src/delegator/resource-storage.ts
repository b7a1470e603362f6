import { checkOptionNames, type OptionNames } from '../apimachinery/options.ts'
import type { CacheBeginning, CacherState, CacherTuning } from '../cacher/cacher-options.ts'
import type { Indexers } from '../cacher/indexer.ts'
import { checkCacheOptions } from '../cacher/check-options.ts'
import type { WatchTrigger } from '../cacher/watchers.ts'
import { systemClock } from '../lib/system-clock.ts'
import type { Clock } from '../lib/timers.ts'
import { featureGatesOption, type FeatureGates } from '../features/feature-gates.ts'
import {
  defaultClusterScopedAttributes,
  defaultNamespaceScopedAttributes,
  type GetAttributes,
} from '../storage/selection-predicate.ts'
import type { GroupResource, KubeObject } from '../apimachinery/types.ts'
import { MetricsRegistry } from '../metrics/registry.ts'
import { observeObjects, storageObserver } from '../storage/metrics.ts'
import type { KeyValue, KV } from '../storage/kv.ts'
import type { Storage } from '../storage/storage.ts'
import { Store } from '../storage/store.ts'
import type { ObjectDecoder } from '../storage/store-context.ts'
import { CacheDelegator } from './delegator.ts'

/** Like {@link CacheBeginning}, but the objects are raw key-value entries that have not been decoded yet. */
export interface StorageBeginning extends Omit<CacheBeginning, 'created'> {
  readonly created: readonly KeyValue[]
}

/** Options of {@link createResourceStorage}. */
export interface ResourceStorageOptions<T extends KubeObject = KubeObject> {
  /** The key-value store, shared by all resources. */
  readonly kv: KV
  /** The resource's API group and name, which appear in error messages and metric labels. */
  readonly groupResource: GroupResource
  /** The resource's key prefix, such as `/configmaps`. */
  readonly resourcePrefix: string
  /** Decodes stored values. Default: JSON. */
  readonly decode?: ObjectDecoder<T> | undefined
  /**
   * If true, an update that changes nothing is still written when `decode` altered the stored object, for example by
   * applying defaults. See the {@link Store} option of the same name. Default false.
   */
  readonly rewriteDecoded?: boolean | undefined
  /**
   * Whether the resource is namespaced. If so, field selectors can use `metadata.namespace`. This option is ignored if
   * {@link ResourceStorageOptions.getAttributes} is set. Default true.
   */
  readonly namespaced?: boolean
  readonly getAttributes?: GetAttributes<T> | undefined
  readonly indexers?: Indexers<T> | undefined
  readonly trigger?: WatchTrigger<T> | undefined
  /** Enables the watch cache. Default true. */
  readonly watchCache?: boolean
  /** Provides the revision up to which the key-value store has been compacted. */
  readonly compactor?: { compactRevision(): number } | undefined
  readonly clock?: Clock | undefined
  /** The clock that schedules the periodic compaction and consistency checks. Default: `clock`. */
  readonly housekeepingClock?: Clock | undefined
  readonly metrics?: MetricsRegistry | undefined
  readonly featureGates?: FeatureGates | undefined
  /**
   * Cache timeouts and sizes. `createResourceStorage` changes the default of `eagerProgress` to true, so a consistent
   * read requests a progress notification immediately instead of at the next interval.
   */
  readonly tuning?: CacherTuning | undefined
  /** The cache's initial state. Default: loaded from storage. */
  readonly beginning?: StorageBeginning | undefined
  /** Random source for jitter, from 0 to 1. Default `Math.random`. */
  readonly random?: (() => number) | undefined
  /** Called with errors that the cache recovers from, such as a failed list or watch of storage. */
  readonly onError?: ((error: unknown) => void) | undefined
}

const optionNames: OptionNames<ResourceStorageOptions> = {
  kv: true,
  groupResource: true,
  resourcePrefix: true,
  decode: true,
  rewriteDecoded: true,
  namespaced: true,
  getAttributes: true,
  indexers: true,
  trigger: true,
  watchCache: true,
  compactor: true,
  clock: true,
  housekeepingClock: true,
  metrics: true,
  featureGates: true,
  tuning: true,
  beginning: true,
  random: true,
  onError: true,
}

/** The storage of one resource, with an optional watch cache. */
export interface ResourceStorage<T extends KubeObject = KubeObject> {
  readonly storage: Storage<T>
  /** Resolves when the cache can serve reads, or immediately without a cache. */
  ready(signal?: AbortSignal): Promise<void>
  /** Restarts the cache, if any. Open watches end without an error. */
  restart(options?: { readonly delayMs?: number }): void
  /** Drops the cache's snapshots of revisions that storage has compacted. Does nothing without a cache. */
  followCompaction(): void
  /** The cache's state, or `undefined` without a cache. */
  state(): CacherState | undefined
  /** Closes the cache and the resource's watches. The KV stays open. Idempotent. */
  close(): Promise<void>
}

/**
 * Creates the store, watch cache and delegator of one resource (`pkg/registry/generic/registry: StorageWithCacher`).
 *
 * @throws TypeError if an option is missing or invalid
 */
export function createResourceStorage<T extends KubeObject = KubeObject>(
  options: ResourceStorageOptions<T>,
): ResourceStorage<T> {
  checkCacheOptions('createResourceStorage', options, optionNames)
  const { kv, groupResource, resourcePrefix, compactor } = options
  if (typeof kv?.watch !== 'function') throw new TypeError('createResourceStorage: option kv must be a KV')
  if (typeof groupResource?.resource !== 'string') {
    throw new TypeError('createResourceStorage: option groupResource must be {group, resource}')
  }
  if (typeof resourcePrefix !== 'string') {
    throw new TypeError('createResourceStorage: option resourcePrefix must be a string such as /pods')
  }
  const clock = options.clock ?? systemClock
  const metrics = options.metrics ?? new MetricsRegistry()
  const featureGates = featureGatesOption(options.featureGates)
  const store = new Store<T>({
    kv,
    groupResource,
    resourcePrefix,
    clock,
    decode: options.decode,
    rewriteDecoded: options.rewriteDecoded,
    watchList: featureGates.enabled('WatchList'),
    rawFutureRevisionError: !featureGates.isAtLeast('1.34'),
    observer: storageObserver(metrics),
    ...(compactor !== undefined && { compactor }),
  })
  if (options.watchCache === false) {
    return {
      storage: store,
      ready: async () => {},
      restart: (restartOptions) => checkOptionNames('restart', restartOptions, { delayMs: true }),
      followCompaction: () => {},
      state: () => undefined,
      close: () => store.close(),
    }
  }
  const { beginning } = options
  const attributes = options.namespaced === false ? defaultClusterScopedAttributes : defaultNamespaceScopedAttributes
  const delegator = new CacheDelegator<T>({
    storage: store,
    groupResource,
    resourcePrefix,
    getAttributes: options.getAttributes ?? attributes,
    supportsProgress: () => kv.supportsProgress,
    indexers: options.indexers,
    trigger: options.trigger,
    housekeepingClock: options.housekeepingClock,
    clock,
    metrics,
    featureGates,
    tuning: { eagerProgress: true, ...options.tuning },
    beginning: beginning && { ...beginning, created: beginning.created.map((kv) => store.decode(kv)) },
    random: options.random,
    onError: options.onError,
  })
  const { cacher } = delegator
  const stopCounting = observeObjects(metrics, groupResource, {
    count: () => cacher.state().objects,
    size: featureGates.enabled('SizeBasedListCostEstimate') ? () => cacher.estimatedSize() : undefined,
  })
  return {
    storage: delegator,
    ready: (signal) => cacher.ready.wait(signal),
    restart: (restartOptions) => cacher.restart(restartOptions),
    followCompaction: () => cacher.followCompaction(),
    state: () => cacher.state(),
    close: async () => {
      stopCounting()
      await delegator.close()
    },
  }
}

import type { CacheBeginning, CacherState, CacherTuning } from '../cacher/cacher-options.ts'
import type { Indexers } from '../cacher/indexer.ts'
import type { WatchTrigger } from '../cacher/watchers.ts'
import { systemClock, type Clock } from '../clock.ts'
import { FeatureGates } from '../features/feature-gates.ts'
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

/** A {@link CacheBeginning} with what was stored as the KV has it. */
export interface StorageBeginning extends Omit<CacheBeginning, 'created'> {
  readonly created: readonly KeyValue[]
}

/** Options of {@link createResourceStorage}. */
export interface ResourceStorageOptions<T extends KubeObject = KubeObject> {
  /** Where everything is kept; shared by all resources. */
  readonly kv: KV
  /** Named in errors and metrics. */
  readonly groupResource: GroupResource
  /** What the resource's keys start with: `/configmaps`. */
  readonly resourcePrefix: string
  /** Makes objects of what is stored. Default: it is JSON. */
  readonly decode?: ObjectDecoder<T> | undefined
  /** Decides what selectors can look at unless {@link ResourceStorageOptions.getAttributes} does; default true. */
  readonly namespaced?: boolean
  readonly getAttributes?: GetAttributes<T> | undefined
  readonly indexers?: Indexers<T> | undefined
  readonly trigger?: WatchTrigger<T> | undefined
  /** Keeps a watch cache before the storage; default true. */
  readonly watchCache?: boolean
  /** Knows what is compacted in the KV. */
  readonly compactor?: { compactRevision(): number } | undefined
  readonly clock?: Clock | undefined
  readonly metrics?: MetricsRegistry | undefined
  readonly featureGates?: FeatureGates | undefined
  /** Constants of the cache. Here `eagerProgress` is on unless said otherwise: reads of the latest state then wait for no period. */
  readonly tuning?: CacherTuning | undefined
  /** Default: the cache is filled from the storage. */
  readonly beginning?: StorageBeginning | undefined
  /** 0 … 1, for jitter; default Math.random. */
  readonly random?: (() => number) | undefined
  /** Told of errors that the cache survives. */
  readonly onError?: ((error: unknown) => void) | undefined
}

/** The storage of one resource, with or without a cache before it. */
export interface ResourceStorage<T extends KubeObject = KubeObject> {
  readonly storage: Storage<T>
  /** Resolves when reads can be served from the cache; at once where there is none. */
  ready(signal?: AbortSignal): Promise<void>
  /** Starts the cache anew: open watches end without an error. Nothing happens where there is none. */
  restart(options?: { readonly delayMs?: number }): void
  /** Drops the cache's past states that the storage has compacted. Nothing happens where there is none. */
  followCompaction(): void
  /** The cache's state; `undefined` where there is none. */
  state(): CacherState | undefined
  /** Ends the cache and the resource's watches; the KV stays open. Idempotent. */
  close(): Promise<void>
}

/**
 * Puts the storage of one resource together, as kube-apiserver does (`pkg/registry/generic/registry: StorageWithCacher`).
 *
 * @throws TypeError when an option is missing or wrong
 */
export function createResourceStorage<T extends KubeObject = KubeObject>(
  options: ResourceStorageOptions<T>,
): ResourceStorage<T> {
  const { kv, groupResource, resourcePrefix, compactor } = options
  if (typeof kv?.watch !== 'function') throw new TypeError('createResourceStorage: option kv must be a KV')
  if (typeof groupResource?.resource !== 'string') {
    throw new TypeError('createResourceStorage: option groupResource must be {group, resource}')
  }
  if (typeof resourcePrefix !== 'string') {
    throw new TypeError('createResourceStorage: option resourcePrefix must be a text such as /pods')
  }
  const clock = options.clock ?? systemClock
  const metrics = options.metrics ?? new MetricsRegistry()
  const featureGates = options.featureGates ?? new FeatureGates()
  const store = new Store<T>({
    kv,
    groupResource,
    resourcePrefix,
    clock,
    decode: options.decode,
    watchList: featureGates.enabled('WatchList'),
    rawFutureRevisionError: !featureGates.isAtLeast('1.34'),
    observer: storageObserver(metrics),
    ...(compactor !== undefined && { compactor }),
  })
  if (options.watchCache === false) {
    return {
      storage: store,
      ready: async () => {},
      restart: () => {},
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

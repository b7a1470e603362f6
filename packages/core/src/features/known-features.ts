/** A feature's maturity. */
export type FeatureStage = 'ALPHA' | 'BETA' | 'GA' | 'DEPRECATED'

/** The stage and default value that a feature gate has from the given Kubernetes version onward. */
export interface VersionedFeature {
  /** A minor version, such as `1.34`. */
  readonly version: string
  readonly stage: FeatureStage
  readonly default: boolean
  /** Whether the gate is locked to its default. */
  readonly locked?: boolean
}

/** Name of a known feature. */
export type FeatureName =
  | 'APIResponseCompression'
  | 'AllowUnsafeMalformedObjectDeletion'
  | 'ConcurrentWatchObjectDecode'
  | 'ConsistentGetFromCache'
  | 'ConsistentListFromCache'
  | 'ConsistentListFromCacheSkipTimeoutFallback'
  | 'DetectCacheInconsistency'
  | 'EtcdRangeStream'
  | 'ListFromCacheSnapshot'
  | 'ResilientWatchCacheInitialization'
  | 'SeparateCacheWatchRPC'
  | 'ShardedListAndWatch'
  | 'SizeBasedListCostEstimate'
  | 'WatchCacheInitializationPostStartHook'
  | 'WatchCacheStallResume'
  | 'WatchFromStorageWithoutPrevKV'
  | 'WatchFromStorageWithoutResourceVersion'
  | 'WatchList'
  | 'WatchListClient'
  | 'WatchListCompression'

/** Gates that are accepted so that existing configurations work, but have no effect here. */
export const inertFeatures: ReadonlySet<string> = new Set<FeatureName>([
  'AllowUnsafeMalformedObjectDeletion',
  'ConcurrentWatchObjectDecode',
  'EtcdRangeStream',
  'SeparateCacheWatchRPC',
  'WatchFromStorageWithoutPrevKV',
])

/**
 * The kube-apiserver feature gates that affect the watch cache and its responses (`pkg/features/kube_features.go`, and
 * WatchListClient from `client-go: features/known_features.go`). Each gate lists its oldest version first.
 */
export const knownFeatures: Readonly<Record<FeatureName, readonly VersionedFeature[]>> = {
  /** Compresses large responses. */
  APIResponseCompression: [
    { version: '1.8', stage: 'ALPHA', default: false },
    { version: '1.16', stage: 'BETA', default: true },
  ],
  /** A list error names every object that could not be decoded, and clients can delete such objects. */
  AllowUnsafeMalformedObjectDeletion: [
    { version: '1.32', stage: 'ALPHA', default: false },
    { version: '1.37', stage: 'BETA', default: true },
  ],
  /** Decodes storage watch events concurrently, which clients cannot observe. */
  ConcurrentWatchObjectDecode: [
    { version: '1.31', stage: 'BETA', default: false },
    { version: '1.37', stage: 'BETA', default: true },
  ],
  /** GETs without a resourceVersion, updates and deletes read the current object from the cache. */
  ConsistentGetFromCache: [{ version: '1.38', stage: 'BETA', default: true }],
  /** The cache serves lists without a resourceVersion, and requests progress from etcd while a read waits. */
  ConsistentListFromCache: [
    { version: '1.28', stage: 'ALPHA', default: false },
    { version: '1.31', stage: 'BETA', default: true },
    { version: '1.34', stage: 'GA', default: true, locked: true },
  ],
  /** A consistent read that times out in the cache returns 429 instead of falling back to storage. */
  ConsistentListFromCacheSkipTimeoutFallback: [{ version: '1.37', stage: 'ALPHA', default: false }],
  /** Periodically compares the cache with storage. */
  DetectCacheInconsistency: [{ version: '1.34', stage: 'BETA', default: true }],
  /** Reads lists from etcd as a stream. */
  EtcdRangeStream: [{ version: '1.37', stage: 'BETA', default: true }],
  /** The cache keeps snapshots, and serves exact lists and continuations from them. */
  ListFromCacheSnapshot: [
    { version: '1.33', stage: 'ALPHA', default: false },
    { version: '1.34', stage: 'BETA', default: true },
  ],
  /** An initializing cache returns 429 or delegates to storage, instead of blocking requests. */
  ResilientWatchCacheInitialization: [
    { version: '1.31', stage: 'BETA', default: true },
    { version: '1.34', stage: 'GA', default: true, locked: true },
  ],
  /** The cache watches etcd on a separate gRPC stream. */
  SeparateCacheWatchRPC: [
    { version: '1.28', stage: 'BETA', default: true },
    { version: '1.33', stage: 'DEPRECATED', default: false },
    { version: '1.36', stage: 'DEPRECATED', default: false, locked: true },
  ],
  /** Lists and watches can select a shard of a resource by hash range. */
  ShardedListAndWatch: [
    { version: '1.36', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** The storage keeps track of object sizes. */
  SizeBasedListCostEstimate: [{ version: '1.34', stage: 'BETA', default: true }],
  /** The server reports that it is ready only after its watch caches have initialized. */
  WatchCacheInitializationPostStartHook: [
    { version: '1.31', stage: 'BETA', default: false },
    { version: '1.36', stage: 'BETA', default: true },
    { version: '1.37', stage: 'GA', default: true, locked: true },
  ],
  /** A slow watcher catches up from the history instead of being closed. */
  WatchCacheStallResume: [{ version: '1.38', stage: 'BETA', default: true }],
  /** The cache's etcd watch does not request each key's previous value (`prev_kv`). */
  WatchFromStorageWithoutPrevKV: [{ version: '1.38', stage: 'BETA', default: true }],
  /** Watches without a resourceVersion bypass the cache. */
  WatchFromStorageWithoutResourceVersion: [
    { version: '1.27', stage: 'BETA', default: false },
    { version: '1.33', stage: 'DEPRECATED', default: false, locked: true },
  ],
  /** Enables streaming lists (`sendInitialEvents`). */
  WatchList: [
    { version: '1.27', stage: 'ALPHA', default: false },
    { version: '1.32', stage: 'BETA', default: true },
    { version: '1.33', stage: 'BETA', default: false },
    { version: '1.34', stage: 'BETA', default: true },
    { version: '1.38', stage: 'GA', default: true, locked: true },
  ],
  /** The cache is filled by a watch rather than a list. */
  WatchListClient: [
    { version: '1.30', stage: 'BETA', default: false },
    { version: '1.35', stage: 'BETA', default: true },
  ],
  /** Compresses streaming lists. */
  WatchListCompression: [{ version: '1.37', stage: 'BETA', default: true }],
}

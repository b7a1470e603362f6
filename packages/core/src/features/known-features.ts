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
  | 'AtomicWriteVolumeUserFields'
  | 'ConcurrentWatchObjectDecode'
  | 'ConsistentGetFromCache'
  | 'ConsistentListFromCache'
  | 'ConsistentListFromCacheSkipTimeoutFallback'
  | 'ContainerStopSignals'
  | 'DRAFractionalCapacityRange'
  | 'DRAListTypeAttributes'
  | 'DRAOptionalNodeOperations'
  | 'DetectCacheInconsistency'
  | 'EmptyDirVolumeMode'
  | 'EtcdRangeStream'
  | 'GRPCContainerProbeTLS'
  | 'H2CContainerProbe'
  | 'InPlacePodVerticalScalingMemoryBackedVolumes'
  | 'InPlacePodVerticalScalingSchedulerPreemption'
  | 'ListFromCacheSnapshot'
  | 'PodLevelResourcesFixInitContainerLimits'
  | 'ResilientWatchCacheInitialization'
  | 'SeparateCacheWatchRPC'
  | 'ShardedListAndWatch'
  | 'SizeBasedListCostEstimate'
  | 'StatefulSetRecreateStrategy'
  | 'WatchCacheInitializationPostStartHook'
  | 'WatchCacheStallResume'
  | 'WatchFromStorageWithoutPrevKV'
  | 'WatchFromStorageWithoutResourceVersion'
  | 'WatchList'
  | 'WatchListClient'
  | 'WatchListCompression'

/**
 * Gates that FreshRead accepts but does not implement. They are accepted so that existing kube-apiserver configurations
 * work.
 */
export const inertFeatures: ReadonlySet<string> = new Set<FeatureName>([
  'AllowUnsafeMalformedObjectDeletion',
  'ConcurrentWatchObjectDecode',
  'EtcdRangeStream',
  'SeparateCacheWatchRPC',
  'WatchCacheInitializationPostStartHook',
  'WatchFromStorageWithoutPrevKV',
])

/**
 * The kube-apiserver feature gates that affect the watch cache and its responses, and those that decide in 1.38 what is
 * stored or valid. They come from `pkg/features/kube_features.go`, except WatchListClient, which is from
 * `client-go: features/known_features.go`. Each gate has one entry for each version in which it changed, oldest first.
 */
export const knownFeatures: Readonly<Record<FeatureName, readonly VersionedFeature[]>> = {
  /** Compresses large responses. */
  APIResponseCompression: [
    { version: '1.8', stage: 'ALPHA', default: false },
    { version: '1.16', stage: 'BETA', default: true },
  ],
  /** If a LIST fails on corrupt objects, its error names all of them. Clients can then delete those objects. */
  AllowUnsafeMalformedObjectDeletion: [
    { version: '1.32', stage: 'ALPHA', default: false },
    { version: '1.37', stage: 'BETA', default: true },
  ],
  /** A volume's `defaultUser` and a file's `user` set the owner of the files. */
  AtomicWriteVolumeUserFields: [
    { version: '1.37', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** Decodes etcd watch events concurrently. Clients see no difference. */
  ConcurrentWatchObjectDecode: [
    { version: '1.31', stage: 'BETA', default: false },
    { version: '1.37', stage: 'BETA', default: true },
  ],
  /** The watch cache serves GETs that have no resourceVersion. Updates and deletes also read the current object from it. */
  ConsistentGetFromCache: [{ version: '1.38', stage: 'BETA', default: true }],
  /**
   * The cache serves LISTs without a resourceVersion. While such a read waits for the cache to catch up, the cache
   * requests progress notifications from etcd.
   */
  ConsistentListFromCache: [
    { version: '1.28', stage: 'ALPHA', default: false },
    { version: '1.31', stage: 'BETA', default: true },
    { version: '1.34', stage: 'GA', default: true, locked: true },
  ],
  /** A consistent read that times out in the cache returns 429 instead of falling back to storage. */
  ConsistentListFromCacheSkipTimeoutFallback: [{ version: '1.37', stage: 'ALPHA', default: false }],
  /** A container can set `lifecycle.stopSignal`. */
  ContainerStopSignals: [
    { version: '1.33', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** A capacity's request policy is checked in thousandths, instead of rounded up to whole numbers. */
  DRAFractionalCapacityRange: [
    { version: '1.37', stage: 'BETA', default: false },
    { version: '1.38', stage: 'GA', default: true },
  ],
  /** A device's attribute can be a list. */
  DRAListTypeAttributes: [
    { version: '1.36', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** A ResourceSlice and an allocation can set `skipNodeOperations`. */
  DRAOptionalNodeOperations: [
    { version: '1.37', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** Periodically compares the cache with storage. */
  DetectCacheInconsistency: [{ version: '1.34', stage: 'BETA', default: true }],
  /** An `emptyDir` volume can set `mode`. */
  EmptyDirVolumeMode: [
    { version: '1.37', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** Reads lists from etcd as a stream. */
  EtcdRangeStream: [{ version: '1.37', stage: 'BETA', default: true }],
  /** A gRPC probe can set `mode`. */
  GRPCContainerProbeTLS: [
    { version: '1.37', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** An HTTP probe or hook can set `protocol`. In a pod, it defaults to `HTTP1`. */
  H2CContainerProbe: [
    { version: '1.37', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** A resize can change the `sizeLimit` of an `emptyDir` volume in memory. */
  InPlacePodVerticalScalingMemoryBackedVolumes: [
    { version: '1.37', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** A Node can set `podPreemptionPolicy`. */
  InPlacePodVerticalScalingSchedulerPreemption: [
    { version: '1.37', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /**
   * The cache keeps snapshots of its past states. It uses them to serve LISTs at an exact resourceVersion or with a
   * continue token.
   */
  ListFromCacheSnapshot: [
    { version: '1.33', stage: 'ALPHA', default: false },
    { version: '1.34', stage: 'BETA', default: true },
  ],
  /** An init container's limit may not exceed the pod's. */
  PodLevelResourcesFixInitContainerLimits: [{ version: '1.38', stage: 'BETA', default: true }],
  /** While a cache is initializing, requests get a 429 or go to storage, instead of waiting for the cache. */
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
  /** The storage tracks object sizes, which kube-apiserver uses to estimate the cost of a LIST. */
  SizeBasedListCostEstimate: [{ version: '1.34', stage: 'BETA', default: true }],
  /** A StatefulSet can use the update strategy `Recreate`. */
  StatefulSetRecreateStrategy: [
    { version: '1.37', stage: 'ALPHA', default: false },
    { version: '1.38', stage: 'BETA', default: true },
  ],
  /** The server reports that it is ready only after its watch caches have initialized. */
  WatchCacheInitializationPostStartHook: [
    { version: '1.31', stage: 'BETA', default: false },
    { version: '1.36', stage: 'BETA', default: true },
    { version: '1.37', stage: 'GA', default: true, locked: true },
  ],
  /** A slow watcher catches up from the cache's event history instead of being closed. */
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
  /** The cache loads its initial objects with a streaming list (a watch) instead of a LIST. */
  WatchListClient: [
    { version: '1.30', stage: 'BETA', default: false },
    { version: '1.35', stage: 'BETA', default: true },
  ],
  /** Compresses streaming lists. */
  WatchListCompression: [{ version: '1.37', stage: 'BETA', default: true }],
}

/**
 * The watch cache and storage layer of kube-apiserver, for building mocks, proxies and simulations.
 *
 * Start with {@link createResourceStorage}. It creates a {@link CacheDelegator}, which sends each read to a
 * {@link Cacher} or to the {@link Store}. The store keeps its objects in a key-value store such as {@link MemoryKV}.
 *
 * @see [The package's README](../README.md) and [The watch cache](../../../docs/reference/watch-cache.md)
 *
 * @module
 */

// Clock.
export { systemClock } from './lib/system-clock.ts'
export { delay, type Clock, type TimerHandle } from './lib/timers.ts'

// Errors.
export { isResourceExpired, isTooLargeResourceVersion, isTooManyRequests } from './apimachinery/guards.ts'
export { errorToStatus } from './storage/interpret.ts'
export { StatusError, type Status, type StatusCause, type StatusDetails } from './apimachinery/status.ts'
export { StorageError, type StorageErrorCode } from './storage/storage-error.ts'

// Selectors.
export { FieldSelector, type FieldRequirement, type FieldSet } from './apimachinery/field-selector.ts'
export { LabelRequirement, LabelSelector, type LabelOperator, type LabelSet } from './apimachinery/label-selector.ts'
export {
  SelectionPredicate,
  type GetAttributes,
  type MatchValue,
  type ObjectAttributes,
  type SelectionPredicateOptions,
} from './storage/selection-predicate.ts'
export type { ShardKey, ShardRange, ShardSelector } from './apimachinery/shard-selector.ts'

// Object types.
export {
  type GroupResource,
  type KubeObject,
  type ManagedFieldsEntry,
  type ObjectMeta,
  type OwnerReference,
} from './apimachinery/types.ts'

// Key-value store: the interface of etcd, and an implementation in memory.
export {
  KVError,
  type GetResult,
  type KeyValue,
  type KV,
  type KVErrorCode,
  type KVEvent,
  type KVWatch,
  type KVWatchOptions,
  type KVWatchResponse,
  type RangeOptions,
  type RangeResult,
  type TxnRequest,
  type TxnResult,
} from './storage/kv.ts'
export { MemoryKV, type MemoryKVOptions, type MemoryKVSnapshot } from './storage/memory/memory-kv.ts'

// Storage: objects on top of the key-value store.
export type { ListCost, StorageObserver, StorageOperation } from './storage/observer.ts'
export type {
  CallOptions,
  DeleteOptions,
  GetOptions,
  GuaranteedUpdateOptions,
  ListOptions,
  ListResult,
  Preconditions,
  ReadTrace,
  ResponseMeta,
  Storage,
  UpdateOutcome,
  Watch,
  WatchEvent,
  WatchOptions,
} from './storage/storage.ts'
export { Store, type StorageStats, type StoreOptions } from './storage/store.ts'
export { StoredObject } from './storage/stored-object.ts'
export type { ObjectDecoder } from './storage/store-context.ts'
export { StoredValue } from './storage/value.ts'

// Versions and feature gates.
export { defaultEmulatedVersion, FeatureGates, emulatedVersions } from './features/feature-gates.ts'
export type { EmulatedVersion, FeatureGatesOptions, FeatureState } from './features/feature-gates.ts'
export type { FeatureName, FeatureStage } from './features/known-features.ts'

// Metrics.
export { MetricsRegistry } from './metrics/registry.ts'
export type {
  Counter,
  CounterSeries,
  Gauge,
  GaugeSeries,
  Histogram,
  HistogramOptions,
  HistogramSeries,
  Metric,
  MetricOptions,
  Series,
  StabilityLevel,
} from './metrics/registry.ts'

// Watch cache.
export { Cacher } from './cacher/cacher.ts'
export type { CacheBeginning, CacherOptions, CacherState, CacherTuning } from './cacher/cacher-options.ts'
export { blockTimeout } from './cacher/freshness.ts'
export type { Indexers, IndexFunction } from './cacher/indexer.ts'
export type { WatchTrigger } from './cacher/watchers.ts'

// Resource storage: a cache and a store behind one interface.
export { CacheDelegator, type CacheDelegatorOptions } from './delegator/delegator.ts'
export { createResourceStorage } from './delegator/resource-storage.ts'
export type { ResourceStorage, ResourceStorageOptions, StorageBeginning } from './delegator/resource-storage.ts'

import type { Clock } from '../lib/timers.ts'
import type { FeatureGates } from '../features/feature-gates.ts'
import type { GetAttributes } from '../storage/selection-predicate.ts'
import type { GroupResource, KubeObject } from '../apimachinery/types.ts'
import type { MetricsRegistry } from '../metrics/registry.ts'
import type { Storage } from '../storage/storage.ts'
import type { StoredObject } from '../storage/stored-object.ts'
import type { HistoryEvent, HistoryOptions } from './history.ts'
import type { Indexers } from './indexer.ts'
import type { WatchTrigger } from './watchers.ts'

/** Watch cache timeouts and sizes. Defaults are upstream's, and durations are in milliseconds. */
export interface CacherTuning {
  /** How long a read waits for the cache to reach the required resourceVersion. Default 3 s. */
  readonly blockTimeout?: number
  /** Interval between progress requests while reads wait. Default 100 ms. */
  readonly progressRequestPeriod?: number
  /**
   * If true, a waiting read requests an etcd progress notification immediately, instead of at the next interval. Use it
   * with in-process storage, where such requests are cheap. Default false.
   */
  readonly eagerProgress?: boolean
  /** Interval between a watch's bookmarks. Default 60 s. */
  readonly bookmarkFrequency?: number
  /** How often to check for bookmarks that are due. Default 1 s. */
  readonly bookmarkTick?: number
  /**
   * How long the history keeps events, unless a size limit in `history` is reached first. This duration is not derived
   * from the server's minimum request timeout. The default and minimum is 75 s.
   */
  readonly eventsHistoryWindow?: number
  /**
   * The size limits and initial capacity of the event history. The mock server sets `upperBoundCapacity` from its
   * `--watch-cache-max-events` flag. The mock accepts the flag for every emulated version, whereas kube-apiserver has
   * it only from 1.38.
   */
  readonly history?: Omit<HistoryOptions, 'eventFreshDuration' | 'onResize'>
  /** Delay before refilling the cache after its storage watch ends. Default 1 s. */
  readonly restartPause?: number
  /** How often to check for storage compaction. Default 15 s. */
  readonly compactorPeriod?: number
  /** Page size of the lists that fill the cache. Default 10,000. */
  readonly pageSize?: number
  /**
   * How many events may wait for dispatch while slow watchers block it. At this limit, the cache stops reading from
   * storage. Default 100.
   */
  readonly incomingQueueSize?: number
}

/**
 * The initial state of a cache that is started lazily, after its storage. The cache replays this state, so that its
 * event history looks as if the cache had been running from the start. The state can contain only objects that were
 * created and never modified.
 */
export interface CacheBeginning<T extends KubeObject = KubeObject> {
  /** The resourceVersion at which the storage was still empty. The cache treats it as the version of its first list. */
  readonly listed: number
  /** The objects that were created after `listed`, oldest first. */
  readonly created: readonly StoredObject<T>[]
  /** The creation time of the objects in `created`, in milliseconds since the epoch. */
  readonly createdAt: number
  /** The resourceVersion that the cache reports once it has loaded this state. */
  readonly reached: number
  /**
   * The cache's storage watch starts after this resourceVersion. Between `listed` and this version, the resource must
   * have had no changes other than the creation of the objects in `created`.
   */
  readonly watched: number
}

/** Options of the watch cache of one resource. */
export interface CacherOptions<T extends KubeObject = KubeObject> {
  /** The underlying storage. */
  readonly storage: Storage<T>
  readonly groupResource: GroupResource
  /** The resource's key prefix, such as `/configmaps`. */
  readonly resourcePrefix: string
  /** Default: the labels, `metadata.name` and `metadata.namespace`. */
  readonly getAttributes?: GetAttributes<T> | undefined
  /** Whether storage supports watch progress requests. Consistent reads from the cache need them. Default true. */
  readonly supportsProgress?: (() => boolean) | undefined
  readonly indexers?: Indexers<T> | undefined
  /** A field to index watchers by, such as `spec.nodeName`. The index quickly finds the watchers for an event. */
  readonly trigger?: WatchTrigger<T> | undefined
  readonly clock?: Clock | undefined
  /** The clock that schedules the periodic compaction and consistency checks. Default: `clock`. */
  readonly housekeepingClock?: Clock | undefined
  readonly metrics?: MetricsRegistry | undefined
  readonly featureGates?: FeatureGates | undefined
  readonly tuning?: CacherTuning | undefined
  /** Random source for jitter, from 0 to 1. Default `Math.random`. */
  readonly random?: (() => number) | undefined
  /** The cache's initial state. Default: loaded from storage. */
  readonly beginning?: CacheBeginning<T> | undefined
  /** Called with errors that the cache recovers from, such as a failed list or watch of storage. */
  readonly onError?: ((error: unknown) => void) | undefined
}

/** The cache's current status and sizes, as returned by `Cacher.state()`. */
export interface CacherState {
  readonly ready: boolean
  readonly resourceVersion: number
  readonly listResourceVersion: number
  readonly objects: number
  readonly watchers: number
  /** The number of reads that are waiting for the cache to reach a resourceVersion. */
  readonly waiters: number
  readonly historyLength: number
  readonly historyCapacity: number
  /** The oldest event in the history; `undefined` while there is none. */
  readonly oldestEvent: HistoryEvent | undefined
  readonly snapshots: number
}

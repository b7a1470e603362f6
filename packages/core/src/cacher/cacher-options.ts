import type { Clock } from '../clock.ts'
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
  /** How long a read waits for the cache. Default 3 s. */
  readonly blockTimeout?: number
  /** Interval between progress requests while reads wait. Default 100 ms. */
  readonly progressRequestPeriod?: number
  /** Requests progress as soon as a read starts waiting, which suits in-process storage. Default false. */
  readonly eagerProgress?: boolean
  /** Interval between a watch's bookmarks. Default 60 s. */
  readonly bookmarkFrequency?: number
  /** How often to check for bookmarks that are due. Default 1 s. */
  readonly bookmarkTick?: number
  /**
   * How long events are kept, as far as the size limits in `history` allow. The default and minimum is 75 s. The
   * server's minimum request timeout does not affect it.
   */
  readonly eventsHistoryWindow?: number
  /**
   * The size limits and initial capacity of the event history. The mock server's flag `--watch-cache-max-events` sets
   * `upperBoundCapacity` for any emulated version, although kube-apiserver has that flag only from 1.38.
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
 * The initial state of a cache that starts later than its storage. The cache replays it to build the event history that
 * it would have had if both had started together. It can describe only objects that were created and never modified.
 */
export interface CacheBeginning<T extends KubeObject = KubeObject> {
  /** The resourceVersion at which the storage was still empty. The cache treats it as the version of its first list. */
  readonly listed: number
  /** The objects that were created after `listed`, oldest first. */
  readonly created: readonly StoredObject<T>[]
  /** The creation time of the objects in `created`, in milliseconds since the epoch. */
  readonly createdAt: number
  /** The version that the cache has reached. */
  readonly reached: number
  /** The storage watch starts after this resourceVersion. Up to it, the objects in `created` must be the only changes. */
  readonly watched: number
}

/** Options of the watch cache of one resource. */
export interface CacherOptions<T extends KubeObject = KubeObject> {
  /** The underlying storage. */
  readonly storage: Storage<T>
  readonly groupResource: GroupResource
  /** The resource's key prefix, such as `/configmaps`. */
  readonly resourcePrefix: string
  readonly getAttributes: GetAttributes<T>
  /** Whether storage supports progress requests, which consistent reads from the cache need. Default true. */
  readonly supportsProgress?: (() => boolean) | undefined
  readonly indexers?: Indexers<T> | undefined
  /** A field, such as `spec.nodeName`, by which watchers are indexed so that an event's watchers are found quickly. */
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
  /** Receives recoverable errors. */
  readonly onError?: ((error: unknown) => void) | undefined
}

/** A cache's observable state. */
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

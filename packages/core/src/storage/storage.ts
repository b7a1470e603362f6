import type { Status } from '../apimachinery/status.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { SelectionPredicate } from './selection-predicate.ts'
import type { StoredObject } from './stored-object.ts'

/** Records how a read was served. The caller passes an empty object as `trace`, and the storage sets its fields. */
export interface ReadTrace {
  /** Which layer served the read. */
  source?: 'cache' | 'storage'
  /** Milliseconds spent waiting for the cache to become fresh enough; absent when it did not have to wait. */
  waitedMs?: number
  /**
   * Set only if the wait for the watch cache timed out. It is `'true'` if the read then fell back to storage, and
   * `'skipped'` if the read returned a 429 instead of falling back.
   */
  fallback?: 'true' | 'skipped'
  /** Name of the index used, if any. */
  index?: string
}

/** The options that every storage call accepts. */
export interface CallOptions {
  readonly signal?: AbortSignal | undefined
  readonly trace?: ReadTrace | undefined
  /**
   * Makes a get or write read the current object from storage, even if the `ConsistentGetFromCache` feature gate is
   * enabled. The call then never waits for the watch cache to catch up.
   */
  readonly skipCacheWait?: boolean | undefined
}

/** Options shared by update and delete, which both read the current object before they write. */
export interface ConditionalWriteOptions<T extends KubeObject> extends CallOptions {
  /**
   * If set, the write calls this function to get the current object instead of reading storage. The result must be at
   * least as new as `resourceVersion`. If `resourceVersion` is `''`, the result must be the latest state.
   */
  readonly readCurrent?: ((resourceVersion: string) => Promise<StoredObject<T> | undefined>) | undefined
}

/** Options of a get (`pkg/storage: GetOptions`). */
export interface GetOptions extends CallOptions {
  /**
   * The request's resourceVersion. `''` asks for the most recent state, and `'0'` accepts any state. Any other value
   * asks for a state that is not older than that version.
   */
  readonly resourceVersion?: string
  /** Returns `undefined` for a missing key instead of throwing. */
  readonly ignoreNotFound?: boolean
}

/**
 * Options of a list (`pkg/storage: ListOptions`). `resourceVersion` is the client's unparsed string, because parsing
 * would lose information: `''` (most recent), `'0'` (any version) and `'00'` all parse to 0, but are handled
 * differently.
 */
export interface ListOptions extends CallOptions {
  readonly resourceVersion: string
  readonly resourceVersionMatch: string
  readonly predicate: SelectionPredicate
  /** If true, the key is a prefix, and the request covers all objects under it. Otherwise, the key names one object. */
  readonly recursive: boolean
}

/** Options of a watch (`pkg/storage: ListOptions`). */
export interface WatchOptions extends ListOptions {
  /** The request's `sendInitialEvents` parameter, or `undefined` if the request does not set it. */
  readonly sendInitialEvents?: boolean | undefined
  /**
   * Delivers the KV's progress notifications as BOOKMARK events. This is for internal watches, such as the watch
   * cache's.
   */
  readonly progressNotify?: boolean
  /**
   * The time at which the caller will end the watch, in milliseconds since the epoch. The watch cache sends a bookmark
   * shortly before that time, so that the client can resume from a recent version.
   */
  readonly deadline?: number | undefined
  /**
   * The namespace and name in the request's path, or `''`. The watch cache indexes its watchers by these values, to
   * find the watchers of an event quickly.
   */
  readonly namespace?: string
  readonly name?: string
}

/** A page of results from storage or the cache. */
export interface ListResult<T extends KubeObject = KubeObject> {
  readonly resourceVersion: string
  /** The continue token for the next page, or `''` on the last page. */
  readonly continue: string
  readonly remainingItemCount: number | undefined
  /** The request's shard selector as a string, if it had one. */
  readonly shardSelector?: string | undefined
  /** The objects, sorted by storage key. */
  readonly items: readonly StoredObject<T>[]
}

/** A watch event. */
export type WatchEvent<T extends KubeObject = KubeObject> =
  | {
      readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
      readonly object: StoredObject<T>
      /** The object before the change, for a `MODIFIED` event. It may be absent if the watch has no selector. */
      readonly previous?: StoredObject<T>
    }
  | { readonly type: 'BOOKMARK'; readonly resourceVersion: number; readonly initialEventsEnd: boolean }
  | { readonly type: 'ERROR'; readonly status: Status }

/**
 * A watch whose consumer pulls events with `poll` or `for await` (`apimachinery: pkg/watch: Interface`). Unread events
 * stay in a queue. For a watch on the watch cache, the queue has a limited length, and a watcher whose queue is full
 * counts as too slow.
 */
export interface Watch<T extends KubeObject = KubeObject> extends AsyncIterable<WatchEvent<T>> {
  /** Removes and returns the next event if there is one, without waiting. */
  poll(): WatchEvent<T> | undefined
  /** Whether the watch has ended and all its events have been read. */
  readonly ended: boolean
  /**
   * A callback that the consumer sets. The watch calls it when events may be available or the watch has ended, but
   * never from within `poll`.
   */
  onReadable: (() => void) | undefined
  /** Ends the watch. Idempotent. */
  stop(): void
}

/** The conditions that an object must meet for a write to proceed (`pkg/storage: Preconditions`). */
export interface Preconditions {
  readonly uid?: string | undefined
  readonly resourceVersion?: string | undefined
}

/** Metadata of the version passed to `tryUpdate`. */
export interface ResponseMeta {
  readonly resourceVersion: number
}

/** The result of `tryUpdate`. */
export interface UpdateOutcome<T extends KubeObject> {
  readonly object: T
  /** The object's time to live in seconds. If it is absent or 0, the object never expires. */
  readonly ttlSeconds?: number
}

/** Options of {@link Storage.guaranteedUpdate}. */
export interface GuaranteedUpdateOptions<T extends KubeObject> extends ConditionalWriteOptions<T> {
  /**
   * By default, updating a missing object throws. With this option, `tryUpdate` receives `undefined`, and the object
   * that it returns is created.
   */
  readonly ignoreNotFound?: boolean
  readonly preconditions?: Preconditions | undefined
  /** Computes the new object, and must not mutate `current`. It is called again if `current` turns out to be stale. */
  readonly tryUpdate: (
    current: StoredObject<T> | undefined,
    meta: ResponseMeta,
  ) => UpdateOutcome<T> | Promise<UpdateOutcome<T>>
  /** A cached copy of the object, which may be stale. The first attempt uses it instead of reading storage. */
  readonly cachedExistingObject?: StoredObject<T> | undefined
}

/** Options of {@link Storage.delete}. */
export interface DeleteOptions<T extends KubeObject> extends ConditionalWriteOptions<T> {
  readonly preconditions?: Preconditions | undefined
  /** Checks the current object before it is deleted. Throw an error to reject the deletion. */
  readonly validateDeletion?: (current: StoredObject<T>) => void | Promise<void>
  readonly cachedExistingObject?: StoredObject<T> | undefined
}

/**
 * The storage of one resource (`pkg/storage/interfaces.go: Interface`). `Store` implements it directly on a KV, and
 * `CacheDelegator` implements it with a watch cache in front. Keys look like `/configmaps/default/a`, without the path
 * prefix (`/registry`).
 */
export interface Storage<T extends KubeObject = KubeObject> {
  /** Creates an object, or throws the storage error `key exists`. */
  create(key: string, object: T, options?: CallOptions & { readonly ttlSeconds?: number }): Promise<StoredObject<T>>
  get(key: string, options: GetOptions & { readonly ignoreNotFound: true }): Promise<StoredObject<T> | undefined>
  get(key: string, options?: GetOptions): Promise<StoredObject<T>>
  getList(key: string, options: ListOptions): Promise<ListResult<T>>
  watch(key: string, options: WatchOptions): Promise<Watch<T>>
  /** Deletes an object and returns its last state, with the deletion's resource version. */
  delete(key: string, options?: DeleteOptions<T>): Promise<StoredObject<T>>
  /**
   * Updates an object and returns its new state. An update that changes nothing keeps the resource version and emits no
   * watch event.
   */
  guaranteedUpdate(key: string, options: GuaranteedUpdateOptions<T>): Promise<StoredObject<T>>
  currentResourceVersion(options?: CallOptions): Promise<number>
  requestWatchProgress(): Promise<void>
  /** The highest known compacted revision, or 0. */
  compactRevision(): number
  /** Throws if the storage is not ready to serve reads. */
  readinessCheck(): void
  /** Stops all watches and timers, and ends any pending waits. Idempotent. */
  close(): Promise<void>
}

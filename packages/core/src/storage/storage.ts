import type { Status } from '../apimachinery/status.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import type { SelectionPredicate } from './selection-predicate.ts'
import type { StoredObject } from './stored-object.ts'

/** How a read was served. Pass an empty object, and the storage fills it in. */
export interface ReadTrace {
  /** Which layer served the read. */
  source?: 'cache' | 'storage'
  /** Milliseconds spent waiting for the cache to become fresh enough; absent when it did not have to wait. */
  waitedMs?: number
  /**
   * Set if the wait for the cache timed out: `'true'` if the read fell back to storage, or `'skipped'` if it returned
   * 429 instead.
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
   * Reads the current object from storage even if `ConsistentGetFromCache` is enabled, so that a get or write never
   * waits for a lagging cache.
   */
  readonly skipCacheWait?: boolean | undefined
}

/** Options of writes that start from the current object. */
export interface ConditionalWriteOptions<T extends KubeObject> extends CallOptions {
  /**
   * A function that the write calls to get the current object, instead of reading storage. It must return a state that
   * is not older than `resourceVersion`, or the latest state if that is `''`.
   */
  readonly readCurrent?: ((resourceVersion: string) => Promise<StoredObject<T> | undefined>) | undefined
}

/** Options of a get (`pkg/storage: GetOptions`). */
export interface GetOptions extends CallOptions {
  /** As sent by the client: `''` for the most recent state, `'0'` for any, or a minimum version. */
  readonly resourceVersion?: string
  /** Returns `undefined` for a missing key instead of throwing. */
  readonly ignoreNotFound?: boolean
}

/**
 * Options of a list (`pkg/storage: ListOptions`). The resource version stays a string, because `''` (most recent) and
 * `'0'` (any version) have special meanings that an equal number such as `'00'` does not have.
 */
export interface ListOptions extends CallOptions {
  readonly resourceVersion: string
  readonly resourceVersionMatch: string
  readonly predicate: SelectionPredicate
  /** Treats the key as a prefix. */
  readonly recursive: boolean
}

/** Options of a watch (`pkg/storage: ListOptions`). */
export interface WatchOptions extends ListOptions {
  /** `undefined` if the request omits it. */
  readonly sendInitialEvents?: boolean | undefined
  /** Delivers progress notifications as bookmarks. Only the cache uses this. */
  readonly progressNotify?: boolean
  /**
   * The time at which the caller will end the watch, in milliseconds since the epoch. The cache sends a bookmark
   * shortly before that time.
   */
  readonly deadline?: number | undefined
  /** The namespace and name in the request's path, or `''`. The cache uses them to dispatch events. */
  readonly namespace?: string
  readonly name?: string
}

/** A page of results from storage or the cache. */
export interface ListResult<T extends KubeObject = KubeObject> {
  readonly resourceVersion: string
  /** Continue token; `''` at the end. */
  readonly continue: string
  readonly remainingItemCount: number | undefined
  /** The requested shard selector. */
  readonly shardSelector?: string | undefined
  /** In key order. */
  readonly items: readonly StoredObject<T>[]
}

/** A watch event. */
export type WatchEvent<T extends KubeObject = KubeObject> =
  | {
      readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
      readonly object: StoredObject<T>
      /** The state before a `MODIFIED` event. A watch without a selector may omit it. */
      readonly previous?: StoredObject<T>
    }
  | { readonly type: 'BOOKMARK'; readonly resourceVersion: number; readonly initialEventsEnd: boolean }
  | { readonly type: 'ERROR'; readonly status: Status }

/**
 * A pull-based watch (`apimachinery: pkg/watch: Interface`). Unread events stay in a queue. The watch cache limits the
 * queue's length, and treats a watcher with a full queue as too slow.
 */
export interface Watch<T extends KubeObject = KubeObject> extends AsyncIterable<WatchEvent<T>> {
  /** Removes and returns the next event if there is one, without waiting. */
  poll(): WatchEvent<T> | undefined
  /** Whether the watch has ended and all its events have been read. */
  readonly ended: boolean
  /** Called when events may be available or the watch has ended. Never called from within `poll`. */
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
  /** Time to live. Absent or 0 means no expiry. */
  readonly ttlSeconds?: number
}

/** Options of {@link Storage.guaranteedUpdate}. */
export interface GuaranteedUpdateOptions<T extends KubeObject> extends ConditionalWriteOptions<T> {
  /**
   * If the object is missing, passes `undefined` to `tryUpdate` and creates the object that it returns, instead of
   * throwing.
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
  /** Throws to reject the deletion. */
  readonly validateDeletion?: (current: StoredObject<T>) => void | Promise<void>
  readonly cachedExistingObject?: StoredObject<T> | undefined
}

/**
 * The storage of one resource (`pkg/storage/interfaces.go: Interface`), implemented by the store and the cache
 * delegator. Keys look like `/configmaps/default/a`, without the path prefix (`/registry`).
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
  /** Updates an object and returns its new state. A no-op keeps the resource version and emits no event. */
  guaranteedUpdate(key: string, options: GuaranteedUpdateOptions<T>): Promise<StoredObject<T>>
  currentResourceVersion(options?: CallOptions): Promise<number>
  requestWatchProgress(): Promise<void>
  /** The highest known compacted revision, or 0. */
  compactRevision(): number
  /** Throws while reads cannot be served. */
  readinessCheck(): void
  /** Ends watches, waits and timers. Idempotent. */
  close(): Promise<void>
}

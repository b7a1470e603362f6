import { checkOptionNames } from '../apimachinery/options.ts'
import type { StoredValue } from './value.ts'

/** One version of one key (etcd: `mvccpb.KeyValue`). */
export interface KeyValue {
  readonly key: string
  readonly value: StoredValue
  /** Revision of the key's most recent creation. */
  readonly createRevision: number
  /** The revision at which this version was written. */
  readonly modRevision: number
  /** The number of puts since the key was created, starting at 1. */
  readonly version: number
  /** The key's lease, or 0 for none. */
  readonly lease: number
}

/** The result of {@link KV.get}. */
export interface GetResult {
  /** The store's current revision, even if the request read an older one. */
  readonly revision: number
  readonly kv: KeyValue | undefined
}

/** A half-open range of keys `[start, end)`, in the order of their UTF-8 bytes. */
export interface RangeOptions {
  readonly start: string
  readonly end: string
  /** Read as of this revision; 0 or absent reads the current one. */
  readonly revision?: number
  /** The maximum number of keys to return. 0 or absent means no limit. */
  readonly limit?: number
  readonly countOnly?: boolean
  readonly signal?: AbortSignal | undefined
}

/** The result of {@link KV.range}. */
export interface RangeResult {
  /** The store's current revision, even if the request read an older one. */
  readonly revision: number
  readonly kvs: readonly KeyValue[]
  /** Number of keys in the range, regardless of the limit. */
  readonly count: number
  /** Whether the limit left out any keys. */
  readonly more: boolean
}

/**
 * A compare-and-swap request. It writes `key` only if the key's `modRevision` equals `expectedRevision`. An
 * `expectedRevision` of 0 requires that the key does not exist.
 */
export interface TxnRequest {
  readonly key: string
  readonly expectedRevision: number
  /** The new value, or `undefined` to delete the key. */
  readonly put: StoredValue | undefined
  /** Lease for the put; 0 or absent for none. */
  readonly lease?: number
  readonly signal?: AbortSignal | undefined
}

/** The result of {@link KV.txn}. */
export interface TxnResult {
  readonly succeeded: boolean
  /** The write's revision on success, otherwise the store's current revision. */
  readonly revision: number
  /** If the comparison failed, the key's current version. `undefined` if the write succeeded or the key is missing. */
  readonly current: KeyValue | undefined
}

/** One change of one key. */
export interface KVEvent {
  readonly type: 'put' | 'delete'
  /** The key's new version. For a delete, its value is empty and its `modRevision` is the revision of the deletion. */
  readonly kv: KeyValue
  /**
   * The key's version before this change. It is present only if the watch has the `previous` option and that version is
   * not compacted.
   */
  readonly previous: KeyValue | undefined
}

/** A watch response. All events of one revision arrive together. */
export type KVWatchResponse =
  | { readonly type: 'events'; readonly revision: number; readonly events: readonly KVEvent[] }
  /** A progress notification: all events up to and including `revision` have been delivered. */
  | { readonly type: 'progress'; readonly revision: number }
  /** The watch has ended, because the revisions that it needs are compacted. */
  | { readonly type: 'compacted'; readonly compactRevision: number }
  /** The watch has ended. */
  | { readonly type: 'error'; readonly error: Error }

/** Options of {@link KV.watch}. */
export interface KVWatchOptions {
  /** The key to watch, or a key prefix if `prefix` is set. */
  readonly key: string
  readonly prefix?: boolean
  /**
   * The first revision to deliver. If it is in the future, the watch waits for it. If it is already compacted, the
   * watch ends with a `compacted` response.
   */
  readonly startRevision: number
  readonly previous?: boolean
  /** Requests periodic progress notifications. */
  readonly progressNotify?: boolean
  /** Receives the responses one at a time, in revision order. It may be called before `watch` returns. */
  readonly onResponse: (response: KVWatchResponse) => void
}

/** A running watch. */
export interface KVWatch {
  /** Ends the watch; nothing is delivered afterwards. Idempotent. */
  cancel(): void
}

/**
 * A subset of the etcd v3 API, which both the in-memory store and the etcd client implement. Revisions, errors and
 * watches behave as in etcd (`server/storage/mvcc`). Methods fail with {@link KVError}.
 */
export interface KV {
  get(
    key: string,
    options?: { readonly revision?: number; readonly signal?: AbortSignal | undefined },
  ): Promise<GetResult>
  range(options: RangeOptions): Promise<RangeResult>
  txn(request: TxnRequest): Promise<TxnResult>
  watch(options: KVWatchOptions): KVWatch
  /** Asks for an immediate progress notification on each watch. A watch that is still catching up receives none. */
  requestProgress(): Promise<void>
  /** Whether this KV supports {@link KV.requestProgress} (`pkg/storage/feature: RequestWatchProgress`). */
  readonly supportsProgress: boolean
  /** Discards history older than `revision`. */
  compact(revision: number): Promise<void>
  /** Creates a lease and returns its ID. When the lease expires, all its keys are deleted in one transaction. */
  grantLease(ttlSeconds: number): Promise<number>
  /** Ends all watches and timers. Idempotent. */
  close(): Promise<void>
}

/** The cause of a KV failure (etcd: `api/v3rpc/rpctypes`). */
export type KVErrorCode = 'compacted' | 'future-revision' | 'unavailable' | 'timeout' | 'closed' | 'too-large' | 'other'

/** The error of a failed KV request. Where etcd has an equivalent error, the message is the same as etcd's. */
export class KVError extends Error {
  override readonly name = 'KVError'
  readonly code: KVErrorCode

  // `options` does not use the built-in `ErrorOptions` type, because programs that target ES2020 lack that type.
  constructor(code: KVErrorCode, message: string, options?: { cause?: unknown }) {
    checkOptionNames('KVError', options, { cause: true })
    super(message, options)
    this.code = code
  }
}

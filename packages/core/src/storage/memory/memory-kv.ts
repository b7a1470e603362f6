import { checkCallOptions } from '../call-options.ts'
import { checkOptionNames, type OptionNames } from '../../apimachinery/options.ts'
import { systemClock } from '../../lib/system-clock.ts'
import { setBackgroundTimer, type Clock, type TimerHandle } from '../../lib/timers.ts'
import {
  KVError,
  type GetResult,
  type KV,
  type KVWatch,
  type KVWatchOptions,
  type RangeOptions,
  type RangeResult,
  type TxnRequest,
  type TxnResult,
} from '../kv.ts'
import { Leases } from './leases.ts'
import { Mvcc, type Change, type Commit } from './mvcc.ts'
import { checkRequestSize, defaultMaxRequestBytes } from '../request-size.ts'
import { Watcher, WatcherGroup } from './watchers.ts'

/** Options of a {@link MemoryKV}. */
export interface MemoryKVOptions {
  /** The clock for leases and progress notifications. Default: the system clock. */
  readonly clock?: Clock
  /**
   * Whether the KV reports that it supports progress requests. Set it to false to simulate an old etcd version, so that
   * the watch cache cannot serve consistent reads. Default true.
   */
  readonly supportsProgress?: boolean
  /** Milliseconds between progress notifications, plus up to 10% jitter. Default 10 minutes. */
  readonly progressNotifyInterval?: number
  /** Maximum size of a write, like etcd's `--max-request-bytes`. Default 1.5 MiB. */
  readonly maxRequestBytes?: number
  /** The revision of the empty store. Default 1. */
  readonly initialRevision?: number
  /**
   * The approximate memory limit for history, in bytes. The store compacts automatically when its overwritten and
   * deleted values exceed this size. Default: no limit.
   */
  readonly maxHistoryBytes?: number
}

const optionNames: OptionNames<MemoryKVOptions> = {
  clock: true,
  supportsProgress: true,
  progressNotifyInterval: true,
  maxRequestBytes: true,
  initialRevision: true,
  maxHistoryBytes: true,
}

/** A copy of a {@link MemoryKV}'s contents. */
export interface MemoryKVSnapshot {
  readonly revision: number
}

interface SavedState extends MemoryKVSnapshot {
  readonly mvcc: unknown
  readonly leases: unknown
  readonly firstWatchable: number
}

/**
 * An in-memory implementation of etcd's KV API. It keeps every revision until that revision is compacted. A write takes
 * effect synchronously, and watches receive its events, in revision order, before the call returns.
 */
export class MemoryKV implements KV {
  readonly supportsProgress: boolean
  readonly #clock: Clock
  readonly #progressNotifyInterval: number
  readonly #maxRequestBytes: number
  readonly #maxHistoryBytes: number
  /**
   * The lowest revision that a watch may start at. If `initialRevision` is above 1, this store has no events up to and
   * including that revision. A watch that starts in that range receives `compacted`, so the client relists.
   */
  #firstWatchable: number
  readonly #mvcc: Mvcc
  readonly #leases: Leases
  readonly #watchers = new WatcherGroup()
  /**
   * Commits that are waiting to be delivered to watches. A watch listener may write to the store while it handles a
   * commit. The new commit then waits here until every watch has received the earlier commit.
   */
  readonly #undelivered: Commit[] = []
  #delivering = false
  /** The last revision that was delivered to all watches. */
  #delivered: number
  #progressTimer: TimerHandle | undefined
  #closed = false

  constructor(options: MemoryKVOptions = {}) {
    if ('setTimeout' in Object(options))
      throw new TypeError('MemoryKV: the argument is a clock; write new MemoryKV({ clock })')
    checkOptionNames('MemoryKV', options, optionNames)
    this.#clock = options.clock ?? systemClock
    this.supportsProgress = options.supportsProgress ?? true
    const progressNotifyInterval = options.progressNotifyInterval ?? 600_000
    if (!(progressNotifyInterval >= 100)) {
      throw new TypeError(`progressNotifyInterval must be at least 100 ms, not ${progressNotifyInterval}`)
    }
    // Draw the jitter only once per store. Calling `Math.random` for each watch would shift the sequence of random
    // numbers in tests that seed it.
    this.#progressNotifyInterval = progressNotifyInterval * (1 + Math.random() / 10)
    this.#maxRequestBytes = options.maxRequestBytes ?? defaultMaxRequestBytes
    if (!(this.#maxRequestBytes > 0)) {
      throw new TypeError(`maxRequestBytes must be above 0, not ${this.#maxRequestBytes}`)
    }
    const { initialRevision = 1, maxHistoryBytes = Infinity } = options
    if (!Number.isSafeInteger(initialRevision) || initialRevision < 1) {
      throw new TypeError(`initialRevision must be a positive integer, not ${initialRevision}`)
    }
    if (!(maxHistoryBytes > 0)) throw new TypeError(`maxHistoryBytes must be above 0, not ${maxHistoryBytes}`)
    this.#maxHistoryBytes = maxHistoryBytes
    this.#firstWatchable = initialRevision > 1 ? initialRevision + 1 : 0
    this.#mvcc = new Mvcc(initialRevision)
    this.#delivered = initialRevision
    this.#leases = new Leases(this.#clock, (keys) => this.#commit(keys.map((key) => ({ key, value: undefined }))))
  }

  /** The current revision. */
  get revision(): number {
    return this.#mvcc.revision
  }

  /** The highest compacted revision, 0 for none. */
  get compactRevision(): number {
    return this.#mvcc.compactRevision
  }

  async get(
    key: string,
    options: { readonly revision?: number; readonly signal?: AbortSignal | undefined } = {},
  ): Promise<GetResult> {
    checkCallOptions('kv.get', options)
    this.#check(options.signal)
    return { revision: this.#mvcc.revision, kv: this.#mvcc.get(key, options.revision) }
  }

  async range(options: RangeOptions): Promise<RangeResult> {
    return this.read(options)
  }

  /** A synchronous {@link MemoryKV.range}. */
  read(options: RangeOptions): RangeResult {
    checkCallOptions('kv.range', options)
    this.#check(options.signal)
    const { start, end, revision = 0, limit = 0, countOnly = false } = options
    const { kvs, count } = this.#mvcc.range(start, end, revision, limit, countOnly)
    return { revision: this.#mvcc.revision, kvs, count, more: limit > 0 && count > limit }
  }

  async txn(request: TxnRequest): Promise<TxnResult> {
    checkCallOptions('kv.txn', request)
    this.#check(request.signal)
    const { key, lease = 0 } = request
    checkRequestSize(request, this.#maxRequestBytes)
    const current = this.#mvcc.get(key)
    if ((current?.modRevision ?? 0) !== request.expectedRevision) {
      return { succeeded: false, revision: this.#mvcc.revision, current }
    }
    if (lease !== 0 && request.put !== undefined) this.#leases.check(lease)
    // A watch listener may write again during `#commit` and advance the store's revision. So return the revision that
    // `#commit` returns, not the store's current revision.
    const revision = this.#commit([{ key, value: request.put, lease }])
    return { succeeded: true, revision, current: undefined }
  }

  /**
   * Commits the changes, notifies the watches and returns the commit's revision. If nothing changed, it returns the
   * current revision.
   */
  #commit(changes: readonly Change[]): number {
    const commit = this.#mvcc.commit(changes)
    if (commit === undefined) return this.#mvcc.revision
    for (const { kv, previous } of commit.events) {
      if (previous !== undefined && previous.lease !== kv.lease) this.#leases.detach(previous.lease, kv.key)
      if (kv.lease !== 0) this.#leases.attach(kv.lease, kv.key)
    }
    this.#undelivered.push(commit)
    if (!this.#delivering) this.#deliver()
    this.#mvcc.limitHistory(this.#maxHistoryBytes)
    return commit.revision
  }

  #deliver(): void {
    this.#delivering = true
    for (let commit = this.#undelivered.shift(); commit !== undefined; commit = this.#undelivered.shift()) {
      const delivering = commit
      this.#watchers.forCommit(delivering, (watcher) => watcher.deliver(delivering))
      this.#delivered = delivering.revision
    }
    this.#delivering = false
  }

  watch(options: KVWatchOptions): KVWatch {
    checkCallOptions('kv.watch', options)
    const watcher = new Watcher(options)
    const cancel = (): void => this.#end(watcher)
    if (this.#closed) {
      watcher.send({ type: 'error', error: closedError() })
      return { cancel }
    }
    const { startRevision } = options
    const compactRevision = Math.max(this.#mvcc.compactRevision, this.#firstWatchable)
    if (startRevision < compactRevision) {
      watcher.send({ type: 'compacted', compactRevision })
      return { cancel }
    }
    this.#watchers.add(watcher)
    if (options.progressNotify) this.#armProgress()
    const revision = this.#mvcc.revision
    if (startRevision <= revision) {
      watcher.nextRevision = revision + 1
      const missed = this.#mvcc.commitsSince(startRevision).flatMap((commit) => watcher.select(commit.events))
      if (missed.length > 0) watcher.send({ type: 'events', revision, events: missed })
    }
    return { cancel }
  }

  #end(watcher: Watcher): void {
    watcher.ended = true
    this.#watchers.delete(watcher)
  }

  async requestProgress(): Promise<void> {
    this.#check(undefined)
    for (const watcher of Array.from(this.#watchers)) this.#progress(watcher)
  }

  #progress(watcher: Watcher): void {
    const revision = Math.max(this.#delivered, watcher.nextRevision - 1)
    // A watch that starts at a future revision has no progress to report yet.
    if (watcher.options.startRevision > revision) return
    watcher.nextRevision = revision + 1
    watcher.send({ type: 'progress', revision })
  }

  #armProgress(): void {
    if (this.#progressTimer !== undefined) return
    this.#progressTimer = setBackgroundTimer(this.#clock, () => this.#notifyProgress(), this.#progressNotifyInterval)
  }

  #notifyProgress(): void {
    this.#progressTimer = undefined
    const wanting = [...this.#watchers].filter((watcher) => watcher.options.progressNotify)
    if (wanting.length > 0) this.#armProgress()
    for (const watcher of wanting) {
      if (!watcher.sentSinceProgress) this.#progress(watcher)
      watcher.sentSinceProgress = false
    }
  }

  async compact(revision: number): Promise<void> {
    this.#check(undefined)
    this.#mvcc.compact(revision)
  }

  async grantLease(ttlSeconds: number): Promise<number> {
    this.#check(undefined)
    return this.#leases.grant(ttlSeconds)
  }

  /** Copies the store's state. This uses little memory, because the values are shared. */
  snapshot(): MemoryKVSnapshot {
    const state: SavedState = {
      revision: this.revision,
      mvcc: this.#mvcc.save(),
      leases: this.#leases.save(),
      firstWatchable: this.#firstWatchable,
    }
    return state
  }

  /**
   * Restores a snapshot, like restoring an etcd backup. The revision returns to the snapshot's revision. Every watch
   * ends with a `compacted` response, so that its client relists.
   *
   * @throws TypeError if `snapshot` is invalid
   */
  restore(snapshot: MemoryKVSnapshot): void {
    this.#load('restore', snapshot)
    for (const watcher of Array.from(this.#watchers)) {
      watcher.send({ type: 'compacted', compactRevision: this.#mvcc.compactRevision })
      this.#end(watcher)
    }
    // No watches remain, so stop the progress timer. It starts again when a new watch requests progress notifications.
    if (this.#progressTimer !== undefined) this.#clock.clearTimeout(this.#progressTimer)
    this.#progressTimer = undefined
  }

  /**
   * Restores a snapshot without ending watches. If any watch has already received a revision that is newer than the
   * snapshot, it changes nothing and returns false.
   *
   * @throws TypeError if `snapshot` is invalid
   */
  rewind(snapshot: MemoryKVSnapshot): boolean {
    for (const { nextRevision } of this.#watchers) if (nextRevision > snapshot.revision + 1) return false
    this.#load('rewind', snapshot)
    return true
  }

  #load(method: string, snapshot: MemoryKVSnapshot): void {
    const state = snapshot as SavedState
    if (state?.mvcc === undefined) throw new TypeError(`${method}: expected a value from snapshot()`)
    this.#mvcc.load(state.mvcc)
    this.#leases.load(state.leases)
    this.#firstWatchable = state.firstWatchable
    this.#undelivered.length = 0
    this.#delivered = this.#mvcc.revision
  }

  async close(): Promise<void> {
    if (this.#closed) return
    this.#closed = true
    this.#leases.close()
    if (this.#progressTimer !== undefined) this.#clock.clearTimeout(this.#progressTimer)
    for (const watcher of Array.from(this.#watchers)) {
      watcher.send({ type: 'error', error: closedError() })
      this.#end(watcher)
    }
  }

  #check(signal: AbortSignal | undefined): void {
    if (this.#closed) throw closedError()
    signal?.throwIfAborted()
  }
}

function closedError(): KVError {
  return new KVError('closed', 'the store is closed')
}

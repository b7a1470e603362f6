import type { ClientDuplexStream, ServiceError } from '@grpc/grpc-js'
import type { Clock, TimerHandle } from '../../lib/timers.ts'
import { KVError, type KVWatchOptions, type KVWatchResponse } from '../kv.ts'
import type { EtcdConnection } from './connection.ts'
import { closedError, etcdText, noLeader, toKVError } from './errors.ts'
import { keyBytes, prefixEndBytes, revisionOf, toEvent } from './key-values.ts'
import type { WatchRequest, WatchResponse } from './proto.ts'

/** A running watch and its position in the revision history. */
interface EtcdWatcher {
  id: number
  readonly options: KVWatchOptions
  /** The next revision to deliver. */
  nextRevision: number
  /** Whether to ask etcd to start at `nextRevision - 1`, which keeps progress notifications working. See `#create`. */
  early: boolean
  /** Whether etcd has acknowledged the watch on the current stream. */
  created: boolean
  /** Whether the caller has canceled the watch, after which nothing is delivered. */
  canceled: boolean
}

/** The methods of {@link EtcdConnection} that a watch stream needs. */
export type WatchConnection = Pick<EtcdConnection, 'watchStream' | 'needsLogin'>

const firstBackoff = 100
const maxBackoff = 5_000

/** The `watch_id` that etcd uses for a response that is not for one specific watch, such as a progress notification. */
const allWatches = -1

/**
 * Runs several watches on one gRPC stream, so that one progress request covers them all. If the stream breaks, it is
 * reopened, and each watch resumes after its last delivered revision (etcd: `client/v3/watch.go`).
 */
export class WatchStream {
  readonly #connection: WatchConnection
  readonly #clock: Clock
  readonly #watchers = new Map<number, EtcdWatcher>()
  #stream: ClientDuplexStream<WatchRequest, WatchResponse> | undefined
  /**
   * The pending attempt to open a stream. If this field has changed by the time an attempt finishes, that attempt is
   * obsolete and its stream is canceled.
   */
  #opening: Promise<unknown> | undefined
  #nextId = 1
  #backoff = firstBackoff
  #reopening: TimerHandle | undefined
  #closed = false

  constructor(connection: WatchConnection, clock: Clock) {
    this.#connection = connection
    this.#clock = clock
  }

  /** Starts a watch and returns the function that cancels it. */
  watch(options: KVWatchOptions): () => void {
    if (this.#closed) {
      options.onResponse({ type: 'error', error: closedError() })
      return () => undefined
    }
    const id = this.#nextId++
    const watcher = { id, options, nextRevision: options.startRevision, early: true, created: false, canceled: false }
    this.#watchers.set(id, watcher)
    if (this.#stream !== undefined) this.#create(watcher)
    else if (this.#reopening === undefined && this.#opening === undefined) this.#open()
    return () => {
      watcher.canceled = true
      this.#remove(watcher)
    }
  }

  /** Asks etcd for a progress notification for all watches on the stream. Does nothing if the stream is not open. */
  requestProgress(): void {
    this.#stream?.write({ progress_request: {} })
  }

  close(): void {
    this.#closed = true
    const watchers = [...this.#watchers.values()]
    this.#watchers.clear()
    this.#closeStream()
    for (const watcher of watchers) this.#deliver(watcher, { type: 'error', error: closedError() })
  }

  /**
   * Removes a watch and cancels it in etcd. Even a watch that failed as compacted must be canceled. Otherwise, etcd
   * keeps the watch and sends no progress notifications on the stream.
   */
  #remove(watcher: EtcdWatcher): void {
    if (!this.#watchers.delete(watcher.id)) return
    if (this.#watchers.size === 0) this.#closeStream()
    else this.#stream?.write({ cancel_request: { watch_id: watcher.id } })
  }

  #closeStream(): void {
    if (this.#reopening !== undefined) this.#clock.clearTimeout(this.#reopening)
    this.#reopening = undefined
    this.#opening = undefined
    this.#stream?.cancel()
    this.#stream = undefined
  }

  #open(): void {
    this.#reopening = undefined
    const opening = this.#connection.watchStream()
    this.#opening = opening
    opening.then(
      (stream) => {
        if (this.#opening === opening) this.#opened(stream)
        else stream.cancel()
      },
      (error: Error) => {
        if (this.#opening === opening) this.#broken(error)
      },
    )
  }

  #opened(stream: ClientDuplexStream<WatchRequest, WatchResponse>): void {
    this.#opening = undefined
    this.#stream = stream
    stream.on('data', (response: WatchResponse) => {
      if (this.#stream === stream) this.#receive(response)
    })
    stream.on('error', (error: ServiceError) => {
      if (this.#stream === stream) this.#broken(toKVError(error))
    })
    stream.on('end', () => {
      if (this.#stream === stream) this.#broken(new KVError('unavailable', 'the watch stream ended'))
    })
    for (const watcher of this.#watchers.values()) this.#create(watcher)
  }

  /**
   * Sends the request that creates the watch in etcd.
   *
   * A watch usually starts at the current revision plus one, which etcd treats as a future revision. While any watch on
   * a stream starts at a future revision, etcd sends no progress notifications on that stream. To avoid this, the watch
   * starts one revision early, and `#events` drops the events of that extra revision.
   */
  #create(watcher: EtcdWatcher): void {
    const { id, options, nextRevision, early } = watcher
    watcher.created = false
    this.#stream!.write({
      create_request: {
        key: keyBytes(options.key),
        ...(options.prefix && { range_end: prefixEndBytes(options.key) }),
        start_revision: early && nextRevision > 1 ? nextRevision - 1 : nextRevision,
        progress_notify: options.progressNotify ?? false,
        prev_kv: options.previous ?? false,
        watch_id: id,
      },
    })
  }

  #receive(response: WatchResponse): void {
    this.#backoff = firstBackoff
    if (response.watch_id === allWatches && !response.canceled) {
      for (const watcher of Array.from(this.#watchers.values())) {
        if (watcher.created) this.#progress(watcher, response.header.revision)
      }
      return
    }
    const watcher = this.#watchers.get(response.watch_id) ?? this.#refused(response)
    if (watcher === undefined) return
    if (response.canceled) this.#canceled(watcher, response)
    else if (response.created) watcher.created = true
    else if (response.events.length === 0) this.#progress(watcher, response.header.revision)
    else this.#events(watcher, response)
  }

  /**
   * Returns the watch that etcd refused to create. The refusal has no watch ID, but etcd responds in request order, so
   * it belongs to the oldest watch that is not yet acknowledged.
   */
  #refused(response: WatchResponse): EtcdWatcher | undefined {
    if (response.watch_id !== allWatches) return undefined
    return [...this.#watchers.values()].find((watcher) => !watcher.created)
  }

  #events(watcher: EtcdWatcher, response: WatchResponse): void {
    const wanted = response.events.filter((event) => event.kv.mod_revision >= watcher.nextRevision)
    if (wanted.length === 0) return
    watcher.nextRevision = revisionOf(wanted.at(-1)!.kv.mod_revision) + 1
    this.#deliver(watcher, { type: 'events', revision: response.header.revision, events: wanted.map(toEvent) })
  }

  #progress(watcher: EtcdWatcher, revision: number): void {
    if (revision < watcher.options.startRevision) return
    watcher.nextRevision = Math.max(watcher.nextRevision, revisionOf(revision) + 1)
    this.#deliver(watcher, { type: 'progress', revision })
  }

  #canceled(watcher: EtcdWatcher, { compact_revision: compactRevision, cancel_reason }: WatchResponse): void {
    const reason = etcdText(cancel_reason)
    if (compactRevision > 0 && compactRevision <= watcher.nextRevision && watcher.early) {
      // `#create` started the watch one revision early, and only that extra revision is compacted. Restart the watch at
      // `nextRevision`. Use a new watch ID, because etcd still holds the old ID.
      this.#watchers.delete(watcher.id)
      this.#stream?.write({ cancel_request: { watch_id: watcher.id } })
      watcher.id = this.#nextId++
      watcher.early = false
      this.#watchers.set(watcher.id, watcher)
      return this.#create(watcher)
    }
    if (this.#connection.needsLogin(reason)) {
      // The auth token is stale. The client sends the token only when it opens a stream, so reopen the stream with a
      // new token.
      this.#stream?.cancel()
      return this.#broken(new KVError('other', reason))
    }
    this.#remove(watcher)
    this.#deliver(
      watcher,
      compactRevision > 0
        ? { type: 'compacted', compactRevision }
        : { type: 'error', error: new KVError('other', reason === '' ? 'the watch was canceled' : reason) },
    )
  }

  #broken(error: Error): void {
    this.#stream = undefined
    this.#opening = undefined
    if (error.message === noLeader) {
      const watchers = [...this.#watchers.values()]
      this.#watchers.clear()
      for (const watcher of watchers) this.#deliver(watcher, { type: 'error', error })
      return
    }
    if (this.#watchers.size === 0) return
    this.#reopening = this.#clock.setTimeout(() => this.#open(), this.#backoff)
    this.#backoff = Math.min(this.#backoff * 2, maxBackoff)
  }

  #deliver(watcher: EtcdWatcher, response: KVWatchResponse): void {
    if (watcher.canceled) return
    try {
      watcher.options.onResponse(response)
    } catch (error) {
      // Rethrow asynchronously, so that one listener's error does not end the stream for the other watches.
      queueMicrotask(() => {
        throw error
      })
    }
  }
}

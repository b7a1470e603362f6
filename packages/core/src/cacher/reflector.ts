import { monotonicNow, pause, type Clock } from '../lib/timers.ts'
import { isResourceExpired, isTooLargeResourceVersion, isTooManyRequests } from '../apimachinery/guards.ts'
import { StatusError, type Status } from '../apimachinery/status.ts'
import { isError, messageOf } from '../apimachinery/thrown.ts'
import type { KubeObject } from '../apimachinery/types.ts'
import { KVError } from '../storage/kv.ts'
import type { Watch, WatchEvent } from '../storage/storage.ts'
import type { StoredObject } from '../storage/stored-object.ts'
import { Backoff } from './backoff.ts'
import type { CacheBeginning } from './cacher-options.ts'
import type { ChangeType } from './event.ts'
import type { ListerWatcher } from './lister-watcher.ts'

/** How long the storage watch is retried after internal errors, in milliseconds (`pkg/storage/cacher/cacher.go`). */
const maxInternalErrorRetryDuration = 30_000

/** Delay before retrying the watch after an internal error, in milliseconds. client-go retries immediately. */
const internalErrorPause = 100

/**
 * After this many milliseconds without an internal error, the next one is again retried for the full
 * `maxInternalErrorRetryDuration`.
 */
const internalErrorReset = 60_000

/**
 * If a watch closes within this many milliseconds and delivered no events, the reflector relists instead of resuming
 * it.
 */
const shortWatch = 1_000

/** The in-memory cache that the reflector keeps in sync with storage. */
export interface ReflectorStore<T extends KubeObject = KubeObject> {
  replace(objects: readonly StoredObject<T>[], resourceVersion: number): void
  /** @param received when the event was received, in milliseconds since the epoch. Default: now */
  processEvent(type: ChangeType, object: StoredObject<T>, received?: number): void
  updateResourceVersion(resourceVersion: number): void
}

/** Lets the dispatcher pause the reflector while the dispatch queue is full. */
export interface Backpressure {
  readonly isFull: boolean
  /** Called when the queue is no longer full. */
  onRoom: (() => void) | undefined
}

/** Options of {@link Reflector}. */
export interface ReflectorOptions<T extends KubeObject> {
  readonly clock: Clock
  readonly listerWatcher: ListerWatcher<T>
  readonly store: ReflectorStore<T>
  readonly backpressure: Backpressure
  /**
   * If true, the initial state comes from a streaming list instead of a regular list (client-go's feature gate
   * WatchListClient).
   */
  readonly watchList: boolean
  /** Random source for jitter, from 0 to 1. */
  readonly random?: () => number
  /** Called with storage watch errors that the reflector handles by retrying or relisting. */
  readonly onError?: ((error: unknown) => void) | undefined
}

type WatchEnd =
  | { readonly type: 'ended'; readonly events: number; readonly synced: boolean }
  | { readonly type: 'error'; readonly status: Status; readonly synced: boolean }
  | { readonly type: 'aborted' }
  | { readonly type: 'broken'; readonly error: Error }

/**
 * Keeps a store in sync with storage by listing and then watching (`client-go: tools/cache/reflector.go`). Events are
 * applied synchronously as they arrive, so the store does not lag behind in-process storage.
 */
export class Reflector<T extends KubeObject = KubeObject> {
  readonly #clock: Clock
  readonly #source: ListerWatcher<T>
  readonly #store: ReflectorStore<T>
  readonly #backpressure: Backpressure
  readonly #watchList: boolean
  readonly #backoff: Backoff
  readonly #onError: ((error: unknown) => void) | undefined
  /** The last resourceVersion that was applied to the store. A new watch resumes from it. */
  #lastSynced = 0
  /**
   * The resourceVersion of the newest object that `#begin` preloaded into the store. Watch events at or below this
   * version are duplicates, and are skipped.
   */
  #preloadedVersion = 0
  #firstInternalError = -Infinity
  #lastInternalError = -Infinity

  constructor(options: ReflectorOptions<T>) {
    this.#clock = options.clock
    this.#source = options.listerWatcher
    this.#store = options.store
    this.#backpressure = options.backpressure
    this.#watchList = options.watchList
    this.#backoff = new Backoff({
      clock: options.clock,
      initial: 800,
      max: 30_000,
      resetAfter: 120_000,
      ...(options.random !== undefined && { random: options.random }),
    })
    this.#onError = options.onError
  }

  /**
   * Fills the store and watches storage. Returns when the signal aborts or the watch cannot be resumed. Throws if the
   * list fails or an event cannot be applied.
   *
   * @param beginning an initial state to load instead of listing storage. If it is set, this method fills the store and
   * requests the watch before its first `await`
   */
  async listAndWatch(signal: AbortSignal, beginning?: CacheBeginning<T>): Promise<void> {
    let useList = !this.#watchList
    if (beginning !== undefined) this.#begin(beginning)
    let watch = beginning === undefined ? await this.#fill(useList, signal) : undefined
    let filling = watch !== undefined
    while (!signal.aborted) {
      watch ??= await this.#openWatch(signal)
      if (watch === undefined) return
      const started = monotonicNow(this.#clock)
      const end = await this.#handleWatch(watch, filling, signal)
      watch = undefined
      if (end.type === 'aborted') return
      if (end.type === 'broken') throw end.error
      if (end.synced) {
        filling = false
        if (!(await this.#shouldResume(end, started, signal))) return
        continue
      }
      // The watch ended before its initial events were complete.
      if (end.type === 'ended') await pause(this.#clock, this.#backoff.next(), signal)
      else if (!(await this.#shouldRetryWatchList(new StatusError(end.status), signal))) useList = true
      watch = await this.#fill(useList, signal)
      filling = watch !== undefined
    }
  }

  #begin({ listed, created, createdAt, reached, watched }: CacheBeginning<T>): void {
    this.#store.replace([], listed)
    for (const object of created) this.#store.processEvent('ADDED', object, createdAt)
    this.#preloadedVersion = created.at(-1)?.resourceVersion ?? listed
    if (reached > this.#preloadedVersion) this.#store.updateResourceVersion(reached)
    this.#lastSynced = watched
  }

  /**
   * Opens a streaming list and returns its watch. If `useList` is true or streaming fails, fills the store from a
   * regular list and returns `undefined`.
   */
  async #fill(useList: boolean, signal: AbortSignal): Promise<Watch<T> | undefined> {
    this.#preloadedVersion = 0
    const watch = useList ? undefined : await this.#openWatchList(signal)
    if (watch === undefined && !signal.aborted) await this.#list(signal)
    return watch
  }

  /**
   * Decides whether to resume a watch that ended (true) or to relist (false). After a 429 or an internal error, it
   * waits for the retry delay before it returns true.
   */
  async #shouldResume(
    end: Extract<WatchEnd, { type: 'ended' | 'error' }>,
    started: number,
    signal: AbortSignal,
  ): Promise<boolean> {
    const now = monotonicNow(this.#clock)
    if (end.type === 'ended') return end.events > 0 || now - started >= shortWatch
    const error = new StatusError(end.status)
    this.#onError?.(error)
    if (isTooManyRequests(error)) {
      await pause(this.#clock, this.#backoff.next(), signal)
      return true
    }
    if (end.status.reason === 'InternalError') {
      // Internal errors are retried for a limited time. Restart that time limit if the last one was over a minute ago.
      if (now - this.#lastInternalError > internalErrorReset) this.#firstInternalError = now
      this.#lastInternalError = now
      if (now - this.#firstInternalError > maxInternalErrorRetryDuration) return false
      await pause(this.#clock, internalErrorPause, signal)
      return true
    }
    return false
  }

  /** Opens a streaming list. Returns `undefined` to fall back to a regular list. */
  async #openWatchList(signal: AbortSignal): Promise<Watch<T> | undefined> {
    while (!signal.aborted) {
      try {
        return await this.#source.watch({ resourceVersion: '', sendInitialEvents: true, signal })
      } catch (error) {
        if (signal.aborted) return undefined
        this.#onError?.(error)
        if (!(await this.#shouldRetryWatchList(error, signal))) return undefined
      }
    }
    return undefined
  }

  /**
   * Decides whether to retry a streaming list after this error. If so, it waits for the backoff and then returns true.
   */
  async #shouldRetryWatchList(error: unknown, signal: AbortSignal): Promise<boolean> {
    const isTransient = isResourceExpired(error) || isTooLargeResourceVersion(error) || isTooManyRequests(error)
    if (!isTransient && !isUnavailable(error)) return false
    await pause(this.#clock, this.#backoff.next(), signal)
    return true
  }

  async #openWatch(signal: AbortSignal): Promise<Watch<T> | undefined> {
    while (!signal.aborted) {
      try {
        return await this.#source.watch({ resourceVersion: String(this.#lastSynced), signal })
      } catch (error) {
        if (signal.aborted) return undefined
        this.#onError?.(error)
        if (!isUnavailable(error) && !isTooManyRequests(error)) return undefined
        await pause(this.#clock, this.#backoff.next(), signal)
      }
    }
    return undefined
  }

  async #list(signal: AbortSignal): Promise<void> {
    let state
    try {
      state = await this.#source.list(signal)
    } catch (error) {
      if (signal.aborted) return
      const message = messageOf(error)
      // The message matches kube-apiserver's. It says `<unspecified>` in place of a type name, because upstream's
      // cacher does not pass an expected type to its reflector.
      throw new Error(`failed to list <unspecified>: ${message}`, { cause: error })
    }
    this.#store.replace(state.items, state.resourceVersion)
    this.#lastSynced = state.resourceVersion
  }

  /** Applies a watch's events to the store until the watch ends. `initial` is true if the watch is a streaming list. */
  #handleWatch(watch: Watch<T>, initial: boolean, signal: AbortSignal): Promise<WatchEnd> {
    return new Promise((resolve) => {
      const state = initial ? new Map<string, StoredObject<T>>() : undefined
      let synced = !initial
      let events = 0
      let finished = false
      let draining = false
      let held: WatchEvent<T> | undefined

      const finish = (end: WatchEnd): void => {
        finished = true
        watch.onReadable = undefined
        this.#backpressure.onRoom = undefined
        signal.removeEventListener('abort', onAbort)
        watch.stop()
        resolve(end)
      }
      const onAbort = (): void => finish({ type: 'aborted' })

      const apply = (event: WatchEvent<T>): void => {
        events++
        if (event.type === 'ERROR') return finish({ type: 'error', status: event.status, synced })
        if (!synced) {
          if (event.type === 'BOOKMARK') {
            if (!event.initialEventsEnd) return
            this.#store.replace([...state!.values()], event.resourceVersion)
            state!.clear()
            synced = true
            this.#lastSynced = event.resourceVersion
          } else if (event.type === 'DELETED') state!.delete(event.object.key)
          else state!.set(event.object.key, event.object)
          return
        }
        if (event.type === 'BOOKMARK') {
          this.#lastSynced = event.resourceVersion
          this.#store.updateResourceVersion(event.resourceVersion)
          return
        }
        if (event.object.resourceVersion <= this.#preloadedVersion) return
        this.#store.processEvent(event.type, event.object)
        this.#lastSynced = event.object.resourceVersion
        this.#store.updateResourceVersion(event.object.resourceVersion)
      }

      const drain = (): void => {
        if (draining || finished) return
        draining = true
        try {
          for (;;) {
            if (finished) break
            const event = held ?? watch.poll()
            held = undefined
            if (event === undefined) {
              if (watch.ended) finish({ type: 'ended', events, synced })
              break
            }
            // Pause while the dispatch queue is full, but only between revisions. One revision can have several events,
            // and a reader must not see only some of them.
            if (this.#backpressure.isFull && versionOf(event) !== this.#lastSynced) {
              held = event
              break
            }
            apply(event)
          }
        } catch (error) {
          finish({ type: 'broken', error: error as Error })
        }
        draining = false
      }

      if (signal.aborted) return finish({ type: 'aborted' })
      signal.addEventListener('abort', onAbort, { once: true })
      watch.onReadable = drain
      this.#backpressure.onRoom = drain
      drain()
    })
  }
}

function versionOf(event: WatchEvent): number | undefined {
  if (event.type === 'ERROR') return undefined
  return event.type === 'BOOKMARK' ? event.resourceVersion : event.object.resourceVersion
}

/** Whether the error or one of its causes says that storage is unreachable. Such errors are transient. */
function isUnavailable(error: unknown): boolean {
  for (let at = error; isError(at); at = at.cause) {
    if (at instanceof KVError && at.code === 'unavailable') return true
  }
  return false
}

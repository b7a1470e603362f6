import { KubeError } from '../../api/kube-error.ts'
import { canOutlast, failedAttempt } from '../../api/transport/failed-attempt.ts'
import { isClientClosed } from '../../api/transport/lifetime.ts'
import type { streamSettingsOf } from '../../api/transport/stream-settings.ts'
import { delay, monotonicNow, startTimer } from '../../lib/clock.ts'
import type { Closer } from '../../lib/closer.ts'
import { type Instant, elapsedMs, instantNow } from '../../lib/instant.ts'
import { ON_CHUNK } from '../../protocol/json-lines.ts'
import type { KubeList, KubeObject } from '../../protocol/kube-types.ts'
import { isOlder, newerOf } from '../../protocol/resource-version.ts'
import { Backoff, BriefFailures, type Schedule } from '../../retry/backoff.ts'
import { type Outcome, isPermanent, isTransient } from '../../retry/classify.ts'
import { triesOf } from '../../session/history.ts'
import { RetriedRequest } from '../../session/request/retried-request.ts'
import type { ListWatch } from './list-watch.ts'
import { storeKey } from '../store/object-key.ts'
import type { Store, StoreEvent } from '../store/store.ts'
import { IdleTimer } from './idle-timer.ts'
import { UnversionedLists } from './unversioned-lists.ts'

/**
 * | State | Request | On success | On failure |
 * |---|---|---|---|
 * | `watch-list` | A watch that starts with all objects | `watch`, on the same connection | `list`, without reporting |
 * | `list` | A paged LIST | `watch` | `list`, of the most recent state |
 * | `watch` | A watch from the store's version | `watch` | `watch`; start over on 410 or repeated failures |
 *
 * A request whose failure is transient and brief is sent again, without a report or a change of state.
 *
 * If the list had no version, `watch` lists before it resumes. Such a server may start each watch from the present, as
 * OpenShift does for Projects, so the watch alone would lose changes.
 */
type State<T> =
  | { readonly name: 'watch-list'; readonly objects: Map<string, T>; previous?: T | undefined }
  | { readonly name: 'list'; readonly notOlderThan: string }
  | { readonly name: 'watch' }

const MOST_RECENT = ''

const RECONNECTS: Schedule = { initialMs: 100, maxMs: 30_000 }
/** A connection that lasted this long resets the backoff. */
const HEALTHY_MS = 30_000
/** After this many consecutive failed or empty watches, the reflector reloads the collection. */
const MAX_RESUME_ATTEMPTS = 3
/** Each watch's timeout is a random one to two times this value, so that watches do not all end at once. */
const MIN_TIMEOUT_SECONDS = 300
/** A watch is probed after this much silence. A healthy one receives a bookmark every minute. */
const IDLE_MS = 180_000
/**
 * How long a WatchList may be silent before we assume that the server does not support it. A server with support sends
 * the bookmark that ends the initial events within seconds.
 */
const WATCH_LIST_IDLE_MS = 60_000
/** A resumed watch is probed after this much silence, as the server may have been restored from a backup meanwhile. */
const RESUME_CHECK_MS = 5000
/**
 * After a process pause this long, relist instead of resuming the watch. By default, the server compacts its history at
 * this interval, so a resumed watch would open and then fail with a 410.
 */
const HISTORY_MS = 300_000
/** How long a watch may outlast its `timeoutSeconds`. */
const WATCH_GRACE_MS = 30_000
/** A watch counts as stalled once a change is this late. The API server waits equally long for its own watch cache. */
export const STALLED_MS = 3000
/** Once a backoff after an outage has lasted this long, a successful read makes the watch reconnect at once. */
const MIN_RETRY_INTERVAL_MS = 1000
/** The annotation on the bookmark that ends the initial events. */
const INITIAL_EVENTS_END = 'k8s.io/initial-events-end'

/** Ends a watch so that the reflector continues immediately. */
class Reconnect extends Error {}

/** The server treated a WatchList request as a plain watch. */
class WatchListIgnored extends Error {}

/** The server's storage is older than the store. */
export class RewindError extends Error {}

interface ReflectorOptions<T extends KubeObject> {
  readonly listWatch: ListWatch<T>
  readonly store: Store<T>
  readonly useWatchList: boolean
  readonly closer?: Closer | undefined
  readonly settings: ReturnType<typeof streamSettingsOf>
  /** Takes a token of the retry budget. Returns false if none is left. */
  trySpendRetry(): boolean
  /** Whether a caller is waiting for the store to advance. */
  isAwaited(): boolean
  /** Called before the first request and each reconnect. */
  onConnect(): void
  /** Called before a full load. If `isMostRecent` is false, the loaded state may be as old as the store's. */
  onLoading(isMostRecent: boolean): void
  /**
   * Called when the watch owes data: its response, the end of a WatchList's load, or the rest of an event. The returned
   * function is called when that changes. `lacksBookmark` is true while a load has received an object, and has not ended.
   */
  onPending(lacksBookmark: () => boolean): (() => void) | undefined
  onWatchListTimeout(): void
  /** The list is about to replace the store's contents. */
  onList(list: KubeList<T>): void
  onLoaded(): void
  /** The list before a resumed watch has failed, and the store keeps its contents. */
  onListSkipped(error: unknown): void
  /** Requests the server's current version. If it is older than the store's, the session triggers `rewind()`. */
  currentVersion(signal: AbortSignal): Promise<string | undefined>
  /** The store is complete, and a watch is open. */
  onOpen(): void
  /** Called when a watch ends without an error. `isRoutine` means that it was long-lived, or the reflector ended it. */
  onClose(isRoutine: boolean): void
  /** The store is complete, initially or after starting over. */
  onSynced(): void
  /** The store's resourceVersion may have advanced. */
  onProgress(): void
  onBriefFailure(error: unknown): void
  onError(error: unknown, consecutiveFailures: number): void
  /** The server's storage is older than the store: a restored backup, or another cluster. */
  onRewind(reason: Error): void
}

/**
 * Keeps a store equal to a collection on the server, from `run()` until `stop()`.
 *
 * If a watch stays silent, the reflector checks the server's version. The connection may be half-open, or the server
 * may have been restored from a backup. A restored server accepts a watch at a future version, but sends no events.
 */
export class Reflector<T extends KubeObject> {
  readonly #options: ReflectorOptions<T>
  readonly #store: Store<T>
  readonly #stopped = new AbortController()
  readonly #reconnects: Backoff
  readonly #briefFailures: BriefFailures
  /**
   * Turns off the session's own retries. They would hide failures, so the watch would appear `live` during an outage.
   */
  readonly #request: RetriedRequest
  #state!: State<T>
  #useWatchList: boolean
  #endPending: (() => void) | undefined
  /** After a WatchList's timeout, the watch stays pending, because a proxy that buffered it will also buffer the next. */
  #isBuffered = false
  #isSynced = false
  /** Set if the last list had no version. */
  #unversioned: UnversionedLists<T> | undefined
  /** Consecutive connections that made no progress. */
  #failures = 0
  #emptyWatches = 0
  /** Aborts the list or watch in flight. */
  #connection: AbortController | undefined
  /** Aborts the probe of the last resumed watch. */
  #resumeCheck: AbortController | undefined
  /** Ends the delay before the next connection. It is set only during that delay. */
  #backoff: AbortController | undefined
  /**
   * When the current backoff began. It is set only after an outage, and lets `onServerReached` end the backoff early. A
   * refused request or a Retry-After does not count as an outage.
   */
  #outageAt: number | undefined
  /** The Retry-After that the backoff includes. */
  #retryAfter: { readonly receivedAt: Instant; readonly ms: number } | undefined
  /** Whether the last watch ended normally, by reaching its timeout. */
  #hasExpired = false
  #isCatchingUp = false

  constructor(options: ReflectorOptions<T>) {
    this.#options = options
    this.#store = options.store
    this.#useWatchList = options.useWatchList
    this.#reconnects = new Backoff(RECONNECTS, options.settings)
    this.#briefFailures = new BriefFailures(options.settings, options.trySpendRetry)
    this.#request = new RetriedRequest(options.settings)
    this.#startOver()
  }

  async run(): Promise<void> {
    const { clock } = this.#options.settings
    const { signal } = this.#stopped
    while (!signal.aborted) {
      const delayMs = await this.#connect()
      if (!delayMs || signal.aborted) continue
      this.#backoff = new AbortController()
      // After `session.close()`, the next connection fails at once, which stops the informer.
      const linked = this.#options.closer?.link(this.#backoff.signal)
      const backoff = delay(clock, delayMs, linked?.signal ?? this.#backoff.signal)
      if (this.#options.isAwaited()) this.onAwaited()
      await backoff.catch(() => {})
      linked?.release()
      this.#backoff = undefined
    }
    this.#request.reset('aborted')
  }

  stop(): void {
    this.#stopped.abort()
    this.#endPending?.()
    this.#connection?.abort()
    this.#resumeCheck?.abort()
    this.skipBackoff()
  }

  skipBackoff(): void {
    this.#backoff?.abort()
  }

  /**
   * Called when a caller starts to wait for the store. If the last watch simply timed out, reconnects at once. The
   * usual delay would hold up the caller, and would never end on a fake clock.
   */
  onAwaited(): void {
    if (this.#hasExpired) this.skipBackoff()
  }

  /** Ends the backoff for an outage early, because another request has just reached the server. */
  onServerReached(): void {
    const now = monotonicNow(this.#options.settings.clock)
    if (now - (this.#outageAt ?? now) >= MIN_RETRY_INTERVAL_MS) this.skipBackoff()
  }

  /** Resumes from the store's version on a new watch, which may reach a healthier server. */
  replaceWatch(): void {
    if (this.#state.name === 'watch') this.#connection?.abort(new Reconnect())
  }

  /** Connects again at once, because the network has changed and an open connection may be dead. */
  reconnect(): void {
    this.#resetFailures()
    this.#connection?.abort(new Reconnect())
    this.skipBackoff()
  }

  /**
   * Replaces the watch after a process pause, which may have broken its connection. A load in progress is not
   * restarted, because a process that is often frozen would then never finish loading.
   */
  recoverFromPause(pausedMs: number): void {
    if (pausedMs >= HISTORY_MS) this.relist(MOST_RECENT)
    else this.replaceWatch()
    const retryAfter = this.#retryAfter
    if (retryAfter && elapsedMs(retryAfter.receivedAt, instantNow(this.#options.settings.clock)) < retryAfter.ms) return
    this.skipBackoff()
  }

  /** Lists to recover events that the watch may have lost. Does nothing while the store is being filled. */
  relist(notOlderThan: string = this.#store.resourceVersion): void {
    if (this.#state.name !== 'watch') return
    this.#state = { name: 'list', notOlderThan }
    this.#connection?.abort(new Reconnect())
  }

  /** Starts over, because the server's storage is older than the store. */
  rewind(): void {
    const reason = new RewindError('the resourceVersion of the server went backwards')
    const wasWatching = this.#state.name === 'watch'
    this.#startOver()
    this.#options.onRewind(reason)
    this.#connection?.abort(new Reconnect())
    if (wasWatching) this.#options.onError(reason, 1)
  }

  /**
   * Reloads the collection if an expected event is long overdue, and returns whether it did. The threshold is at least
   * 1 ms per stored object, so that repeated reloads fetch at most 1,000 objects a second.
   */
  reloadIfStalled(waitedMs: number): boolean {
    const isStalled = this.#connection !== undefined && waitedMs >= Math.max(STALLED_MS, this.#store.size)
    if (isStalled) this.relist(MOST_RECENT)
    return isStalled
  }

  /**
   * Tries to advance the store to the version `wanted` when the watch is slow. If the watch has stalled, this reloads
   * the collection. Otherwise it calls `compare`, which checks the store against a list. It does neither if the server
   * has not reached `wanted`.
   */
  async catchUp(wanted: string, waitedMs: number, compare: () => Promise<void>): Promise<void> {
    const { clock } = this.#options.settings
    const connection = this.#connection
    if (!connection || this.#state.name !== 'watch' || this.#isCatchingUp) return
    const waitingSince = monotonicNow(clock) - waitedMs
    this.#isCatchingUp = true
    try {
      const current = await this.#probe(connection)
      if (!current || isOlder(current, wanted) || this.#store.hasReached(wanted)) return
      if (!this.reloadIfStalled(monotonicNow(clock) - waitingSince)) await compare()
    } catch {
      // Ignore the failure. The watch continues, and the waiter calls this method again later.
    } finally {
      this.#isCatchingUp = false
    }
  }

  /**
   * Schedules a full load with a consistent read. A read from the server's cache could miss writes that this program
   * made before a restart (kubernetes#59848).
   */
  #startOver(): void {
    this.#isSynced = false
    this.#request.reset()
    this.#state = this.#useWatchList
      ? { name: 'watch-list', objects: new Map() }
      : { name: 'list', notOlderThan: MOST_RECENT }
  }

  /** Lists if needed, then watches until the connection ends. Returns the delay before the next connection. */
  async #connect(): Promise<number> {
    const { clock } = this.#options.settings
    const connection = (this.#connection = new AbortController())
    const { signal } = connection
    const startedAt = monotonicNow(clock)
    // Use the wall clock, because node:test's fake timers do not advance the monotonic clock. If the wall clock jumps,
    // at worst one reconnect delay is skipped.
    const expiresAt = clock.now() + MIN_TIMEOUT_SECONDS * 1000
    const state = this.#state
    let failure: unknown
    this.#outageAt = undefined
    this.#retryAfter = undefined
    this.#hasExpired = false
    try {
      this.#options.onConnect()
      if (state.name === 'watch-list') this.#options.onLoading(true)
      if (state.name === 'list') await this.#list(state.notOlderThan, signal)
      if (state.name === 'watch' && this.#unversioned) await this.#listBeforeResuming(signal)
      const hadEvents = await this.#watch(connection, state.name === 'watch' && !this.#unversioned)
      const hasLasted = monotonicNow(clock) - startedAt >= HEALTHY_MS
      this.#onWatchEnded(hadEvents || hasLasted)
      this.#hasExpired = clock.now() >= expiresAt
      this.#options.onClose(hasLasted)
    } catch (error) {
      if (this.#stopped.signal.aborted) return 0
      if (signal.reason instanceof Reconnect) {
        this.#options.onClose(true)
        return 0
      }
      const failed = failedAttempt((failure = error), clock.now())
      const outcome = this.#request.outcomeOf(failed.outcome)
      const retryAfterMs = outcome.hintMs ?? 0
      if (retryAfterMs) this.#retryAfter = { receivedAt: instantNow(clock), ms: retryAfterMs }
      if (!isPermanent(error) && outcome.kind !== 'throttled' && !retryAfterMs) this.#outageAt = monotonicNow(clock)
      // Retry silently only if the request failed before its stream opened. `triesOf` is set only for such errors.
      const briefMs = triesOf(error) && this.#briefFailures.next(error, outcome)
      this.#request.retryAfter({ ...failed, outcome }, briefMs)
      if (briefMs) {
        this.#options.onBriefFailure(error)
        return briefMs
      }
      if (this.#state.name === 'watch-list') {
        this.#fallBackToList(error)
        return retryAfterMs && this.#reconnects.next(error)
      }
      this.#recover(outcome)
      this.#options.onError(error, this.#failures + 1)
    } finally {
      connection.abort()
      discardObjects(state)
      this.#connection = undefined
      if (monotonicNow(clock) - startedAt > HEALTHY_MS) this.#resetFailures()
    }
    this.#failures++
    return this.#reconnects.next(failure) + this.#briefFailures.skippedMs
  }

  #resetFailures(): void {
    this.#failures = 0
    this.#reconnects.reset()
  }

  /** If the list fails permanently, the watch resumes without it, because events may still arrive. */
  async #listBeforeResuming(signal: AbortSignal): Promise<void> {
    try {
      await this.#list(MOST_RECENT, signal)
    } catch (error) {
      const canResume = this.#store.resourceVersion !== '' && !signal.aborted && !isClientClosed(error)
      if (!canResume || canOutlast(error)) throw error
      this.#request.retryAfter(failedAttempt(error, this.#options.settings.clock.now()), undefined)
      this.#options.onLoaded()
      this.#options.onListSkipped(error)
    }
  }

  async #list(notOlderThan: string, signal: AbortSignal): Promise<void> {
    // Never list below the store's version, which may have advanced since this list was scheduled.
    const version = notOlderThan && (newerOf(notOlderThan, this.#store.resourceVersion) ?? notOlderThan)
    // The list before a resumed watch has no version, so it does not prove that it includes earlier writes.
    const isResuming = this.#state.name === 'watch' && this.#store.resourceVersion !== ''
    // `onLoading(true)` declares that the list includes all of the session's writes so far. A retry that uses the
    // resourceVersion from a 429 response (`named`) may lack the latest writes, so skip the call.
    if (!this.#request.named) this.#options.onLoading(version === MOST_RECENT && !isResuming)
    let previous: T | undefined
    const prepare = (object: T): T => (previous = this.#store.prepareListed(object, previous))
    const call = { ...this.#request.options, signal }
    const send = (): Promise<KubeList<T>> => this.#options.listWatch.list(version, this.#store.size, prepare, call)
    const lagging = this.#isSynced && this.#unversioned?.lagMs ? this.#unversioned : undefined
    let list = await send()
    if (lagging?.mayBeBehind(list)) {
      await delay(this.#options.settings.clock, lagging.lagMs, signal)
      list = await send()
    }
    this.#request.reset()
    this.#replace(list, signal, isResuming)
  }

  #fallBackToList(error: unknown): void {
    const isRejected = error instanceof KubeError && [400, 405, 422].includes(error.code)
    if (isRejected || error instanceof WatchListIgnored) this.#useWatchList = false
    this.#state = { name: 'list', notOlderThan: MOST_RECENT }
  }

  #recover(outcome: Outcome): void {
    const { resourceVersion } = this.#store
    // After a transient error, retry the same request. The version may still be valid, and relisting would add load.
    if (resourceVersion && isTransient(outcome)) return
    if (this.#state.name === 'list' || !resourceVersion) this.#state = { name: 'list', notOlderThan: MOST_RECENT }
    else if (outcome.kind === 'gone' || this.#failures + 1 >= MAX_RESUME_ATTEMPTS) this.#startOver()
  }

  #onWatchEnded(wasHealthy: boolean): void {
    if (this.#state.name === 'watch-list') throw new WatchListIgnored()
    const { resourceVersion } = this.#store
    this.#emptyWatches = wasHealthy ? 0 : this.#emptyWatches + 1
    // Resume only if the store has a version, which some aggregated APIs do not provide. Otherwise list again.
    if (resourceVersion && this.#emptyWatches < MAX_RESUME_ATTEMPTS) return
    this.#emptyWatches = 0
    this.#state = { name: 'list', notOlderThan: resourceVersion }
  }

  /** Runs one watch until the server ends it. Returns whether it delivered any event. */
  async #watch(connection: AbortController, isResumed: boolean): Promise<boolean> {
    const {
      settings: { clock, random },
      listWatch,
    } = this.#options
    const { signal } = connection
    const sendInitialEvents = this.#state.name === 'watch-list'
    const resourceVersion = sendInitialEvents ? MOST_RECENT : this.#store.resourceVersion
    const timeoutSeconds = Math.round(MIN_TIMEOUT_SECONDS * (1 + random()))
    const onOverdue = (): void => connection.abort(new Error(`The watch outlasted its timeout of ${timeoutSeconds} s`))
    const cancelOverdue = startTimer(clock, onOverdue, timeoutSeconds * 1000 + WATCH_GRACE_MS)
    const cancelResumeCheck = isResumed ? startTimer(clock, () => this.#checkResumed(), RESUME_CHECK_MS) : undefined
    const idle = new IdleTimer(clock, IDLE_MS, () => void this.#onIdle(connection))
    const initialIdle = sendInitialEvents ? this.#startWatchListTimeout(connection) : undefined
    this.#setPending(true)
    const onOpen = (): void => {
      if (!sendInitialEvents) this.#setPending(false)
      this.#briefFailures.reset()
      this.#request.reset()
      if (!sendInitialEvents && !signal.aborted) this.#options.onOpen()
    }
    let hadEvents = false
    let hasChanges = false
    // An object created after this time may be a live change, not an initial event. The margin allows for clock skew.
    const recent = clock.now() - WATCH_LIST_IDLE_MS
    try {
      for await (const events of listWatch.watch({
        ...this.#request.options,
        resourceVersion,
        sendInitialEvents,
        timeoutSeconds,
        signal,
        onOpen,
        [ON_CHUNK]: (isWithinEvent) => {
          if (this.#state.name === 'watch') this.#setPending(isWithinEvent)
        },
      })) {
        hadEvents = true
        cancelResumeCheck?.()
        idle.touch()
        for (const event of events) {
          this.#onEvent(event, signal)
          if (this.#state.name !== 'watch-list') continue
          // Restart the WatchList timeout only for initial events. If a proxy has dropped the bookmark that ends them,
          // live changes must not keep the load waiting forever.
          hasChanges ||= event.type !== 'ADDED'
          if (!hasChanges && !(Date.parse(String(event.object.metadata?.creationTimestamp)) > recent))
            initialIdle?.touch()
        }
        if (this.#state.name !== 'watch-list') initialIdle?.stop()
        this.#options.onProgress()
      }
      return hadEvents
    } finally {
      cancelOverdue()
      cancelResumeCheck?.()
      idle.stop()
      initialIdle?.stop()
      this.#setPending(false)
      // Report progress here too, because a batch may have advanced the store before it failed.
      this.#options.onProgress()
    }
  }

  #setPending(isPending: boolean): void {
    if (this.#isBuffered) return
    const lacksBookmark = (): boolean => this.#state.name === 'watch-list' && this.#state.previous !== undefined
    this.#endPending?.()
    this.#endPending = isPending ? this.#options.onPending(lacksBookmark) : undefined
  }

  #startWatchListTimeout(connection: AbortController): IdleTimer {
    return new IdleTimer(this.#options.settings.clock, WATCH_LIST_IDLE_MS, () => {
      if (connection.signal.aborted) return
      this.#isBuffered = true
      connection.abort(new WatchListIgnored())
      this.#options.onWatchListTimeout()
    })
  }

  #onEvent(event: StoreEvent<T>, signal: AbortSignal): void {
    const state = this.#state
    if (state.name !== 'watch-list') {
      const before = this.#store.resourceVersion
      this.#unversioned?.onEvent(event)
      this.#store.apply(event, signal)
      if (this.#store.resourceVersion !== before) this.#resetFailures()
    } else if (event.type === 'BOOKMARK') {
      const { metadata } = event.object
      if (metadata?.annotations?.[INITIAL_EVENTS_END] !== 'true') throw new WatchListIgnored()
      this.#replace({ metadata, items: [...state.objects.values()] }, signal)
      discardObjects(state)
      this.#setPending(false)
      if (!signal.aborted) this.#options.onOpen()
    } else if (event.type === 'DELETED') {
      state.objects.delete(storeKey(event.object))
    } else {
      state.previous = this.#store.prepareListed(event.object, state.previous)
      state.objects.set(storeKey(event.object), state.previous)
    }
  }

  #replace(list: KubeList<T>, signal: AbortSignal, isResuming = false): void {
    this.#options.onList(list)
    if (list.metadata.resourceVersion) this.#unversioned = undefined
    else this.#unversioned ??= new UnversionedLists(this.#store, this.#options.settings.clock)
    this.#store.replace(isResuming && this.#unversioned ? this.#unversioned.toResume(list) : list, signal)
    this.#state = { name: 'watch' }
    this.#options.onLoaded()
    if (!this.#isSynced) {
      this.#isSynced = true
      this.#options.onSynced()
    }
    this.#options.onProgress()
  }

  /**
   * The probe outlives its watch, because only a slow read makes `connect()` leave a stalled replica. It replaces an
   * earlier probe, which may be stuck on a dead connection and would then hide a restored backup.
   */
  #checkResumed(): void {
    if (this.#stopped.signal.aborted) return
    this.#resumeCheck?.abort()
    this.#resumeCheck = new AbortController()
    this.#probe(this.#resumeCheck).catch(() => {})
  }

  /** Checks a silent watch. If the server's version has advanced, the connection may be dead, so this reconnects. */
  async #onIdle(connection: AbortController): Promise<void> {
    const known = this.#store.resourceVersion
    try {
      if (isOlder(known, await this.#probe(connection))) connection.abort(new Reconnect())
    } catch (error) {
      connection.abort(error)
    }
  }

  /** Returns the storage's version, or `undefined` if the connection has ended or the storage has been rewound. */
  async #probe({ signal }: AbortController): Promise<string | undefined> {
    const current = await this.#options.currentVersion(signal)
    return signal.aborted ? undefined : current
  }
}

/** Frees a WatchList's buffered objects, which `#connect` would otherwise retain until the watch ends. */
function discardObjects<T>(state: State<T>): void {
  if (state.name !== 'watch-list') return
  state.objects.clear()
  state.previous = undefined
}

import { classify } from '../retry/classify.ts'
import { type Clock, delay } from '../lib/clock.ts'
import { KubeError, watchError } from '../api/kube-error.ts'
import type { KubeList, KubeObject } from '../protocol/kube-types.ts'
import { isBrowserFetch } from '../lib/platform.ts'
import { withJitter } from '../retry/policy.ts'
import type { ResourceClient, Selection } from '../api/resource-client.ts'
import { isOlder } from '../protocol/resource-version.ts'
import { SilenceAlarm } from './watch-liveness.ts'
import { type Store, storeKey } from './store.ts'

/** Longest wait after failures in a row (`client-go/tools/cache/reflector.go`). */
const MAX_BACKOFF_MS = 30_000
/** A watch that lasted this long was no failure. */
const HEALTHY_MS = 30_000
/** After this long without a word the server is asked whether there was nothing to say: bookmarks come once a minute. */
const SILENT_MS = 180_000
/** The same for a watch that goes on where another ended: the server may be another than before. */
const SILENT_AT_FIRST_MS = 5000
/** The same for one that is to send the initial objects: the server sends them, or says that it cannot, after 3 seconds. */
const SILENT_INITIALLY_MS = 60_000
/** How much longer than it was asked to a watch may last. */
const OVERTIME_MS = 30_000
/** After so many watches in a row that end at once and tell nothing, it lists. */
const EMPTY_WATCHES = 3
/** A list is given up after this long; kube-apiserver ends it after a minute, and the session may have waited before. */
const LIST_MS = 120_000
/** `metadata.annotations` of the bookmark that ends the initial events. */
const INITIAL_EVENTS_END = 'k8s.io/initial-events-end'

/** Why a watch ended that was ended from here, to go on otherwise. */
const INTERRUPTED = new DOMException('the watch goes on otherwise', 'AbortError')

/** A watch that runs. */
interface Watching {
  readonly signal: AbortSignal
  end(reason: unknown): void
}

/** What a {@link Reflector} tells. */
export interface ReflectorListener {
  /** It turns to the server: first, and whenever a watch has ended. */
  onConnect(): void
  /** The store is complete, for the first time or again after it had to be filled anew. */
  onFilled(): void
  /** The store is as new as it says. */
  onProgress(): void
  /** Something failed, for the `failures`th time in a row; it goes on by itself. */
  onError(error: unknown, failures: number): void
  /** The server's storage is older than the store: a restored backup, or another cluster. */
  onRewind(reason: Error): void
}

/** What a {@link Reflector} follows, and how. */
export interface ReflectorOptions {
  readonly selection: Selection
  /** Whether to begin with a watch that sends the initial objects; `auto`: where the server can. */
  readonly watchList: 'auto' | boolean
}

/**
 * Makes a store hold what a server has of a collection, and goes on doing so: lists and watches, or only watches. Resumes
 * from the last event or bookmark, lists anew on 410 and where a watch does not get on. It does not trust a quiet watch:
 * a server that was restored from a backup accepts one and has nothing to say, and a connection may be dead on one side.
 */
export class Reflector<T extends KubeObject> {
  readonly #resource: ResourceClient<T>
  readonly #store: Store<T>
  readonly #selection: Selection
  readonly #listener: ReflectorListener
  readonly #clock: Clock
  readonly #random: () => number
  /** Whether the server may have to be found unable to send initial objects. */
  readonly #isAuto: boolean
  #watchList: boolean
  /** What is next: to fill the store, to list though it is complete, or to watch from where it is. */
  #next: 'fill' | 'list' | 'watch' = 'fill'
  /** The next list is to be the most recent, whatever the store has. */
  #anew = false
  /** Failures and fruitless watches in a row. */
  #failures = 0
  /** Watches in a row that ended at once and told nothing. */
  #empty = 0
  #watching: Watching | undefined
  #isLooking = false

  constructor(resource: ResourceClient<T>, store: Store<T>, options: ReflectorOptions, listener: ReflectorListener) {
    const { clock, random } = resource.client.session.options
    this.#resource = resource
    this.#store = store
    this.#selection = options.selection
    this.#listener = listener
    this.#clock = clock
    this.#random = random
    this.#isAuto = options.watchList === 'auto'
    // kube-apiserver 1.37 compresses such a watch piece by piece, and browsers take the end of the first for that of all.
    this.#watchList = this.#isAuto ? !isBrowserFetch() : options.watchList === true
  }

  /** Fills the store and follows the server until `signal` aborts. It may be called again then. */
  async run(signal: AbortSignal): Promise<void> {
    // What it had before may be of long ago.
    this.#fill()
    while (!signal.aborted) {
      const began = this.#clock.now()
      let hintMs = 0
      this.#listener.onConnect()
      try {
        const isToList = this.#next === 'list' || (this.#next === 'fill' && !this.#watchList)
        if (isToList) await this.#list(signal)
        // Whoever was told of it may have ended it.
        signal.throwIfAborted()
        await this.#watch(signal, isToList)
      } catch (error) {
        if (signal.aborted) return
        if (error === INTERRUPTED) continue
        hintMs = this.#recover(error)
        this.#listener.onError(error, this.#failures + 1)
      }
      if (this.#clock.now() - began > HEALTHY_MS) this.#failures = 0
      // A server may end a watch whenever it likes, but one that told nothing is not asked for in a tight loop.
      const ms = Math.max(hintMs, Math.min(MAX_BACKOFF_MS, 100 * 2 ** this.#failures++))
      await delay(this.#clock, withJitter(ms, this.#random()), signal).catch(() => {})
    }
  }

  /** Lists, to mend what the watch may have lost. */
  relist(): void {
    if (this.#next === 'watch') this.#next = 'list'
    this.#watching?.end(INTERRUPTED)
  }

  /** The server's storage is older than the store. */
  rewind(): void {
    const reason = new Error('the server went back in time')
    this.#fillAnew()
    this.#listener.onRewind(reason)
    this.#watching?.end(reason)
  }

  /**
   * Somebody has waited for a version that the watch does not tell: its change may be of no selected object, and
   * bookmarks come once a minute. Lists, but for all who wait no more than a thousand objects a second.
   */
  async catchUp(wanted: string, waitedMs: number): Promise<void> {
    const watching = this.#watching
    if (!watching || this.#next !== 'watch' || this.#isLooking || waitedMs < this.#store.size) return
    this.#isLooking = true
    try {
      const found = await this.#look(watching)
      if (!found || isOlder(found, wanted)) return
      this.#anew = true
      this.relist()
    } catch {
      // The watch goes on, and whoever waits asks again.
    } finally {
      this.#isLooking = false
    }
  }

  /**
   * The storage's resource version, which reflects all that was written before this call. Rejects as a list does.
   */
  async currentVersion(signal: AbortSignal | undefined): Promise<string | undefined> {
    // One object, whichever: to find one with a rare label, the server would search them all. Who may only read a
    // certain one has to ask for that.
    const { fieldSelector } = this.#selection
    const one = { ...(fieldSelector && { fieldSelector }), limit: 1 }
    const list = this.#resource.list({ ...one, pin: false, signal, timeoutMs: LIST_MS })
    for await (const { metadata } of list) return metadata.resourceVersion
    return undefined
  }

  /** Decides how to go on after an error; answers the server's hint, in milliseconds. */
  #recover(error: unknown): number {
    if (!(error instanceof KubeError)) return 0
    const outcome = classify(error.code, new Headers(), error.status, 0)
    if (outcome.kind === 'gone') {
      this.#fillAnew()
    } else if ((outcome.kind === 'behind' || outcome.kind === 'storage-behind') && this.#failures >= 2) {
      // Behind what the session wrote or another replica showed, for long: take what is current.
      this.#fillAnew()
      if (this.#isAuto) this.#watchList = false
    } else if (outcome.kind === 'failed' && this.#failures >= 2) {
      // It may be one event that cannot be told: a new list leads past it.
      this.#fill()
    } else if (this.#next === 'fill' && this.#isAuto && (error.code === 400 || error.code === 422)) {
      // A server that cannot send initial events says that the parameter is forbidden.
      this.#watchList = false
    }
    return ('hintMs' in outcome && outcome.hintMs) || 0
  }

  /** The store is to be filled next, with something that is not older. */
  #fill(): void {
    this.#next = 'fill'
  }

  /** The same with what is current, be it older. */
  #fillAnew(): void {
    this.#fill()
    this.#anew = true
  }

  /**
   * How new the next list is to be at least; `''` for the most recent. The first one is: whatever a cache has may be from
   * before the last writes of a program that was restarted (kubernetes#59848).
   */
  get #from(): string {
    return this.#anew ? '' : this.#store.resourceVersion
  }

  async #list(signal: AbortSignal): Promise<void> {
    const from = this.#from
    const list = await this.#resource
      .list({
        ...this.#selection,
        resourceVersion: from,
        ...(from && { resourceVersionMatch: 'NotOlderThan' as const }),
        pin: false,
        signal,
        timeoutMs: LIST_MS,
      })
      .all()
    this.#replace(list)
  }

  /**
   * One watch; where the store is to be filled, the initial objects come first. Returns when the server ends it.
   *
   * @param isCurrent the server has just shown where it is
   */
  async #watch(stopped: AbortSignal, isCurrent: boolean): Promise<void> {
    const ended = new AbortController()
    const signal = AbortSignal.any([stopped, ended.signal])
    const watching: Watching = { signal, end: (reason) => ended.abort(reason) }
    this.#watching = watching
    // Five to ten minutes, so that watches do not all end at once.
    const timeoutSeconds = Math.round(300 * (1 + this.#random()))
    const began = this.#clock.now()
    let initial: Map<string, T> | undefined = this.#next === 'fill' ? new Map() : undefined
    let isEmpty = !initial
    const overdue = this.#clock.setTimeout(
      () => watching.end(new Error(`the watch did not end after its ${timeoutSeconds} s`)),
      timeoutSeconds * 1000 + OVERTIME_MS,
    )
    const alarm = new SilenceAlarm(
      this.#clock,
      initial ? SILENT_INITIALLY_MS : isCurrent ? SILENT_MS : SILENT_AT_FIRST_MS,
      SILENT_MS,
      (ms) => void this.#mistrust(watching, ms === SILENT_MS),
    )
    try {
      const batches = this.#resource.watchBatches({
        ...this.#selection,
        allowWatchBookmarks: true,
        resourceVersion: initial ? this.#from : this.#store.resourceVersion,
        ...(initial && { sendInitialEvents: true, resourceVersionMatch: 'NotOlderThan' as const }),
        timeoutSeconds,
        signal,
      })
      for await (const events of batches) {
        alarm.hear()
        isEmpty = false
        for (const event of events) {
          // A list may have replaced the store while these were on their way.
          signal.throwIfAborted()
          if (event.type === 'ERROR') throw watchError(event.object)
          if (!initial) {
            this.#failures = 0
            this.#store.apply(event)
          } else if (event.type === 'DELETED') {
            initial.delete(storeKey(event.object))
          } else if (event.type !== 'BOOKMARK') {
            initial.set(storeKey(event.object), event.object)
          } else {
            // One that does not know how to send initial events sends its bookmarks as ever.
            if (event.object.metadata?.annotations?.[INITIAL_EVENTS_END] !== 'true') throw this.#notFilled('went on')
            this.#replace({ metadata: event.object.metadata, items: [...initial.values()] })
            initial = undefined
          }
        }
        this.#listener.onProgress()
      }
    } finally {
      this.#clock.clearTimeout(overdue)
      alarm.stop()
      if (this.#watching === watching) this.#watching = undefined
    }
    if (initial) throw this.#notFilled('ended')
    this.#empty = isEmpty && this.#clock.now() - began < HEALTHY_MS ? this.#empty + 1 : 0
    if (this.#empty === EMPTY_WATCHES) {
      this.#empty = 0
      this.#next = 'list'
    }
  }

  /** A watch did not send the initial objects: its server may not know how to. */
  #notFilled(what: string): Error {
    if (this.#isAuto) this.#watchList = false
    return new Error(`the watch ${what} without having sent all initial objects`)
  }

  /** A watch says nothing. With `long`, there should have been a bookmark if anything had happened. */
  async #mistrust(watching: Watching, long: boolean): Promise<void> {
    if (this.#next === 'fill') return watching.end(this.#notFilled('was silent'))
    const known = this.#store.resourceVersion
    try {
      const found = await this.#look(watching)
      // There may be another reason. To watch anew from there costs little, a dead connection much.
      if (long && isOlder(known, found)) watching.end(INTERRUPTED)
    } catch (error) {
      if (long) watching.end(error)
    }
  }

  /**
   * Asks the storage itself where it is. A watch cannot tell that the server went back in time: at a version that is yet
   * to come it is accepted, and silent. `undefined` when it did, or when the watch has ended meanwhile.
   */
  async #look(watching: Watching): Promise<string | undefined> {
    const known = this.#store.resourceVersion
    const found = await this.currentVersion(watching.signal)
    if (watching !== this.#watching || watching.signal.aborted) return undefined
    if (!isOlder(found, known)) return found
    this.rewind()
    return undefined
  }

  /** Makes the store hold what a list holds. */
  #replace(list: Pick<KubeList<T>, 'metadata' | 'items'>): void {
    if (!this.#store.replace(list)) return
    const wasFilled = this.#next !== 'fill'
    this.#next = 'watch'
    this.#anew = false
    if (!wasFilled) this.#listener.onFilled()
    this.#listener.onProgress()
  }
}

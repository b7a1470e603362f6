import type { Clock } from '../lib/clock.ts'
import { type CallLimits, withDeadline } from '../lib/deadline.ts'
import { Emitter } from '../lib/emitter.ts'
import { KubeError } from '../api/kube-error.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { Reflector } from './reflector.ts'
import type { ResourceClient, Selection } from '../api/resource-client.ts'
import { isComparable, isOlder, newerOf } from '../protocol/resource-version.ts'
import type { SessionEvents } from '../session/session-events.ts'
import { ANYTHING, SessionWrites } from './session-writes.ts'
import { type IndexFunction, type ReadonlyStore, Store } from './store.ts'
import { Waiters } from './waiters.ts'

/** Options of an {@link Informer}. */
export interface InformerOptions<T> extends Selection {
  /** Ways to find objects in the store, by name. */
  readonly indexes?: Readonly<Record<string, IndexFunction<T>>>
  /**
   * Whether to begin with one watch that sends the initial objects too, or with a list. Default `auto`: finds out what
   * the server can, which takes a minute where it does not say that it cannot. In browsers it is a list, since they read
   * only the first part of such a watch of kube-apiserver 1.37.
   */
  readonly watchList?: 'auto' | boolean
  /**
   * Milliseconds between lists that mend what a watch may have lost, telling only the differences. Default: none; what
   * is known to lose events is noticed without.
   */
  readonly resyncMs?: number
  /** Stops the informer. */
  readonly signal?: AbortSignal
}

/** Events of an informer. The objects are shared with the store: copy before changing. */
export interface InformerEvents<T> {
  add: (object: T) => void
  update: (object: T, before: T) => void
  delete: (object: T) => void
  /** It turns to the server: first, and whenever a watch has ended. */
  connect: () => void
  /** The store is complete: after a start, or again after it had to be filled anew. */
  synced: (resourceVersion: string) => void
  /** Something failed; the informer goes on by itself. Without a listener, what does not pass is told to the session's `warn`. */
  error: (error: unknown) => void
}

/** Refusals that do not pass by themselves. */
const REFUSALS: readonly number[] = [400, 401, 403, 404, 405]

/**
 * Keeps a local copy of a collection up to date and tells its handlers each change once, whatever breaks on the way. One
 * can wait until it shows what was written.
 */
export class Informer<T extends KubeObject = KubeObject> extends Emitter<InformerEvents<T>> {
  /** What it follows. */
  readonly resource: ResourceClient<T>
  /** What it selects of that. */
  readonly selection: Selection
  readonly #options: InformerOptions<T>
  readonly #clock: Clock
  readonly #store: Store<T>
  readonly #reflector: Reflector<T>
  readonly #writes: SessionWrites
  readonly #waiters: Waiters
  #stopped = new AbortController()
  #running = false
  #synced = false
  #resyncTimer: unknown
  /** It has warned of failures, and has not been well since. */
  #hasWarned = false

  /** Throws a TypeError that names what is wrong. */
  constructor(resource: ResourceClient<T>, options: InformerOptions<T> = {}) {
    super()
    if (typeof resource?.list !== 'function') throw new TypeError('Informer: expected a resource of a KubeClient')
    const { labelSelector, fieldSelector, indexes = {}, resyncMs, signal, watchList = 'auto', ...rest } = options
    const [unknown] = Object.keys(rest)
    // A selector, misspelt, would select everything.
    if (unknown !== undefined) throw new TypeError(`Informer: unknown option ${unknown}`)
    if (resyncMs !== undefined && !(resyncMs > 0)) throw new TypeError(`Informer: bad option resyncMs: ${resyncMs}`)
    this.resource = resource
    this.selection = { ...(labelSelector && { labelSelector }), ...(fieldSelector && { fieldSelector }) }
    this.#options = options
    this.#clock = resource.client.session.options.clock
    this.#store = new Store<T>(indexes, (...change) => {
      this.emit(...(change as ['add', T]))
      // A handler may have stopped it.
      return this.#running
    })
    this.#writes = new SessionWrites(resource)
    this.#waiters = new Waiters(this.#clock, () => this.#stopped.signal)
    this.#reflector = new Reflector(
      resource,
      this.#store,
      { selection: this.selection, watchList },
      {
        onConnect: () => this.emit('connect'),
        onFilled: () => {
          this.#synced = true
          this.#hasWarned = false
          this.emit('synced', this.#store.resourceVersion)
        },
        onProgress: () => this.#waiters.wake(),
        onError: (error, failures) => {
          if (!this.emit('error', error)) this.#warn(error, failures)
        },
        onRewind: (reason) => {
          this.#writes.forget()
          this.#waiters.fail(reason)
        },
      },
    )
    if (signal?.aborted) this.stop()
  }

  /** The local copy. */
  get store(): ReadonlyStore<T> {
    return this.#store
  }

  /** Whether the store is complete, and followed the server when the informer was last running. */
  get synced(): boolean {
    return this.#synced
  }

  /** Whether it has been started, and not stopped. */
  get running(): boolean {
    return this.#running
  }

  /** Begins, also after {@link stop}: then it tells what has changed meanwhile. Calling it again is no error. */
  start(): this {
    if (this.#running || this.#options.signal?.aborted) return this
    this.#running = true
    this.#synced = false
    if (this.#stopped.signal.aborted) this.#stopped = new AbortController()
    this.#options.signal?.addEventListener('abort', this.#onAbort)
    this.resource.client.session.on('rewind', this.#onRewind)
    this.#writes.start()
    this.#planResync()
    void this.#reflector.run(this.#stopped.signal)
    return this
  }

  /** Ends the watch and all waits. Idempotent. */
  stop(): void {
    this.#running = false
    this.#options.signal?.removeEventListener('abort', this.#onAbort)
    this.resource.client.session.off('rewind', this.#onRewind)
    this.#writes.stop()
    this.#clock.clearTimeout(this.#resyncTimer)
    this.#stopped.abort(new DOMException('the informer is stopped', 'AbortError'))
  }

  /** Resolves when the store is complete. */
  whenSynced(limits: CallLimits = {}): Promise<void> {
    return this.#waiters.until(() => this.#synced, limits)
  }

  /**
   * Resolves in the turn in which the store has everything up to `resourceVersion`, after the handlers have
   * been told. Where no selected object has changed, the server is asked, so that it takes no minute either. Rejects
   * with the signal's reason, a TimeoutError, or when the informer stops or the server has gone back in time.
   */
  async waitForFresh(resourceVersion: string, limits: CallLimits = {}): Promise<void> {
    if (!isComparable(resourceVersion)) throw new TypeError(`resourceVersion: ${resourceVersion} cannot be waited for`)
    const isReached = (): boolean => this.#shows(resourceVersion)
    return this.#waiters.until(isReached, limits, (ms) => void this.#reflector.catchUp(resourceVersion, ms))
  }

  /**
   * Resolves when the store shows all that its session has written and deleted there since the informer was started.
   * Rejects as {@link waitForFresh}.
   */
  waitForSession(limits: CallLimits = {}): Promise<void> {
    return withDeadline(this.#clock, limits, async (signal) => {
      const written = this.#writes.unseen()
      let { version } = written
      let deleted = [...written.untold.keys()]
      const askStorage = async (): Promise<void> => {
        version = newerOf(version, await this.#reflector.currentVersion(signal)) ?? version
        deleted = []
      }
      if (deleted.includes(ANYTHING)) await askStorage()
      const isShown = (): boolean => this.#shows(version) && !deleted.some((key) => this.#store.has(key))
      await this.#waiters.until(isShown, { signal }, (ms) => {
        if (!this.#shows(version)) void this.#reflector.catchUp(version, ms)
        // What was deleted may have been created again.
        else
          askStorage().then(
            () => this.#waiters.wake(),
            () => {},
          )
      })
      this.#writes.seen(written)
    })
  }

  /** Whether the store is as new as a version; `''` for any. */
  #shows(version: string): boolean {
    return this.#synced && (version === '' || !isOlder(this.#store.resourceVersion, version))
  }

  readonly #onAbort = (): void => this.stop()

  readonly #onRewind: SessionEvents['rewind'] = ({ request }) => {
    if (request.server === this.resource.client.server) this.#reflector.rewind()
  }

  #planResync(): void {
    const { resyncMs } = this.#options
    if (resyncMs === undefined) return
    this.#resyncTimer = this.#clock.setTimeout(() => {
      this.#planResync()
      this.#reflector.relist()
    }, resyncMs)
  }

  /** Nobody listens to errors: one that does not pass by itself is not to go unnoticed. */
  #warn(error: unknown, failures: number): void {
    const isRefused = error instanceof KubeError && REFUSALS.includes(error.code)
    if (this.#hasWarned || !(isRefused || failures >= 3)) return
    this.#hasWarned = true
    const { client, apiVersion, name } = this.resource
    client.session.options.warn(
      `FreshRead: an Informer of ${name} (${apiVersion}) fails, and goes on trying: ${String(error)}`,
    )
  }
}

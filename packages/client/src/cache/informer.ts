import type { EventEmitter } from 'eventemitter3'
import { KubeError } from '../api/kube-error.ts'
import type { ResourceClient, Selection } from '../api/resource-client.ts'
import { type Clock, startTimer } from '../lib/clock.ts'
import { type CallLimits, withDeadline } from '../lib/deadline.ts'
import { Emitter } from '../lib/emitter.ts'
import { isBrowserFetch, messageOf } from '../lib/platform.ts'
import { type Rules, describeValue, duration, ofType, validateOptions, withMethods } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { isComparable, isOlder, newerOf } from '../protocol/resource-version.ts'
import { ListWatch } from './list-watch.ts'
import { Reflector } from './reflector.ts'
import { SessionWrites } from './session-writes.ts'
import { type IndexFunction, type ReadonlyStore, Store } from './store.ts'
import { Waiters } from './waiters.ts'

/** Options of an {@link Informer}. */
export interface InformerOptions<T> extends Selection {
  /** Index functions by name, for `store.byIndex`. */
  readonly indexes?: Readonly<Record<string, IndexFunction<T>>>
  /**
   * Runs on each object before it is stored, usually to drop fields. It changes its argument or returns a replacement.
   * The name, namespace, uid and resourceVersion are always kept.
   */
  transform?(object: T): T | void
  /** Requests and stores only each object's metadata, without `managedFields`. Default false. */
  readonly metadataOnly?: boolean
  /**
   * Whether to try a watch that streams the initial objects before falling back to a list. Default `auto`: yes, except
   * in browsers, which cannot read kube-apiserver 1.37's compression of that stream.
   */
  readonly watchList?: 'auto' | boolean
  /** Milliseconds between lists that recover lost events. Only differences are emitted. Default 0: never. */
  readonly resyncMs?: number
  /** Stops the informer. */
  readonly signal?: AbortSignal
}

const RULES: Rules<InformerOptions<KubeObject>> = {
  labelSelector: ofType('string'),
  fieldSelector: ofType('string'),
  indexes: {
    expected: 'an object of functions',
    test: (value) => typeof value === 'object' && Object.values(value ?? {}).every(ofType('function').test),
  },
  transform: ofType('function'),
  metadataOnly: ofType('boolean'),
  watchList: { expected: '"auto" or a boolean', test: (value) => value === 'auto' || typeof value === 'boolean' },
  resyncMs: duration,
  signal: withMethods('addEventListener'),
}

/** Events of an informer. The objects are shared with the store: copy before changing. */
export interface InformerEvents<T> {
  add: (object: T) => void
  update: (object: T, before: T) => void
  delete: (object: T) => void
  /** The informer is about to connect or reconnect. */
  connect: () => void
  /** The store is complete, initially or after the informer had to start over. */
  synced: (resourceVersion: string) => void
  /** A request failed and will be retried. Without a listener, lasting errors go to the session's `warn`. */
  error: (error: unknown) => void
}

/** Status codes that a retry is unlikely to fix. */
const PERMANENT_CODES: readonly number[] = [400, 401, 403, 404, 405]
const WARN_AFTER_FAILURES = 3

/** Keeps a local copy of a collection up to date, and emits each change once, across reconnects and relists. */
export class Informer<T extends KubeObject = KubeObject> extends Emitter<InformerEvents<T>> {
  readonly resource: ResourceClient<T, KubeObject>
  readonly selection: Selection
  /** Whether the store holds metadata instead of whole objects. */
  readonly metadataOnly: boolean
  readonly #options: InformerOptions<T>
  readonly #useWatchList: boolean
  readonly #clock: Clock
  readonly #store: Store<T>
  readonly #listWatch: ListWatch<T>
  readonly #writes: SessionWrites
  readonly #syncWaiters: Waiters
  /** Rejected on a rewind, after which their version may never arrive. */
  readonly #versionWaiters: Waiters
  /** Present while running. */
  #reflector: Reflector<T> | undefined
  #stopReason: Error | undefined
  #cancelResync: (() => void) | undefined
  #synced = false
  #lastError: unknown
  #hasWarned = false

  /** @throws TypeError for an unknown or invalid option */
  constructor(resource: ResourceClient<T>, options?: InformerOptions<T>)
  /** Accepts a union of different kinds, as `KubeObject`. */
  constructor(resource: KubeObject extends T ? ResourceClient : never, options?: InformerOptions<T>)
  constructor(resource: ResourceClient<T>, options: InformerOptions<T> = {}) {
    super()
    if (typeof resource?.list !== 'function') {
      throw new TypeError('Informer: expected a resource of a KubeClient, from kube.resource() or await kube.kind()')
    }
    this.#options = validateOptions<InformerOptions<T>>('Informer', options, RULES)
    const { labelSelector, fieldSelector, indexes, transform, metadataOnly = false, watchList = 'auto' } = this.#options
    this.resource = resource
    this.selection = { ...(labelSelector && { labelSelector }), ...(fieldSelector && { fieldSelector }) }
    this.metadataOnly = metadataOnly
    this.#useWatchList = watchList === 'auto' ? !isBrowserFetch() : watchList
    this.#clock = resource.client.session.options.clock
    this.#store = new Store<T>(indexes ?? {}, {
      onAdd: (object) => this.emit('add', object),
      onUpdate: (object, before) => this.emit('update', object, before),
      onDelete: (object) => this.emit('delete', object),
    })
    this.#listWatch = new ListWatch(resource, {
      selection: this.selection,
      metadataOnly,
      ...(transform && { transform }),
    })
    this.#writes = new SessionWrites(resource, () => this.#reflector?.rewind())
    this.#syncWaiters = new Waiters(this.#clock)
    this.#versionWaiters = new Waiters(this.#clock)
    if (options.signal?.aborted) this.stop()
  }

  /** The local copy. */
  get store(): ReadonlyStore<T> {
    return this.#store
  }

  /** Whether the store has been filled since the last start. */
  get synced(): boolean {
    return this.#synced
  }

  get running(): boolean {
    return this.#reflector !== undefined
  }

  /** The most recent error since the last `synced` event, if any. */
  get lastError(): unknown {
    return this.#lastError
  }

  override on<E extends keyof InformerEvents<T>>(
    event: E,
    listener: EventEmitter.EventListener<InformerEvents<T>, E>,
    context?: unknown,
  ): this
  override on<E extends keyof InformerEvents<T>>(event: E, listener: InformerEvents<T>[E]): this
  /** The only signature that does not depend on `T`, and so can be called on a union of different kinds. */
  override on<E extends keyof InformerEvents<KubeObject>>(event: E, listener: InformerEvents<KubeObject>[E]): Informer
  override on(...args: unknown[]): unknown {
    return Reflect.apply(super.on, this, args)
  }

  /** Starts the informer. After {@link stop}, it emits what changed in between. Idempotent. */
  start(): this {
    const { signal } = this.#options
    if (signal?.aborted) this.stop()
    if (this.running || signal?.aborted) return this
    this.#synced = false
    this.#stopReason = undefined
    signal?.addEventListener('abort', this.#onAbort)
    this.#writes.clear()
    this.#writes.start()
    this.#scheduleResync()
    this.#reflector = this.#createReflector()
    void this.#reflector.run()
    return this
  }

  /** Closes the watch and rejects all waits. Idempotent. */
  stop(): void {
    this.#reflector?.stop()
    this.#reflector = undefined
    this.#options.signal?.removeEventListener('abort', this.#onAbort)
    this.#writes.stop()
    this.#cancelResync?.()
    this.#stopReason = new DOMException(`The Informer of ${this.resource.name} is stopped`, 'AbortError')
    this.#syncWaiters.rejectAll(this.#stopReason)
    this.#versionWaiters.rejectAll(this.#stopReason)
  }

  /** Ends the wait before the next connection attempt, for example when the network is back. Otherwise does nothing. */
  retryNow(): void {
    this.#reflector?.skipBackoff()
  }

  /** Resolves when the store is complete. */
  whenSynced(limits: CallLimits = {}): Promise<void> {
    return this.#wait('sync', limits, (signal) => this.#syncWaiters.until(() => this.#synced, signal))
  }

  /**
   * Resolves once the store reflects `resourceVersion` and the handlers have run, even if no selected object changed.
   * Rejects on abort or timeout, when the informer stops, or when the server is restored to an older state.
   */
  async waitForFresh(resourceVersion: string, limits: CallLimits = {}): Promise<void> {
    if (!isComparable(resourceVersion)) {
      throw new TypeError(
        `waitForFresh: expected the numeric resourceVersion of an object or list, got ${describeValue(resourceVersion)}`,
      )
    }
    const onSlow = (waitedMs: number): void => void this.#reflector?.catchUp(resourceVersion, waitedMs)
    return this.#wait(`reach resourceVersion ${resourceVersion}`, limits, (signal) =>
      this.#versionWaiters.until(() => this.#reflects(resourceVersion), signal, onSlow),
    )
  }

  /** Resolves once the store reflects the session's writes and deletes so far. Rejects like {@link waitForFresh}. */
  waitForSession(limits: CallLimits = {}): Promise<void> {
    return this.#wait("reflect the session's writes", limits, async (signal) => {
      const pending = this.#writes.pending()
      let { resourceVersion, deletedKeys } = pending
      // The storage's version covers writes that returned none, and deleted objects that have been recreated.
      const useCurrentVersion = async (): Promise<void> => {
        resourceVersion = newerOf(resourceVersion, await this.#listWatch.currentVersion(signal))
        deletedKeys = []
        this.#versionWaiters.notify()
      }
      const isReached = (): boolean =>
        this.#reflects(resourceVersion) && deletedKeys.findLast((key) => this.#store.has(key)) === undefined
      const onSlow = (waitedMs: number): void => {
        if (resourceVersion && !this.#reflects(resourceVersion))
          void this.#reflector?.catchUp(resourceVersion, waitedMs)
        else useCurrentVersion().catch(() => {})
      }
      if (pending.hasUnknown) await useCurrentVersion()
      if (this.#stopReason) throw this.#stopReason
      await this.#versionWaiters.until(isReached, signal, onSlow)
      this.#writes.acknowledge(pending)
    })
  }

  #wait(goal: string, limits: CallLimits, wait: (signal: AbortSignal | undefined) => Promise<void>): Promise<void> {
    if (this.#stopReason) return Promise.reject(limits.signal?.aborted ? limits.signal.reason : this.#stopReason)
    return withDeadline(
      this.#clock,
      limits,
      wait,
      () => `the Informer of ${this.resource.name} to ${goal} (${this.#describe()})`,
    )
  }

  #describe(): string {
    if (!this.running) return 'call start() first'
    if (this.#lastError) return `last error: ${messageOf(this.#lastError)}`
    return this.#synced ? `it is at ${this.#store.resourceVersion}` : 'still loading'
  }

  #reflects(resourceVersion: string | undefined): boolean {
    return this.#synced && !isOlder(this.#store.resourceVersion, resourceVersion)
  }

  #createReflector(): Reflector<T> {
    return new Reflector({
      listWatch: this.#listWatch,
      store: this.#store,
      useWatchList: this.#useWatchList,
      clock: this.#clock,
      random: this.resource.client.session.options.random,
      onConnect: () => this.emit('connect'),
      onSynced: () => {
        this.#synced = true
        this.#lastError = undefined
        this.emit('synced', this.#store.resourceVersion)
        this.#syncWaiters.notify()
      },
      onProgress: () => this.#versionWaiters.notify(),
      onError: (error, failures) => {
        this.#lastError = error
        if (!this.emit('error', error)) this.#warn(error, failures)
      },
      onRewind: (reason) => {
        this.#writes.clear()
        this.#versionWaiters.rejectAll(reason)
      },
    })
  }

  readonly #onAbort = (): void => this.stop()

  #scheduleResync(): void {
    const { resyncMs } = this.#options
    if (!resyncMs) return
    const resync = (): void => {
      this.#scheduleResync()
      this.#reflector?.relist()
    }
    this.#cancelResync = startTimer(this.#clock, resync, Math.max(1, resyncMs))
  }

  /** Warns once per run of failures. */
  #warn(error: unknown, failures: number): void {
    if (failures === 1) this.#hasWarned = false
    const isPermanent = error instanceof KubeError && PERMANENT_CODES.includes(error.code)
    if (this.#hasWarned || !(isPermanent || failures >= WARN_AFTER_FAILURES)) return
    this.#hasWarned = true
    const { client, apiVersion, name } = this.resource
    client.session.options.warn(
      `FreshRead: the Informer of ${name} (${apiVersion}) fails and keeps retrying: ${String(error)}`,
    )
  }
}

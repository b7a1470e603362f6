import { delay } from '../lib/clock.ts'
import { Emitter } from '../lib/emitter.ts'
import { type Rule, type Rules, atLeast, checkOption, duration, ofType, validateOptions } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'
import type { Informer } from '../cache/informer.ts'
import { storeKey } from '../cache/store.ts'
import { WorkQueue } from './work-queue.ts'
import { WriteBarrier } from './write-barrier.ts'

/** The second argument of `reconcile`. */
export interface ReconcileContext {
  /** Aborts when the controller stops. */
  readonly signal: AbortSignal
  /** The key's consecutive failures. */
  readonly failures: number
}

/** The optional result of `reconcile`. */
export interface ReconcileResult {
  /** Reconciles the key again after this many milliseconds: at least 1, and never for `Infinity`. */
  readonly requeueAfterMs?: number
}

/** Options of a {@link Controller}. */
export interface ControllerOptions<T extends KubeObject> {
  /** The objects to reconcile. */
  readonly informer: Informer<T>
  /**
   * Reconciles the object `namespace/name` (`/name` if cluster-scoped), which may have been deleted. If it throws, the
   * error is emitted and the key is retried with backoff.
   */
  readonly reconcile: (key: string, context: ReconcileContext) => Promise<ReconcileResult | void>
  /** Skips a change in `informer` unless the object passes before or after it. Default: every change is reconciled. */
  filter?(object: T): boolean
  /** How many keys are reconciled at a time. Default 1. */
  readonly concurrency?: number
  /**
   * Lets a key wait only for the writes of its own last reconcile, instead of all the session's. This is faster, and
   * safe if no reconcile reads what another key or caller writes. Default false.
   */
  readonly independentKeys?: boolean
  /** Milliseconds before a key's first retry, doubling with each failure. Default 5, as in client-go. */
  readonly baseDelayMs?: number
  /** The longest retry delay in milliseconds. Default 1,000,000, as in client-go. */
  readonly maxDelayMs?: number
}

const RULES: Rules<ControllerOptions<KubeObject>> = {
  informer: { expected: 'an Informer', test: (value) => 'whenSynced' in Object(value) },
  reconcile: ofType('function'),
  filter: ofType('function'),
  concurrency: atLeast(1),
  independentKeys: ofType('boolean'),
  baseDelayMs: duration,
  maxDelayMs: duration,
}

/** May be negative: a computed time that has already passed. */
const DELAY: Rule = { ...atLeast(-Infinity), expected: 'a number of milliseconds' }

/** Events of a {@link Controller}. */
export interface ControllerEvents {
  /** A reconcile succeeded. */
  reconciled: (key: string) => void
  /** A reconcile failed and will be retried. Without a listener, the error goes to the session's `warn`. */
  error: (error: unknown, key: string) => void
}

/** An informer of any type whose changes trigger reconciles. */
interface Source {
  readonly informer: Pick<Informer, 'running' | 'stop' | 'whenSynced' | 'waitForSession'> & { start(): unknown }
  readonly session: FreshReadSession
  /** Queues the keys of existing and changing objects. Returns a function that unsubscribes. */
  readonly subscribe: () => () => void
}

/** Exists from the informers' sync until the controller stops. */
interface Run {
  readonly signal: AbortSignal
  readonly barrier: WriteBarrier
}

/** Reconciles that do no I/O would otherwise starve the event loop. */
const RECONCILES_PER_TASK = 1000
/** Captured at load, and not from the injected clock: yielding must not depend on fake time advancing. */
const nextTask = (globalThis as { setImmediate?: (callback: () => void) => unknown }).setImmediate ?? setTimeout

/**
 * Calls `reconcile` for every object that changes, never concurrently for one key. A reconcile starts only when the
 * informers reflect the session's earlier writes, which it would otherwise repeat.
 */
export class Controller<T extends KubeObject = KubeObject> extends Emitter<ControllerEvents> {
  readonly #options: ControllerOptions<T>
  readonly #session: FreshReadSession
  readonly #sources: Source[] = []
  readonly #queue: WorkQueue
  readonly #inFlight = new Set<Promise<void>>()
  #isStarted = false
  #run: Run | undefined
  #isDispatchScheduled = false
  #reconcilesSinceYield = 0
  #writeCount = 0

  /** @throws TypeError for an unknown or invalid option */
  constructor(options: ControllerOptions<T>) {
    super()
    this.#options = validateOptions<ControllerOptions<T>>('Controller', options, RULES)
    for (const name of ['informer', 'reconcile'] as const) {
      if (!this.#options[name]) throw new TypeError(`Controller: option "${name}" is required`)
    }
    const { informer, filter, baseDelayMs = 5, maxDelayMs = 1_000_000 } = this.#options
    this.#session = informer.resource.client.session
    this.#queue = new WorkQueue(this.#session.options.clock, { baseDelayMs, maxDelayMs }, () =>
      this.#scheduleDispatch(),
    )
    this.watches(informer, (object) => (!filter || filter(object) ? [storeKey(object)] : []))
  }

  /** Reconciles the controlling owner of each object that changes in `informer`. Call it before {@link run}. */
  owns<O extends KubeObject>(informer: Informer<O>): this
  /** Accepts a union of different kinds, as `KubeObject`. */
  owns(informer: Informer): this
  owns<O extends KubeObject>(informer: Informer<O>): this {
    return this.watches(informer, (object) => this.#ownerKeys(object))
  }

  /** Reconciles the `keys` of each object that changes in `informer`. Call it before {@link run}. */
  watches<O extends KubeObject>(informer: Informer<O>, keys: (object: O) => readonly string[]): this
  /** Accepts a union of different kinds, as `KubeObject`. */
  watches(informer: Informer, keys: (object: KubeObject) => readonly string[]): this
  watches<O extends KubeObject>(informer: Informer<O>, keys: (object: O) => readonly string[]): this {
    const enqueue = (object: O): void => {
      for (const key of keys(object)) this.#queue.add(key)
    }
    const enqueueBoth = (object: O, before: O): void => {
      enqueue(before)
      enqueue(object)
    }
    const subscribe = (): (() => void) => {
      for (const object of informer.store.list()) enqueue(object)
      informer.on('add', enqueue).on('update', enqueueBoth).on('delete', enqueue)
      return () => void informer.off('add', enqueue).off('update', enqueueBoth).off('delete', enqueue)
    }
    this.#sources.push({ informer, session: informer.resource.client.session, subscribe })
    return this
  }

  /** Reconciles `namespace/name` even though nothing has changed. */
  enqueue(key: string, afterMs = 0): void {
    checkOption('Controller.enqueue', 'afterMs', afterMs, DELAY)
    if (afterMs > 0) this.#queue.addAfter(key, afterMs)
    else this.#queue.add(key)
  }

  /** Keys that are queued, being reconciled, or waiting for their writes. Keys that only wait for a timer do not count. */
  pendingKeys(): string[] {
    return this.#queue.pendingKeys()
  }

  /**
   * Starts the informers and reconciles until `signal` aborts. Resolves when the last reconcile has ended. Informers that
   * were already running keep running.
   */
  async run({ signal }: { readonly signal: AbortSignal }): Promise<void> {
    if (!signal) throw new TypeError('Controller.run: option "signal" is required; abort it to stop the controller')
    if (this.#isStarted) throw new TypeError('Controller: already running; await the previous run() first')
    this.#isStarted = true
    const { clock } = this.#session.options
    const informers = this.#sources.map(({ informer }) => informer)
    const ownInformers = informers.filter(({ running }) => !running)
    const sessions = new Set(this.#sources.map(({ session }) => session))
    const subscriptions: (() => void)[] = []
    const countWrite = (): void => void this.#writeCount++
    try {
      for (const session of sessions) session.on('write', countWrite)
      for (const { subscribe } of this.#sources) subscriptions.push(subscribe())
      for (const informer of ownInformers) informer.start()
      await Promise.all(informers.map((informer) => informer.whenSynced({ signal })))
      this.#run = { signal, barrier: new WriteBarrier(informers, clock, signal) }
      this.#scheduleDispatch()
      await delay(clock, Infinity, signal)
    } catch (error) {
      if (!signal.aborted) throw error
    } finally {
      this.#run = undefined
      for (const session of sessions) session.off('write', countWrite)
      for (const unsubscribe of subscriptions) unsubscribe()
      await Promise.all(this.#inFlight)
      this.#queue.clear()
      for (const informer of ownInformers) informer.stop()
      this.#isStarted = false
    }
  }

  #ownerKeys({ metadata = {} }: KubeObject): readonly string[] {
    const reference = metadata.ownerReferences?.find(({ controller }) => controller)
    if (!reference) return []
    const { store } = this.#options.informer
    // An owner is in the same namespace, or cluster-scoped.
    const owner = store.get(reference.name, metadata.namespace) ?? store.get(reference.name)
    return owner && owner.metadata?.uid === reference.uid ? [storeKey(owner)] : []
  }

  /** Never dispatches synchronously, so that a reconcile cannot see a store in the middle of a relist. */
  #scheduleDispatch(): void {
    if (this.#isDispatchScheduled || !this.#run) return
    this.#isDispatchScheduled = true
    if (this.#reconcilesSinceYield < RECONCILES_PER_TASK) return void Promise.resolve().then(() => this.#dispatch())
    this.#reconcilesSinceYield = 0
    nextTask(() => this.#dispatch())
  }

  #dispatch(): void {
    this.#isDispatchScheduled = false
    const { concurrency = 1 } = this.#options
    while (this.#run && !this.#run.signal.aborted && this.#inFlight.size < concurrency) {
      const key = this.#queue.get()
      if (key === undefined) return
      this.#reconcilesSinceYield++
      const reconciling = this.#reconcile(key, this.#run).finally(() => {
        this.#inFlight.delete(reconciling)
        this.#scheduleDispatch()
      })
      this.#inFlight.add(reconciling)
    }
  }

  async #reconcile(key: string, { signal, barrier }: Run): Promise<void> {
    const { independentKeys } = this.#options
    if (!independentKeys) {
      await barrier.wait()
      if (signal.aborted) return
      this.#queue.markClean(key)
    }
    const writesBefore = this.#writeCount
    try {
      const result = await this.#options.reconcile(key, { signal, failures: this.#queue.failuresOf(key) })
      if (signal.aborted) return
      const requeueAfterMs = result?.requeueAfterMs ?? Infinity
      checkOption('reconcile', 'requeueAfterMs', requeueAfterMs, DELAY)
      this.#queue.forget(key)
      this.#queue.addAfter(key, requeueAfterMs)
      this.emit('reconciled', key)
    } catch (error) {
      if (signal.aborted) return
      this.#queue.addRateLimited(key)
      publishError(key, error)
      if (!this.emit('error', error, key))
        this.#session.options.warn(`FreshRead: failed to reconcile ${key}: ${String(error)}`)
    }
    if (this.#writeCount === writesBefore) return this.#queue.done(key)
    // The key stays pending until the informers reflect its writes. Its worker is free for others.
    void barrier.wait().then(() => signal.aborted || this.#queue.done(key))
  }
}

interface NodeProcess {
  getBuiltinModule?(name: string): { channel(name: string): { publish(message: unknown): void } } | undefined
}

/** For tools that cannot reach the controller, such as the mock server's `explore()`. Does nothing in a browser. */
function publishError(key: string, error: unknown): void {
  const diagnostics = (globalThis as { process?: NodeProcess }).process?.getBuiltinModule?.('diagnostics_channel')
  diagnostics?.channel('freshread:reconcile:error').publish({ key, error })
}

import type { CallLimits } from '../lib/deadline.ts'
import { Emitter } from '../lib/emitter.ts'
import type { Informer } from './informer.ts'
import type { KubeSender } from '../api/kube-request.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { storeKey } from './store.ts'
import { WorkQueue } from './work-queue.ts'

/** What a reconcile run is told. */
export interface ReconcileContext {
  /** Aborts when the controller stops. */
  readonly signal: AbortSignal
  /** How often this key has failed in a row. */
  readonly failures: number
}

/** What a reconcile run may ask for. */
export interface ReconcileResult {
  /** Run again for this key after so many milliseconds, whatever happens meanwhile. */
  readonly requeueAfterMs?: number
}

/** Options of a {@link Controller}. */
export interface ControllerOptions<T extends KubeObject> {
  /** The objects that are reconciled. */
  readonly informer: Informer<T>
  /**
   * Makes the world as the object `namespace/name` (`/name` where there are no namespaces) wants it. Reads from the
   * informers' stores; the object may be gone. What it throws is reported, and the key comes again, each time later.
   */
  readonly reconcile: (key: string, context: ReconcileContext) => Promise<ReconcileResult | void>
  /** How many keys are worked on at a time. Default 1. */
  readonly concurrency?: number
  /** Wait after a key's first failure, in milliseconds; it doubles with each. Default 5, as client-go's. */
  readonly baseDelayMs?: number
  /** Longest wait after failures, in milliseconds. Default 1 000 000, as client-go's. */
  readonly maxDelayMs?: number
}

/** Events of a {@link Controller}. */
export interface ControllerEvents {
  /** A run has ended well. */
  reconciled: (key: string) => void
  /** A run has failed; the key comes again. Without a listener it is written to the session's `warn`. */
  error: (error: unknown, key: string) => void
}

/** An informer whose changes matter, whatever its objects are. */
interface Source {
  readonly informer: {
    readonly running: boolean
    readonly resource: { readonly client: KubeSender }
    start(): unknown
    stop(): void
    whenSynced(limits: CallLimits): Promise<void>
    waitForSession(limits: CallLimits): Promise<void>
  }
  /** Queues the keys of what is there and of what changes. Returns what ends that. */
  readonly follow: () => () => void
}

/**
 * Runs `reconcile` for every object that has changed, one run a key at a time. A key does not run again before the
 * informers have seen what the session had written by the end of its last run, as in kube-controller-manager: a run
 * that reads a store from before its own writes would do them twice.
 */
export class Controller<T extends KubeObject = KubeObject> extends Emitter<ControllerEvents> {
  readonly #options: ControllerOptions<T>
  readonly #sources: Source[] = []
  readonly #queue: WorkQueue
  readonly #running = new Set<Promise<void>>()
  #signal: AbortSignal | undefined
  /** The informers are synced, and it is to go on. */
  #ready = false

  /** Throws a TypeError naming the option that is wrong. */
  constructor(options: ControllerOptions<T>) {
    super()
    const { informer, reconcile, concurrency = 1, baseDelayMs = 5, maxDelayMs = 1_000_000, ...rest } = options
    const [unknown] = Object.keys(rest)
    if (unknown !== undefined) throw new TypeError(`Controller: unknown option ${unknown}`)
    if (typeof informer?.whenSynced !== 'function') throw new TypeError('Controller: option informer is missing')
    if (typeof reconcile !== 'function') throw new TypeError('Controller: option reconcile must be a function')
    for (const [name, value] of Object.entries({ concurrency, baseDelayMs, maxDelayMs })) {
      if (!(value >= 1)) throw new TypeError(`Controller: bad option ${name}: ${value}`)
    }
    this.#options = options
    const { clock } = informer.resource.client.session.options
    this.#queue = new WorkQueue(clock, { baseDelayMs, maxDelayMs }, () => this.#work())
    this.watches(informer, (object) => [storeKey(object)])
  }

  /** Reconciles the owner, too, when an object changes that it controls. To be called before {@link run}. */
  owns<O extends KubeObject>(informer: Informer<O>): this {
    return this.watches(informer, (object) => this.#ownerOf(object))
  }

  /** Reconciles the keys, `namespace/name`, that an object of another kind concerns. To be called before {@link run}. */
  watches<O extends KubeObject>(informer: Informer<O>, keys: (object: O) => readonly string[]): this {
    const add = (object: O): void => {
      for (const key of keys(object)) this.#queue.add(key)
    }
    const update = (object: O, before: O): void => {
      for (const key of new Set([...keys(before), ...keys(object)])) this.#queue.add(key)
    }
    const follow = (): (() => void) => {
      informer.on('add', add).on('update', update).on('delete', add)
      for (const object of informer.store.list()) add(object)
      return () => void informer.off('add', add).off('update', update).off('delete', add)
    }
    this.#sources.push({ informer, follow })
    return this
  }

  /** Reconciles a key, `namespace/name`, though nothing has changed. */
  enqueue(key: string, afterMs = 0): void {
    this.#queue.addAfter(key, afterMs)
  }

  /**
   * Starts the informers and works until `signal` aborts; resolves when the last run has ended. Informers that ran
   * before go on.
   */
  async run({ signal }: { readonly signal: AbortSignal }): Promise<void> {
    if (this.#signal) throw new TypeError('Controller: it runs already')
    this.#signal = signal
    const started = this.#sources.filter(({ informer }) => !informer.running)
    const unfollow = this.#sources.map(({ follow }) => follow())
    try {
      for (const { informer } of started) informer.start()
      await Promise.all(this.#sources.map(({ informer }) => informer.whenSynced({ signal })))
      this.#ready = true
      this.#work()
      await new Promise((resolve) => {
        if (signal.aborted) resolve(undefined)
        signal.addEventListener('abort', resolve, { once: true })
      })
    } catch (error) {
      if (!signal.aborted) throw error
    } finally {
      this.#ready = false
      for (const end of unfollow) end()
      this.#queue.clear()
      await Promise.all(this.#running)
      for (const { informer } of started) informer.stop()
      this.#signal = undefined
    }
  }

  /** Of the objects that are reconciled, the one that controls `object`. */
  #ownerOf({ metadata = {} }: KubeObject): readonly string[] {
    const { store } = this.#options.informer
    const owner = metadata.ownerReferences?.find(({ controller }) => controller)
    if (!owner) return []
    // It is in the same namespace, or in none. By its uid, since others may have that name.
    return [metadata.namespace ?? '', '']
      .filter((namespace) => store.get(owner.name, namespace)?.metadata?.uid === owner.uid)
      .slice(0, 1)
      .map((namespace) => `${namespace}/${owner.name}`)
  }

  /** Begins as many runs as there may be. */
  #work(): void {
    const { concurrency = 1 } = this.#options
    while (this.#ready && this.#running.size < concurrency) {
      const key = this.#queue.take()
      if (key === undefined) return
      const run = this.#reconcile(key, this.#signal!).finally(() => {
        this.#running.delete(run)
        this.#work()
      })
      this.#running.add(run)
    }
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<void> {
    let wrote = false
    const note = (): void => void (wrote = true)
    const sessions = new Set(this.#sources.map(({ informer }) => informer.resource.client.session))
    for (const session of sessions) session.on('write', note)
    try {
      const result = await this.#options.reconcile(key, { signal, failures: this.#queue.failuresOf(key) })
      if (signal.aborted) return
      this.#queue.forget(key)
      if (result?.requeueAfterMs !== undefined) this.#queue.addAfter(key, result.requeueAfterMs)
      this.emit('reconciled', key)
    } catch (error) {
      if (signal.aborted) return
      this.#queue.addRateLimited(key)
      if (!this.emit('error', error, key)) {
        this.#options.informer.resource.client.session.options.warn(
          `FreshRead: ${key} is not reconciled: ${String(error)}`,
        )
      }
    } finally {
      for (const session of sessions) session.off('write', note)
      // The key stays in work until its writes are seen; others need not wait for that.
      const seen = wrote ? this.#sources.map(({ informer }) => informer.waitForSession({ signal })) : []
      void Promise.all(seen)
        .catch(() => {})
        .then(() => this.#queue.done(key))
    }
  }
}

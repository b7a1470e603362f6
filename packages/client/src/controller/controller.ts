import { type AnyControllerOptions, type ControllerOptions, controllerSettings } from '../compat/controller-options.ts'
import { type Clock, delay, monotonicNow, nextTask } from '../lib/clock.ts'
import { type CallLimits, abortable, withDeadline } from '../lib/deadline.ts'
import { Emitter } from '../lib/emitter.ts'
import { nodeModule } from '../lib/platform.ts'
import { type Rule, atLeast, checkOption, ofType, validateOptions, withMethods } from '../lib/validate.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'
import { Debouncer } from './debouncer.ts'
import { EventWriter } from './event-writer.ts'
import type { ControllerRunOptions, ControllerSettings, ObjectControllerOptions, SourceOptions } from './options.ts'
import { type ControllerSource, keyOf, managedSource } from './source.ts'
import { Triggers } from './triggers.ts'
import { WorkQueue } from './work-queue.ts'
import { WriteBarrier } from './write-barrier.ts'

/** How a reconcile ended. */
export interface ReconcileOutcome {
  readonly key: string
  /** Excludes the time in the queue and the wait for the sources. */
  readonly durationMs: number
  /** The key's consecutive failures, including this one: 0 after a success. */
  readonly failures: number
  readonly error: unknown
}

/** Events of a {@link Controller}. */
export interface ControllerEvents {
  /** A reconcile succeeded. */
  reconciled: (key: string) => void
  /** A reconcile failed and will be retried. Without a listener, the error goes to the session's `warn`. */
  error: (error: unknown, key: string) => void
  /** A reconcile succeeded or failed. */
  finished: (outcome: ReconcileOutcome) => void
}

/** Exists from the sources' sync until the controller stops. */
interface Run {
  readonly signal: AbortSignal
  readonly barrier: WriteBarrier
}

/** May be negative: a computed time that has already passed. */
const DELAY: Rule = { ...atLeast(-Infinity), expected: 'a number of milliseconds' }
const IDLE_RULES = { signal: withMethods('addEventListener'), timeoutMs: DELAY, skipDelays: ofType('boolean') }
/** Reconciles that do no I/O would otherwise starve the event loop. */
const RECONCILES_PER_TASK = 1000
/** Enough to get past conflicts, while a key that always fails still lets `whenIdle` resolve. */
const SKIPPED_BACKOFFS = 5

/**
 * Calls `reconcile` for every object that changes, never concurrently for one key. A reconcile starts only when the
 * sources reflect the session's earlier writes, which it would otherwise repeat. See the option `independentKeys`.
 *
 * @example
 * ```ts
 * const controller = new Controller({
 *   for: cache.of(websites),
 *   predicate: generationChanged,
 *   async reconcile(website, { signal }) {
 *     await deployments.apply(setControllerReference(website, deploymentOf(website)), { signal })
 *   },
 * })
 * await controller.owns(cache.of(deployments)).run({ signal })
 * ```
 */
export class Controller<T extends KubeObject = KubeObject> extends Emitter<ControllerEvents> {
  readonly #settings: ControllerSettings
  readonly #name: string
  readonly #session: FreshReadSession
  readonly #clock: Clock
  readonly #queue: WorkQueue
  readonly #debouncer: Debouncer
  readonly #triggers: Triggers
  readonly #inFlight = new Set<Promise<void>>()
  readonly #idleWaiters: (() => void)[] = []
  #state: 'new' | 'started' | 'stopped' = 'new'
  #run: Run | undefined
  #pauses = 0
  #isDispatchScheduled = false
  #reconcileCount = 0
  #yieldedAtCount = 0
  #writeCount = 0

  /** Reconciles objects. @throws TypeError for an unknown or invalid option */
  constructor(options: ObjectControllerOptions<T>)
  /** @deprecated Pass the source as `for`. */
  constructor(options: ControllerOptions<T, ControllerSource<T>>)
  /** @deprecated Pass the source as `for`. */
  constructor(options: ControllerOptions<T>)
  constructor(options: AnyControllerOptions) {
    super()
    this.#settings = controllerSettings(options)
    const { source, name, filter, predicate, debounceMs = 0, baseDelayMs = 5, maxDelayMs = 1_000_000 } = this.#settings
    this.#name = name ?? source.resource.name
    this.#session = source.resource.client.session
    this.#clock = this.#session.options.clock
    this.#queue = new WorkQueue(this.#clock, { baseDelayMs, maxDelayMs }, () => this.#scheduleDispatch())
    this.#debouncer = new Debouncer(this.#clock, debounceMs, (key) => this.#queue.add(key))
    this.#triggers = new Triggers(source, (key) => this.#debouncer.add(key))
    const ownKey = (object: KubeObject): string[] => (!filter || filter(object) ? [keyOf(object)] : [])
    this.watches(source.original, ownKey, predicate && { predicate })
  }

  /** Whether the controller is running, and its sources have synced and are not stopped. For a readiness probe. */
  isReady(): boolean {
    return this.#isRunning() && !this.#triggers.sources().some((source) => source.isStopped())
  }

  /** The controller's name and current load. `queueDepth` counts the keys that wait for a worker. */
  inspect(): { readonly name: string; readonly queueDepth: number; readonly activeWorkers: number } {
    return { name: this.#name, queueDepth: this.#queue.depth, activeWorkers: this.#inFlight.size }
  }

  /** Reconciles the controlling owner of each object that changes in `source`. Call it before {@link run}. */
  owns<O extends KubeObject>(source: ControllerSource<O>, options?: SourceOptions<O>): this
  /** Accepts a union of different kinds, as `KubeObject`. */
  owns(source: ControllerSource, options?: SourceOptions<KubeObject>): this
  owns(source: ControllerSource, options?: SourceOptions<KubeObject>): this {
    return this.watches(source, this.#triggers.ownerKeys(), options)
  }

  /** Reconciles the `keys` of each object that changes in `source`. Call it before {@link run}. */
  watches<O extends KubeObject>(
    source: ControllerSource<O>,
    keys: (object: O) => readonly string[],
    options?: SourceOptions<O>,
  ): this
  /** Accepts a union of different kinds, as `KubeObject`. */
  watches(
    source: ControllerSource,
    keys: (object: KubeObject) => readonly string[],
    options?: SourceOptions<KubeObject>,
  ): this
  watches(
    source: ControllerSource,
    keys: (object: KubeObject) => readonly string[],
    options?: SourceOptions<KubeObject>,
  ): this {
    this.#triggers.add(source, keys, options)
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

  /** Takes no further key from the queue until `work` has resolved or rejected. Changes are still queued. */
  pauseUntil(work: Promise<unknown>): void {
    this.#pauses++
    void Promise.allSettled([work]).then(() => {
      this.#pauses--
      this.#scheduleDispatch()
    })
  }

  /**
   * For tests: resolves when the controller has reconciled the server's current state and written its Events, or has
   * stopped. It lists each source, and does not wait for timers. Instead, debounced keys and a key's first five retries
   * run at once, unless `skipDelays` is false.
   */
  async whenIdle(options: CallLimits & { readonly skipDelays?: boolean } = {}): Promise<void> {
    const { skipDelays = true, ...limits } = validateOptions('Controller.whenIdle', options, IDLE_RULES)
    const isIdle = (): boolean => {
      if (skipDelays) {
        this.#debouncer.flush()
        this.#queue.skipBackoff(SKIPPED_BACKOFFS)
      }
      return this.#isRunning() && this.#queue.isEmpty
    }
    const wait = async (signal: AbortSignal | undefined): Promise<void> => {
      let confirmedAtCount: number | undefined
      while (this.#state !== 'stopped') {
        if (!isIdle()) await abortable(new Promise<void>((resolve) => void this.#idleWaiters.push(resolve)), signal)
        else if (confirmedAtCount === this.#reconcileCount) return
        else {
          confirmedAtCount = this.#reconcileCount
          await this.#catchUp(signal)
        }
      }
    }
    return withDeadline(
      this.#clock,
      limits,
      wait,
      () => `the controller ${this.#name} to be idle (${this.#describe()})`,
    )
  }

  /**
   * Starts the sources and reconciles until `signal` aborts. Resolves when the last reconcile has ended. Informers that
   * were already running keep running.
   */
  async run(options: ControllerRunOptions): Promise<void> {
    const { signal, waitForSource } = options
    if (!signal) throw new TypeError('Controller.run: option "signal" is required; abort it to stop the controller')
    checkOption('Controller.run', 'waitForSource', waitForSource, ofType('function'))
    if (this.#state === 'started') throw new TypeError('Controller: already running; await the previous run() first')
    this.#state = 'started'
    const sources = this.#triggers
      .sources()
      .map((source) => (waitForSource ? managedSource(source, waitForSource) : source))
    const stops: ((() => void) | undefined)[] = []
    const sessions = new Set(sources.map(({ resource }) => resource.client.session))
    const barrier = new WriteBarrier(sources, this.#clock, signal)
    const countWrite = (): void => void this.#writeCount++
    try {
      for (const session of sessions) session.on('write', countWrite)
      this.#triggers.start()
      for (const source of sources) stops.push(source.start?.())
      await barrier.whenSynced()
      this.#run = { signal, barrier }
      this.#scheduleDispatch()
      this.#notifyIfIdle()
      await delay(this.#clock, Infinity, signal)
    } catch (error) {
      if (!signal.aborted) throw error
    } finally {
      this.#run = undefined
      for (const session of sessions) session.off('write', countWrite)
      this.#triggers.stop()
      this.#debouncer.clear()
      await Promise.all(this.#inFlight)
      this.#queue.clear()
      for (const stop of stops) stop?.()
      this.#state = 'stopped'
      this.#notifyIfIdle()
    }
  }

  #isRunning(): boolean {
    return this.#run?.signal.aborted === false
  }

  /** Never dispatches synchronously, so that a reconcile cannot see a store in the middle of a relist. */
  #scheduleDispatch(): void {
    if (this.#isDispatchScheduled || !this.#run) return
    this.#isDispatchScheduled = true
    if (this.#reconcileCount - this.#yieldedAtCount < RECONCILES_PER_TASK) {
      return void Promise.resolve().then(() => this.#dispatch())
    }
    this.#yieldedAtCount = this.#reconcileCount
    nextTask(() => this.#dispatch())
  }

  #dispatch(): void {
    this.#isDispatchScheduled = false
    const { concurrency = 1 } = this.#settings
    while (this.#run && !this.#run.signal.aborted && this.#pauses === 0 && this.#inFlight.size < concurrency) {
      const key = this.#queue.get()
      if (key === undefined) return
      this.#reconcileCount++
      const processing = this.#process(key, this.#run).finally(() => {
        this.#inFlight.delete(processing)
        this.#scheduleDispatch()
      })
      this.#inFlight.add(processing)
    }
  }

  async #process(key: string, { signal, barrier }: Run): Promise<void> {
    const { waitForOthersMs } = this.#settings
    if (waitForOthersMs > 0) {
      await barrier.waitUnlessStalled(waitForOthersMs)
      if (signal.aborted) return
      this.#queue.markClean(key)
    }
    const writesBefore = this.#writeCount
    await this.#attempt(key, signal)
    const release = (): void => {
      if (signal.aborted) return
      this.#queue.done(key)
      this.#notifyIfIdle()
    }
    // The key stays pending until the sources reflect its writes. Its worker is free for others.
    if (this.#writeCount === writesBefore) release()
    else void barrier.wait().then(release)
  }

  async #attempt(key: string, signal: AbortSignal): Promise<void> {
    const startedAt = monotonicNow(this.#clock)
    let error: unknown
    try {
      const result = await this.#settings.reconcileKey(key, { signal, failures: this.#queue.failuresOf(key) })
      if (signal.aborted) return
      const requeueAfterMs = result?.requeueAfterMs ?? Infinity
      checkOption('reconcile', 'requeueAfterMs', requeueAfterMs, DELAY)
      this.#queue.forget(key)
      this.#queue.addAfter(key, requeueAfterMs)
      this.emit('reconciled', key)
    } catch (thrown) {
      if (signal.aborted) return
      error = thrown
      this.#queue.addRateLimited(key)
      publishError(key, error)
      if (!this.emit('error', error, key))
        this.#session.options.warn(`FreshRead: failed to reconcile ${key}: ${String(error)}`)
    }
    const durationMs = monotonicNow(this.#clock) - startedAt
    this.emit('finished', { key, durationMs, failures: this.#queue.failuresOf(key), error })
  }

  async #catchUp(signal: AbortSignal | undefined): Promise<void> {
    await abortable(EventWriter.of(this.#session).flush(), signal)
    try {
      await Promise.all(this.#triggers.sources().map((source) => source.waitForServer(signal)))
    } catch (error) {
      if (this.#isRunning()) throw error
    }
  }

  #notifyIfIdle(): void {
    if (this.#queue.isEmpty) for (const resolve of this.#idleWaiters.splice(0)) resolve()
  }

  #describe(): string {
    if (this.#state !== 'started') return 'call run() first'
    const [key] = this.pendingKeys()
    return key && this.#isRunning() ? `${key} is pending` : 'a source is behind the server'
  }
}

interface DiagnosticsChannels {
  channel(name: string): { publish(message: unknown): void }
}

/** For tools that cannot reach the controller, such as the mock server's `explore()`. Does nothing in a browser. */
function publishError(key: string, error: unknown): void {
  const diagnostics = nodeModule<DiagnosticsChannels>('node:diagnostics_channel')
  diagnostics?.channel('freshread:reconcile:error').publish({ key, error })
}

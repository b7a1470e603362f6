import { Controller, EventRecorder, KubeError, type ControllerSource, type KubeClient } from '@freshread/client'
import type { Clock } from '@freshread/core'
import { toError, yieldMacrotask } from '@freshread/core/apiserver'
import { messageWithStack } from '../../lib/error-stack.ts'
import { printLongWarning } from '../../lib/terminal.ts'
import type { ClusterOptions } from '../options.ts'
import { clientFactory } from './clients.ts'
import type { ClusterContext, Component } from './component.ts'
import type { Connection } from './connection.ts'
import { hasStatus } from './errors.ts'
import { SharedInformers } from './informers.ts'
import type { ApiObject } from './objects.ts'
import { API_VERSIONS } from './resources.ts'
import { scopedClock } from './scoped-clock.ts'
import { settle, type SettleOptions } from './settle.ts'

/**
 * A reconcile that fails with 404 or 409 is retried without backoff up to this many times. Such errors are routine, and
 * a backoff would stall the cluster under a fake clock.
 */
const IMMEDIATE_RETRIES = 5
const MAX_LISTED_KEYS = 3

/** Runs components that share informers. Call `add()` for each component, then `start()` once and `stop()` once. */
export class ComponentManager {
  readonly #options: ClusterOptions
  readonly #stopped = new AbortController()
  readonly #clock: Clock
  readonly #createClient: (userAgent: string) => KubeClient
  readonly #informers: SharedInformers
  /**
   * This recorder is used only to read `pending`, the number of Events that are not written yet. All of the components'
   * recorders share one client session, so that number covers them all.
   */
  readonly #events: EventRecorder
  readonly #controllers = new Map<Controller, string>()
  readonly #startTasks: (() => Promise<void>)[] = []
  readonly #bootstrapTasks: (() => Promise<void>)[] = []
  readonly #children: AbortController[] = []
  readonly #work = new Map<Promise<unknown>, string>()

  constructor(connection: Connection, options: ClusterOptions = {}) {
    this.#options = options
    this.#clock = scopedClock(connection.clock, this.#stopped.signal)
    this.#createClient = clientFactory(connection, this.#clock, this.#stopped.signal)
    // The informer of a resource without objects starts only when the first object is created. Pause controllers while
    // that informer syncs. Otherwise a pod created just after the first Secret, for example, might not find that
    // Secret. Limit the pause to one event loop turn, because the informer would never sync if the watch cache were
    // frozen.
    const onWake = (synced: Promise<void>): void => this.#pause(Promise.race([synced, yieldMacrotask()]))
    this.#informers = new SharedInformers(this.#createClient('shared-informers'), connection.progress, onWake)
    this.#events = new EventRecorder(this.#createClient('freshread'), { component: 'freshread' })
  }

  /** @param userAgent the component's User-Agent, which the API server records as the field manager of its writes */
  add<Handle>(userAgent: string, component: Component<Handle>): Handle {
    const client = this.#createClient(userAgent)
    return component({
      options: this.#options,
      clock: this.#clock,
      signal: this.#createSignal(),
      client,
      informers: this.#informers,
      api: ((resource, namespace = '') =>
        client.resource(API_VERSIONS[resource], resource, { namespace }) as unknown) as ClusterContext['api'],
      informer: ((resource) => this.#informers.builtIn(resource) as unknown) as ClusterContext['informer'],
      controller: (options) => this.#register(new Controller({ independentKeys: true, ...options })),
      recorder: (source) => new EventRecorder(client, source),
      track: (description, work) => this.#track(description, work),
      onStart: (task) => void this.#startTasks.push(task),
      onBootstrap: (task) => void this.#bootstrapTasks.push(task),
    })
  }

  start({ bootstrap = true }: { readonly bootstrap?: boolean } = {}): Promise<void> {
    const started = this.#start(bootstrap)
    this.#track(
      'starting',
      started.catch(() => {}),
    )
    return started
  }

  async #start(bootstrap: boolean): Promise<void> {
    if (bootstrap) for (const task of this.#bootstrapTasks) await task()
    await this.#informers.start()
    for (const task of this.#startTasks) await task()
    this.#stopped.signal.throwIfAborted()
    const waitForSource = async ({ resource }: ControllerSource): Promise<void> =>
      this.#informers.find(resource.apiVersion, resource.name)?.writesReflected()
    for (const [controller, name] of this.#controllers) {
      controller
        .run({ signal: this.#createSignal(), waitForSource })
        .catch((error: unknown) => this.#report(name, error))
    }
  }

  /** Describes the work that is in progress. Work that waits for a timer does not count. */
  busy(): string[] {
    const busy = [...new Set(this.#work.values())]
    if (this.#events.pending > 0) busy.push('recording Events')
    for (const [controller, name] of this.#controllers) {
      const keys = controller.pendingKeys()
      const more = keys.length > MAX_LISTED_KEYS ? ` and ${keys.length - MAX_LISTED_KEYS} more` : ''
      if (keys.length > 0) busy.push(`${name}: ${keys.slice(0, MAX_LISTED_KEYS).join(', ')}${more}`)
    }
    return busy
  }

  get hasFailingWatch(): boolean {
    return this.#informers.all().some(({ informer }) => informer.lastError)
  }

  settled(options: SettleOptions = {}): Promise<void> {
    return settle({ informers: this.#informers, signal: this.#stopped.signal, busy: () => this.busy() }, options)
  }

  /** Pauses all controllers until `work` has finished and the informers have stopped advancing. */
  pausedDuring<T>(work: () => Promise<T>): Promise<T> {
    const result = work()
    const pause = Promise.allSettled([result]).then(async () => {
      for (let position; position !== this.#informers.position(); await yieldMacrotask())
        position = this.#informers.position()
    })
    this.#pause(pause)
    this.#track('loading objects', pause)
    return result
  }

  stop(): void {
    this.#stopped.abort()
    for (const child of this.#children) child.abort(this.#stopped.signal.reason)
    this.#informers.stop()
  }

  #pause(until: Promise<void>): void {
    for (const controller of this.#controllers.keys()) controller.pauseUntil(until)
  }

  /**
   * Creates a signal that aborts when the cluster stops. Each caller gets its own signal, because Node warns if a
   * signal has more than ten listeners.
   */
  #createSignal(): AbortSignal {
    const child = new AbortController()
    this.#children.push(child)
    return child.signal
  }

  #register<T extends ApiObject>(controller: Controller<T>): Controller<T> {
    const { name } = controller.inspect()
    controller.on('finished', ({ key, error, failures }) => {
      if (!hasStatus(error, 404, 409) || failures > IMMEDIATE_RETRIES) return
      const retry = yieldMacrotask().then(() => controller.enqueue(key))
      this.#track(`${name}: ${key}`, retry)
    })
    controller.on('error', (error, key) => this.#report(`${name}: ${key}`, error))
    this.#controllers.set(controller, name)
    return controller
  }

  #track(description: string, work: Promise<unknown>): void {
    this.#work.set(work, description)
    void work.catch((error: unknown) => this.#report(description, error)).then(() => this.#work.delete(work))
  }

  /** Logs an unexpected error, which indicates a bug. API errors, such as an exceeded quota, are routine and not logged. */
  #report(description: string, error: unknown): void {
    if (this.#stopped.signal.aborted || error instanceof KubeError) return
    printLongWarning(`FreshRead cluster: ${description}: ${messageWithStack(toError(error))}`)
  }
}

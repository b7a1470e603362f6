import { Controller, FreshReadSession, KubeClient, KubeError } from '@freshread/client'
import type { Clock } from '@freshread/core'
import { toError, yieldMacrotask } from '@freshread/core/apiserver'
import type { ClusterOptions } from '../options.ts'
import type { ClusterContext, Component, ControllerSpec } from './component.ts'
import { hasStatus } from './errors.ts'
import { EventBroadcaster } from './event-recorder.ts'
import { SharedInformers } from './informers.ts'
import type { ApiObject } from './objects.ts'
import { API_VERSIONS } from './resources.ts'
import { scopedClock } from './scoped-clock.ts'

/** How components reach an API server, ours or a real one. */
export interface Connection {
  readonly baseURL: string
  readonly fetch: (url: string, init: RequestInit) => Promise<Response>
  readonly clock: Clock
}

/** A stale read is retried this often without a timer, which a fake clock would never fire. */
const IMMEDIATE_RETRIES = 5

/** Runs components over shared informers: `add()` them, `start()` once, `stop()` once. */
export class ComponentManager {
  readonly #connection: Connection
  readonly #options: ClusterOptions
  readonly #stopped = new AbortController()
  readonly #clock: Clock
  readonly #session: FreshReadSession
  readonly #informers: SharedInformers
  readonly #events: EventBroadcaster
  readonly #controllers = new Map<Pick<Controller, 'run' | 'pendingKeys'>, string>()
  readonly #startTasks: (() => Promise<void>)[] = []
  readonly #work = new Map<Promise<unknown>, string>()

  constructor(connection: Connection, options: ClusterOptions = {}) {
    this.#connection = connection
    this.#options = options
    this.#clock = scopedClock(connection.clock, this.#stopped.signal)
    // Components read from informers. They ask the server only when they need its current state.
    this.#session = new FreshReadSession({ clock: this.#clock, plainReads: 'keep', warn: () => {} })
    this.#informers = new SharedInformers(this.#createClient('shared-informers'))
    this.#events = new EventBroadcaster(this.#clock, (work) => this.#track('recording Events', work))
  }

  /** @param userAgent the field manager of the component's writes */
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
      controller: (spec) => this.#createController(spec),
      recorder: (source) => this.#events.recorder(client, source),
      track: (description, work) => this.#track(description, work),
      onStart: (task) => void this.#startTasks.push(task),
    })
  }

  async start(): Promise<void> {
    await this.#informers.start()
    for (const task of this.#startTasks) await task()
    for (const [controller, name] of this.#controllers) {
      controller.run({ signal: this.#createSignal() }).catch((error: unknown) => this.#report(name, error))
    }
  }

  /** Describes the work that is in progress. Work that waits for a timer does not count. */
  busy(): string[] {
    const busy = [...new Set(this.#work.values())]
    for (const [controller, name] of this.#controllers) {
      const keys = controller.pendingKeys()
      if (keys.length > 0) busy.push(`${name}: ${keys.slice(0, 3).join(', ')}`)
    }
    return busy
  }

  stop(): void {
    this.#stopped.abort()
    this.#informers.stop()
  }

  /** Separate signals, because Node warns about more than ten listeners on one. */
  #createSignal(): AbortSignal {
    return AbortSignal.any([this.#stopped.signal])
  }

  #createClient(userAgent: string): KubeClient {
    const { baseURL, fetch } = this.#connection
    return new KubeClient({
      baseURL,
      session: this.#session,
      headers: { 'user-agent': userAgent },
      fetch: (url, init) => {
        this.#stopped.signal.throwIfAborted()
        return fetch(url, init)
      },
    })
  }

  #createController<T extends ApiObject>({
    name,
    informer,
    reconcile,
    concurrency = 1,
  }: ControllerSpec<T>): Controller<T> {
    const controller: Controller<T> = new Controller({
      informer,
      concurrency,
      reconcile: async (key, { failures }) => {
        const [namespace, objectName = ''] = key.split('/')
        try {
          return await reconcile(informer.store.get(objectName, namespace), key)
        } catch (error) {
          if (hasStatus(error, 404, 409) && failures < IMMEDIATE_RETRIES) {
            this.#track(
              `${name}: ${key}`,
              yieldMacrotask().then(() => controller.enqueue(key)),
            )
          }
          throw error
        }
      },
    })
    controller.on('error', (error, key) => this.#report(`${name}: ${key}`, error))
    this.#controllers.set(controller, name)
    return controller
  }

  #track(description: string, work: Promise<unknown>): void {
    this.#work.set(work, description)
    void work.catch((error: unknown) => this.#report(description, error)).then(() => this.#work.delete(work))
  }

  /** API errors are routine, such as an exceeded quota. Anything else is a bug. */
  #report(description: string, error: unknown): void {
    if (this.#stopped.signal.aborted || error instanceof KubeError) return
    console.warn(`FreshRead cluster: ${description}: ${toError(error).stack}`)
  }
}

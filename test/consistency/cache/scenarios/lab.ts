import { FreshReadSession, KubeCache, KubeClient, type KubeObject, type ResourceClient } from '@freshread/client'
import { FakeClock } from '@freshread/core/testing'
import { type KubeServer, createKubeServer } from '@freshread/mock-server'
import { onTestFinished } from 'vitest'
import { BASE } from '../../sessions/network.ts'
import { type Fetch, Meter } from '../meter.ts'

export interface ConfigMap extends KubeObject {
  data?: Record<string, string>
}

/** A call that takes longer has hung. */
const LIMIT_MS = 700_000
/** How many event-loop turns a call gets before the fake clock starts to advance. */
const IDLE_STEPS = 20

/** A mock server on a fake clock, whose clients are metered. It closes everything when the test ends. */
export class Lab {
  readonly clock: FakeClock = new FakeClock()
  readonly server: KubeServer = createKubeServer({ clock: this.clock, journalLimit: 1 })
  readonly meter: Meter = new Meter(this.clock)
  readonly fetch: Fetch = (url, init) => this.server.fetch(new Request(url, init))
  readonly #stopped = new AbortController()
  readonly #caches: KubeCache[] = []

  constructor() {
    onTestFinished(async () => {
      this.#stopped.abort()
      for (const cache of this.#caches) await cache.close()
      await this.server.close()
    })
  }

  get signal(): AbortSignal {
    return this.#stopped.signal
  }

  session(token?: string): FreshReadSession {
    const session = new FreshReadSession({ clock: this.clock, random: () => 0.5, warn: () => {} })
    return token === undefined ? session : session.fromToken(token, { mayBeOutdated: true })
  }

  client(fetch: Fetch = this.fetch, session: FreshReadSession = this.session()): KubeClient {
    return new KubeClient({ baseURL: BASE, session, fetch: this.meter.wrap('client', fetch) })
  }

  /** Returns a new client for the ConfigMaps in `default`. */
  maps(fetch?: Fetch, session?: FreshReadSession): ResourceClient<ConfigMap> {
    return this.client(fetch, session).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  }

  cache(): KubeCache {
    const cache = new KubeCache()
    this.#caches.push(cache)
    return cache
  }

  /** Creates `map-0` and so on, through another client. */
  async createMaps(count: number): Promise<void> {
    const maps = this.maps()
    const create = (index: number): Promise<unknown> =>
      maps.create({ metadata: { name: `map-${index}`, labels: { id: String(index) } } })
    await this.finish(Promise.all(Array.from({ length: count }, (_, index) => create(index))))
  }

  /** Raises the storage's revision without an event for any ConfigMap. */
  async writeElsewhere(): Promise<void> {
    const secrets = this.client().resource('v1', 'secrets', { namespace: 'default' })
    await this.finish(secrets.create({ metadata: { generateName: 'other-' } }))
  }

  /** Steps the clock until a call has settled. */
  async finish<T>(call: Promise<T>): Promise<T> {
    let isSettled = false
    const settle = (): boolean => (isSettled = true)
    call.then(settle, settle)
    const start = this.clock.now()
    // oxlint-disable-next-line no-unmodified-loop-condition -- the call sets it
    for (let step = 0; !isSettled; step++) {
      const elapsed = this.clock.now() - start
      if (elapsed > LIMIT_MS) throw new Error(`The call did not finish within ${LIMIT_MS} ms`)
      await this.clock.step(step < IDLE_STEPS ? 0 : Math.ceil((elapsed + 1) / 100))
    }
    return call
  }

  /** The milliseconds that a call takes, and the GETs, lists and watches that are sent meanwhile. */
  async cost(call: () => Promise<unknown>): Promise<{ ms: number; requests: string[] }> {
    const start = this.clock.now()
    const requests = await this.meter.readsDuring(() => this.finish(call()))
    return { ms: this.clock.now() - start, requests: requests.map(({ text }) => text) }
  }
}

export function namesOf(objects: readonly KubeObject[]): (string | undefined)[] {
  return objects.map(({ metadata }) => metadata?.name)
}

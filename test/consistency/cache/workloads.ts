import {
  type Clock,
  Controller,
  FreshReadSession,
  KubeCache,
  KubeClient,
  KubeError,
  type KubeObject,
  type ResourceClient,
  freshReadToken,
} from '@freshread/client'
import { BASE } from '../sessions/network.ts'
import { type Cost, type Fetch, Meter, type MeteredRequest, costOf } from './meter.ts'

type ConfigMaps = ResourceClient<KubeObject & { data?: Record<string, string> }>

export interface WorkloadOptions {
  readonly clock: Clock
  readonly fetch: Fetch
  /** The namespace that the workload creates for its objects. */
  readonly namespace: string
  /** Multiplies the numbers of objects and calls. */
  readonly scale: number
  readonly isCached: boolean
}

export interface WorkloadCost {
  /** The read requests sent after the views had loaded, including the workload's own live lists. */
  readonly reads: readonly MeteredRequest[]
  readonly loading: Cost
  /** The bytes of the events that the watches delivered after loading. */
  readonly eventBytes: number
}

/** A common interface for reading from a cache view or directly from the server. */
interface Reader {
  get(name: string, session?: FreshReadSession): Promise<unknown>
  list(labelSelector?: string, session?: FreshReadSession): Promise<unknown>
  /** Calls `reconcile` once for each of the first `count` objects, from a controller if there is a view. */
  reconcile(count: number, concurrency: number, reconcile: (index: number) => Promise<unknown>): Promise<void>
}

const TEAMS = 200
const PAYLOAD = 'x'.repeat(1000)
const TOKEN_HEADER = 'freshread-token'

const nameOf = (index: number): string => `map-${index}`
const teamOf = (index: number): string => `team=${index % TEAMS}`

function objectOf(index: number): KubeObject & { data: Record<string, string> } {
  return {
    metadata: { name: nameOf(index), labels: { team: String(index % TEAMS), id: String(index) } },
    data: { PAYLOAD },
  }
}

async function inParallel(count: number, concurrency: number, run: (index: number) => Promise<unknown>): Promise<void> {
  let next = 0
  const work = async (): Promise<void> => {
    while (next < count) await run(next++)
  }
  await Promise.all(Array.from({ length: concurrency }, work))
}

/** The clients and caches of one run of a workload. */
class Service {
  readonly #options: WorkloadOptions
  readonly #meter: Meter
  readonly #caches = new Map<ConfigMaps, KubeCache>()

  constructor(options: WorkloadOptions) {
    this.#options = options
    this.#meter = new Meter(options.clock)
  }

  scaled(count: number): number {
    return Math.ceil(count * this.#options.scale)
  }

  session(): FreshReadSession {
    return new FreshReadSession({ clock: this.#options.clock })
  }

  client(session: FreshReadSession = this.session()): KubeClient {
    return new KubeClient({ baseURL: BASE, session, fetch: this.#meter.wrap('service', this.#options.fetch) })
  }

  maps(session?: FreshReadSession): ConfigMaps {
    return this.client(session).resource('v1', 'configmaps', { namespace: this.#options.namespace })
  }

  async createObjects(count: number): Promise<void> {
    const maps = this.maps()
    await this.client()
      .resource('v1', 'namespaces')
      .create({ metadata: { name: this.#options.namespace } })
    await inParallel(count, 10, (index) => maps.create(objectOf(index)))
    await this.writeElsewhere()
  }

  /** Writes a Secret, so that a list's version is newer than the last ConfigMap event, as it is in a real cluster. */
  async writeElsewhere(): Promise<void> {
    const secrets = this.client().resource('v1', 'secrets', { namespace: this.#options.namespace })
    await secrets.create({ metadata: { generateName: 'other-' } })
  }

  async reader(maps: ConfigMaps, selector = ''): Promise<Reader> {
    if (!this.#options.isCached) {
      return {
        get: (name) => maps.get(name),
        list: (labelSelector = selector) => maps.list({ labelSelector }).all(),
        reconcile: inParallel,
      }
    }
    const cache = this.#caches.get(maps) ?? new KubeCache()
    this.#caches.set(maps, cache)
    const view = cache.of(maps, { labelSelector: selector })
    await view.waitForSession()
    return {
      get: (name, session) => view.get(name, { session }),
      list: (labelSelector, session) => view.list({ labelSelector, session }),
      async reconcile(count, concurrency, reconcile) {
        const stopped = new AbortController()
        let remaining = count
        const controller = new Controller({
          for: view,
          concurrency,
          filter: ({ metadata }) => Number(metadata?.labels?.['id']) < count,
          async reconcile({ metadata }) {
            await reconcile(Number(metadata?.labels?.['id']))
            if (--remaining === 0) stopped.abort()
          },
        })
        await controller.run({ signal: stopped.signal })
      },
    }
  }

  /** Measures `work`, and closes the caches. */
  async measure(work: () => Promise<unknown>): Promise<WorkloadCost> {
    const earlier = this.#meter.requests.filter(({ kind }) => kind !== 'other')
    const loading = costOf(earlier)
    try {
      const reads = await this.#meter.readsDuring(work)
      return { reads, loading, eventBytes: costOf(earlier).bytes - loading.bytes }
    } finally {
      for (const cache of this.#caches.values()) await cache.close()
    }
  }
}

/**
 * Three replicas serve eight users, who carry tokens. Each write is followed by a `get` and a list of one team on the
 * other two replicas. Every tenth write deletes an object.
 */
export async function replicasWithTokens(options: WorkloadOptions): Promise<WorkloadCost> {
  const service = new Service(options)
  const objects = service.scaled(1100)
  await service.createObjects(objects)
  const readers: Reader[] = []
  for (let count = 0; count < 3; count++) readers.push(await service.reader(service.maps()))
  const withSession = freshReadToken({ session: () => service.session() })
  const tokens = Array.from({ length: 8 }, () => '')
  const serve = async (user: number, handle: (session: FreshReadSession) => Promise<unknown>): Promise<void> => {
    const request = new Request('http://service.test', { headers: { [TOKEN_HEADER]: tokens[user]! } })
    const { headers } = await withSession(request, (session) => handle(session).then(() => new Response()))
    tokens[user] = headers.get(TOKEN_HEADER) ?? tokens[user]!
  }
  return service.measure(async () => {
    for (let index = 0; index < service.scaled(392); index++) {
      const user = index % tokens.length
      await serve(user, (session) => {
        const maps = service.maps(session)
        return index % 10 === 9 ? maps.delete(nameOf(index)) : maps.patch(nameOf(index), { data: { changed: 'yes' } })
      })
      await serve(user, (session) => readers[(index + 1) % 3]!.get(nameOf(objects - 1 - index), session))
      await serve(user, (session) => readers[(index + 2) % 3]!.list(teamOf(index), session))
    }
  })
}

/**
 * One client has a view for each team. In each of 16 rounds, it moves one object out of its team and lists every view.
 */
export async function manyViews(options: WorkloadOptions): Promise<WorkloadCost> {
  const service = new Service(options)
  const teams = service.scaled(TEAMS)
  await service.createObjects(teams)
  const maps = service.maps()
  const readers: Reader[] = []
  for (let team = 0; team < teams; team++) {
    readers.push(await service.reader(maps, teamOf(team)))
    await service.writeElsewhere()
  }
  return service.measure(async () => {
    for (let turn = 0; turn < 16; turn++) {
      await maps.patch(nameOf(turn % teams), { metadata: { labels: { team: 'none' } } })
      await service.writeElsewhere()
      for (const reader of readers) await reader.list()
    }
  })
}

/**
 * A controller reconciles 50 of 5,000 objects. Each reconcile lists one object from the server, and then reads it
 * again.
 */
export async function liveLists(options: WorkloadOptions): Promise<WorkloadCost> {
  const service = new Service(options)
  await service.createObjects(service.scaled(5000))
  const maps = service.maps()
  const reader = await service.reader(maps)
  return service.measure(() =>
    reader.reconcile(service.scaled(50), 1, async (index) => {
      await service.writeElsewhere()
      await maps.list({ labelSelector: `id=${index}` }).all()
      await reader.list(`id=${index}`)
    }),
  )
}

/**
 * A controller reconciles 400 of 5,000 objects, 20 at a time. Each reconcile reads the object, then gets 409 on a
 * create.
 */
export async function conflicts(options: WorkloadOptions): Promise<WorkloadCost> {
  const service = new Service(options)
  await service.createObjects(Math.max(service.scaled(5000), 40))
  const maps = service.maps()
  const reader = await service.reader(maps)
  return service.measure(() =>
    reader.reconcile(Math.max(service.scaled(400), 40), 20, async (index) => {
      await reader.get(nameOf(index))
      await maps.create(objectOf(index)).catch((error: unknown) => {
        if (!(error instanceof KubeError && error.code === 409)) throw error
      })
    }),
  )
}

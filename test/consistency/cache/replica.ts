import {
  type CacheView,
  Controller,
  FreshReadSession,
  Informer,
  KubeCache,
  KubeClient,
  type ResourceClient,
  type TokenMiddleware,
  freshReadToken,
} from '@freshread/client'
import { BASE } from '../sessions/network.ts'
import { Caller, type Context, type Ticket, describeItems } from './caller.ts'
import type { Operation } from './journal.ts'
import type { Fetch, Meter } from './meter.ts'
import { type Subset, type Subject, describeSubset, keyOf, keysIn } from './objects.ts'
import { userSender } from './pins.ts'
import type { CacheScript } from './script.ts'

export interface ReplicaContext extends Context {
  readonly script: CacheScript
  readonly meter: Meter
  readonly fetch: Fetch
}

interface MeteredCache {
  readonly cache: KubeCache
  /** Only this cache sends through the client, so the meter can attribute its requests. */
  readonly resource: ResourceClient<Subject>
}

interface CheckedInformer {
  readonly informer: Informer<Subject>
  /** The writes that the last finished `waitForSession()` covered. Later events must not show an older state. */
  promised: readonly Operation[]
}

const TOKEN_HEADER = 'freshread-token'
/** The cache's `waitMs` with real servers. On a busy machine, even a healthy watch can exceed the default. */
const REAL_WAIT_MS = 10_000

/** One process of a service. It has a session, a cache, informers, and a session for each request that it serves. */
export class Replica {
  readonly name: string
  /** The sender name under which the meter records the informers' requests. The cache's requests use `name`. */
  readonly informersName: string
  readonly caller: Caller
  /** Every cache that the replica has started. Reads use the newest. */
  readonly #caches: MeteredCache[] = []
  readonly #context: ReplicaContext
  readonly #withSession: TokenMiddleware
  readonly #informers = new Map<Subset, CheckedInformer>()

  constructor(name: string, context: ReplicaContext) {
    this.name = name
    this.informersName = `informers of ${name}`
    this.#context = context
    const session = this.#newSession()
    this.caller = new Caller(name, name, this.#resource(session, 'application'), context)
    this.startCache()
    this.#withSession = freshReadToken({ session: () => this.#newSession() })
  }

  /** Starts a new cache. The previous cache stays open, so that its pending reads can finish. */
  startCache(): void {
    const { cluster, script } = this.#context
    const limit = cluster.hasFakeTime || script.profile === 'faults' ? {} : { waitMs: REAL_WAIT_MS }
    // A long script would unload a view before its final contents are checked.
    const isLong = script.hasCrowds || script.steadyLagMs !== undefined
    const cache = new KubeCache({ ...limit, ...(isLong && { idleMs: Infinity }) })
    this.#caches.push({ cache, resource: this.#resource(this.caller.session, this.name, this.#caches.length) })
  }

  async close(): Promise<void> {
    for (const { cache } of this.#caches) await cache.close()
  }

  view(subset: Subset): CacheView<Subject> {
    const { cache, resource } = this.#caches.at(-1)!
    return cache.of(resource.in(subset.namespace), { ...subset.options, ...subset.viewOptions })
  }

  /** The contents of each view and informer, by description. */
  stores(subsets: readonly Subset[]): [description: string, subset: Subset, items: readonly Subject[]][] {
    return subsets.flatMap((subset) => {
      const stores = {
        view: this.view(subset).getSnapshot().items ?? [],
        informer: this.#informers.get(subset)?.informer.store.list(),
      }
      return Object.entries(stores).flatMap(([kind, items]): [string, Subset, readonly Subject[]][] =>
        items ? [[`the ${kind} ${describeSubset(subset)} of ${this.name}`, subset, items]] : [],
      )
    })
  }

  /** Handles one request of a user behind the token middleware, and returns the user's next token. */
  async serve(user: string, ticket: Ticket, handle: (caller: Caller) => Promise<unknown>): Promise<Ticket> {
    const request = new Request('http://service.test', { headers: { [TOKEN_HEADER]: ticket.token } })
    let { known } = ticket
    const response = await this.#withSession(request, async (session) => {
      const name = ticket.forgery ? `forger (${ticket.forgery})` : user
      const caller = new Caller(name, this.name, this.#resource(session, userSender(user)), this.#context)
      caller.known = known
      caller.ticket = ticket
      await handle(caller)
      known = caller.known
      return new Response()
    })
    return { token: response.headers.get(TOKEN_HEADER) ?? ticket.token, known }
  }

  async startInformer(subset: Subset, signal: AbortSignal): Promise<void> {
    const resource = this.#resource(this.caller.session, this.informersName).in(subset.namespace)
    const checked: CheckedInformer = { informer: new Informer(resource, { ...subset.options, signal }), promised: [] }
    const onEvent = (object: Subject): void =>
      this.#recordStore(
        'event',
        subset,
        [object],
        checked.promised,
        keysIn(subset).filter((key) => key === keyOf(object.metadata)),
      )
    this.#informers.set(subset, checked)
    await checked.informer.on('add', onEvent).on('update', onEvent).start().whenSynced()
  }

  async waitForSession(subset: Subset): Promise<void> {
    const checked = this.#informers.get(subset)
    if (!checked) return
    const { written } = this.caller
    await checked.informer.waitForSession()
    if (written.length > checked.promised.length) checked.promised = written
    this.#recordStore('store after waitForSession()', subset, checked.informer.store.list(), written)
  }

  /**
   * Runs a controller that calls `write` in each reconcile. Each reconcile must see all writes that finished before the
   * previous reconcile ended.
   */
  runWritingController(subset: Subset, write: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const { informer } = this.#informers.get(subset)!
    let written: readonly Operation[] = []
    const reconcile = async (): Promise<void> => {
      this.#recordStore('store in a reconcile', subset, informer.store.list(), written)
      await write()
      written = this.caller.written
    }
    return new Controller({ for: informer, reconcile, reconcileMissing: reconcile }).run({ signal })
  }

  /** Runs a controller on a view, and records each reconcile in the journal. */
  runWatchingController(subset: Subset, signal: AbortSignal): Promise<void> {
    const { journal, cluster } = this.#context
    const record = async (key: string): Promise<void> => {
      journal.wakeUps.push({ key, revision: await cluster.currentRevision() })
    }
    return new Controller({
      for: this.view(subset),
      reconcile: ({ metadata }) => record(keyOf(metadata)),
      reconcileMissing: record,
    }).run({ signal })
  }

  #recordStore(
    what: string,
    subset: Subset,
    items: Subject[],
    known: readonly Operation[],
    keys = keysIn(subset),
  ): void {
    const { journal } = this.#context
    const call = journal.instant(
      this.name,
      `${this.name}: ${what} of informer ${describeSubset(subset)} → ${describeItems(items)}`,
    )
    journal.add({ kind: 'store', ...call, caller: this.name, subset, selection: subset, keys, items, known })
  }

  #newSession(): FreshReadSession {
    const { cluster, script } = this.#context
    return new FreshReadSession({
      clock: cluster.clock,
      maxObjects: script.maxObjects,
      ...script.options,
      random: () => 0.5,
      warn: () => {},
    })
  }

  #resource(session: FreshReadSession, sender: string, cacheIndex?: number): ResourceClient<Subject> {
    const { meter, fetch, script } = this.#context
    const kube = new KubeClient({
      baseURL: BASE,
      session,
      fetch: sender === 'application' ? fetch : meter.wrap(sender, fetch, cacheIndex),
    })
    return kube.resource<Subject>('v1', script.resource)
  }
}

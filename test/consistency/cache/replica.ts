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
import { Caller, type Context, describeItems } from './caller.ts'
import type { Operation } from './journal.ts'
import type { Fetch, Meter } from './meter.ts'
import { type Part, type Subject, describePart, keyOf, keysIn } from './objects.ts'
import { userSender } from './pins.ts'
import type { CacheScript, Forgery } from './script.ts'

/** A session token, and the calls that reads with this token must reflect. */
export interface Ticket {
  readonly token: string
  readonly known: readonly Operation[]
  readonly forgery?: Forgery
}

export interface ReplicaContext extends Context {
  readonly script: CacheScript
  readonly meter: Meter
  readonly fetch: Fetch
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
  readonly #caches: KubeCache[] = []
  readonly #context: ReplicaContext
  /** Only the cache sends through this client, so the meter can attribute its requests. */
  readonly #cached: ResourceClient<Subject>
  readonly #withSession: TokenMiddleware
  readonly #informers = new Map<Part, CheckedInformer>()

  constructor(name: string, context: ReplicaContext) {
    this.name = name
    this.informersName = `informers of ${name}`
    this.#context = context
    const session = this.#newSession()
    this.startCache()
    this.caller = new Caller(name, name, this.#resource(session, 'application'), context)
    this.#cached = this.#resource(session, name)
    this.#withSession = freshReadToken({ session: () => this.#newSession() })
  }

  /** Starts a new cache. The previous cache stays open, so that its pending reads can finish. */
  startCache(): void {
    const { cluster, script } = this.#context
    this.#caches.push(new KubeCache(cluster.hasFakeTime || script.profile === 'faults' ? {} : { waitMs: REAL_WAIT_MS }))
  }

  async close(): Promise<void> {
    for (const cache of this.#caches) await cache.close()
  }

  view(part: Part): CacheView<Subject> {
    return this.#caches.at(-1)!.of(this.#cached.in(part.namespace), { ...part.options, ...part.viewOptions })
  }

  /** The contents of each view and informer, by description. */
  stores(parts: readonly Part[]): [description: string, part: Part, items: readonly Subject[]][] {
    return parts.flatMap((part) => {
      const stores = {
        view: this.view(part).getSnapshot().items ?? [],
        informer: this.#informers.get(part)?.informer.store.list(),
      }
      return Object.entries(stores).flatMap(([kind, items]): [string, Part, readonly Subject[]][] =>
        items ? [[`the ${kind} ${describePart(part)} of ${this.name}`, part, items]] : [],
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

  async startInformer(part: Part, signal: AbortSignal): Promise<void> {
    const resource = this.#resource(this.caller.session, this.informersName).in(part.namespace)
    const checked: CheckedInformer = { informer: new Informer(resource, { ...part.options, signal }), promised: [] }
    const onEvent = (object: Subject): void =>
      this.#recordStore(
        'event',
        part,
        [object],
        checked.promised,
        keysIn(part).filter((key) => key === keyOf(object.metadata)),
      )
    this.#informers.set(part, checked)
    await checked.informer.on('add', onEvent).on('update', onEvent).start().whenSynced()
  }

  async waitForSession(part: Part): Promise<void> {
    const checked = this.#informers.get(part)
    if (!checked) return
    const { written } = this.caller
    await checked.informer.waitForSession()
    if (written.length > checked.promised.length) checked.promised = written
    this.#recordStore('store after waitForSession()', part, checked.informer.store.list(), written)
  }

  /**
   * Runs a controller that calls `write` in each reconcile. Each reconcile must see all writes that finished before the
   * previous reconcile ended.
   */
  runWritingController(part: Part, write: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const { informer } = this.#informers.get(part)!
    let written: readonly Operation[] = []
    const reconcile = async (): Promise<void> => {
      this.#recordStore('store in a reconcile', part, informer.store.list(), written)
      await write()
      written = this.caller.written
    }
    return new Controller({ informer, reconcile, independentKeys: false }).run({ signal })
  }

  /** Runs a controller on a view, and records each reconcile in the journal. */
  runWatchingController(part: Part, signal: AbortSignal): Promise<void> {
    const { journal, cluster } = this.#context
    const reconcile = async (key: string): Promise<void> => {
      journal.wakeUps.push({ key, revision: await cluster.currentRevision() })
    }
    return new Controller({ informer: this.view(part), reconcile }).run({ signal })
  }

  #recordStore(what: string, part: Part, items: Subject[], known: readonly Operation[], keys = keysIn(part)): void {
    const { journal } = this.#context
    const call = journal.instant(
      this.name,
      `${this.name}: ${what} of informer ${describePart(part)} → ${describeItems(items)}`,
    )
    journal.add({ kind: 'store', ...call, caller: this.name, part, selection: part, keys, items, known })
  }

  #newSession(): FreshReadSession {
    const { cluster, script } = this.#context
    return new FreshReadSession({
      clock: cluster.clock,
      maxObjects: script.maxObjects,
      random: () => 0.5,
      warn: () => {},
    })
  }

  #resource(session: FreshReadSession, sender: string): ResourceClient<Subject> {
    const { meter, fetch, script } = this.#context
    const kube = new KubeClient({
      baseURL: BASE,
      session,
      fetch: sender === 'application' ? fetch : meter.wrap(sender, fetch),
    })
    return kube.resource<Subject>('v1', script.resource)
  }
}

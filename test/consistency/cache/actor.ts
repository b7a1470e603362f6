import { Controller, FreshReadSession, Informer, KubeCache, type ResourceClient, isNotFound } from '@freshread/client'
import type { Story } from '../sessions/story.ts'
import { Bounds, type Model } from './model.ts'
import { EVERYTHING, type Part, type Subject, keyOf, keysIn } from './objects.ts'
import type { ReadStep, WriteStep } from './script.ts'
import { write } from './writes.ts'

/** Marks the lists that an actor sends itself. */
export const LIVE_LIST_LIMIT = 999

interface CheckedInformer {
  readonly informer: Informer<Subject>
  /** The bounds of every finished wait, which later events must not go below. */
  readonly promised: Bounds
}

/** An application with one session, whose every read is checked. */
export class Actor {
  readonly cache: KubeCache = new KubeCache()
  readonly #name: string
  readonly #resource: ResourceClient<Subject>
  readonly #model: Model
  readonly #story: Story
  /** Everything that the session has written or returned. */
  readonly #known = new Bounds()
  /** Its writes alone, which is what `waitForSession()` covers. */
  readonly #written = new Bounds()
  readonly #informers = new Map<Part, CheckedInformer>()

  constructor(name: string, resource: ResourceClient<Subject>, model: Model, story: Story) {
    this.#name = name
    this.#resource = resource
    this.#model = model
    this.#story = story
  }

  get #session(): FreshReadSession {
    return this.#resource.client.session
  }

  async startInformer(part: Part, signal: AbortSignal): Promise<void> {
    const informer = new Informer(this.#resource.in(part.namespace), { ...part.options, signal })
    const promised = new Bounds()
    const check = (object: Subject): void => {
      this.#story.counts.events++
      const description = `${this.#name}: event after a wait`
      this.#model.check({ description, part, keys: [keyOf(object.metadata)], items: [object] }, promised)
    }
    this.#informers.set(part, { informer, promised })
    await informer.on('add', check).on('update', check).start().whenSynced()
  }

  async startView(part: Part): Promise<void> {
    await this.cache.of(this.#resource.in(part.namespace), part.options).list()
  }

  /** Each reconcile takes one of `writes`, and must see the writes that preceded the end of the one before. */
  runController(part: Part, writes: WriteStep[], signal: AbortSignal): Promise<void> {
    const { informer } = this.#informers.get(part)!
    let bounds = new Bounds()
    const reconcile = async (): Promise<void> => {
      const description = `${this.#name}: reconcile`
      this.#model.check({ description, part, keys: keysIn(part), items: informer.store.list() }, bounds)
      const step = writes.pop()
      if (step) await this.write(step)
      bounds = new Bounds(this.#written)
    }
    return new Controller({ informer, reconcile, independentKeys: false }).run({ signal })
  }

  importToken(other: Actor): void {
    this.#session.fromToken(other.#session.toToken())
    this.#known.merge(other.#known)
    this.#written.merge(other.#written)
  }

  async write(step: WriteStep): Promise<void> {
    const { outcome, bounds, wasRefused } = await write(this.#resource, step, this.#model)
    this.#story.counts.writes++
    this.#story.tell(`${this.#name}: ${step.how} ${keyOf(step.target)} (selected: ${step.selected}) → ${outcome}`)
    this.#known.merge(bounds)
    if (!wasRefused) this.#written.merge(bounds)
  }

  async read(step: ReadStep, part: Part, other: Actor): Promise<void> {
    const description = `${this.#name}: ${step.do} of line ${this.#story.lines.length}`
    if (step.do === 'wait for session') return this.#waitForSession(description, part)
    const target = { ...step.target, namespace: part.namespace || step.target.namespace }
    const keys = step.do.endsWith('get') ? [keyOf(target)] : keysIn(part)
    const bounds = new Bounds(this.#known)
    const isLive = step.do.startsWith('live')
    const items = await (isLive
      ? this.#readLive({ ...step, target }, part)
      : this.#readCached({ ...step, target }, part, other))
    const shown = this.#model.check(
      { description, part: step.do === 'live get' ? EVERYTHING : part, keys, items },
      bounds,
    )
    if (isLive || step.through !== 'token') this.#known.merge(shown)
  }

  async #waitForSession(description: string, part: Part): Promise<void> {
    const checked = this.#informers.get(part)
    if (!checked) return
    const bounds = new Bounds(this.#written)
    await checked.informer.waitForSession()
    checked.promised.merge(bounds)
    this.#model.check({ description, part, keys: keysIn(part), items: checked.informer.store.list() }, bounds)
  }

  async #readLive({ do: verb, target }: ReadStep, part: Part): Promise<Subject[]> {
    const resourceVersion = '0'
    if (verb === 'live list') {
      const options = { ...part.options, limit: LIVE_LIST_LIMIT }
      return (await this.#resource.in(part.namespace).list(options).all()).items
    }
    try {
      return [await this.#resource.in(target.namespace).get(target.name, { resourceVersion })]
    } catch (error) {
      if (isNotFound(error)) return []
      throw error
    }
  }

  async #readCached({ do: verb, target, through }: ReadStep, part: Part, other: Actor): Promise<Subject[]> {
    const owner = through === 'own cache' ? this : other
    const view = owner.cache.of(owner.#resource.in(part.namespace), part.options)
    const { clock } = this.#session.options
    const session =
      through === 'token' ? new FreshReadSession({ clock }).fromToken(this.#session.toToken()) : this.#session
    if (verb === 'cached list') return view.list({ session })
    const object = await view.get(target.name, { namespace: target.namespace, session })
    return object ? [object] : []
  }
}

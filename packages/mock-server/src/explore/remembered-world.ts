import type { Fate, Scene } from '../control/fault-points.ts'
import type { KubeServer } from '../server/kube-server.ts'
import type { KubeRequest, KubeResponse } from '../apiserver/endpoints/wire/message.ts'
import { RequestNotes } from './request-notes.ts'
import { Trail } from './trail.ts'
import type { VirtualTime } from './virtual-time.ts'
import type { Asked, World } from './world.ts'

/** A state that the cluster was in, and what came of what was done to it there. */
interface Place {
  /** Stands for all that was written. */
  readonly written: number
  readonly revision: number
  readonly frozen: boolean
  readonly behind: boolean
  readonly openWatches: number
  readonly state: string
  readonly next: Map<string | number, Step>
}

interface Step {
  readonly place: Place
  readonly result: unknown
}

/** What leaves something behind though nothing is written. */
const lasting: ReadonlySet<string> = new Set(['restart', 'part'])

/** Bytes of answers that are remembered. */
const maxBytes = 64 * 2 ** 20

/**
 * The cluster as a run meets it. Most runs begin as others did: what was asked or done before in the same state is
 * answered from memory, and the servers are only brought there when something is new. From where time passes or a watch
 * is open, all is done for real.
 */
export class RememberedWorld implements Scene {
  readonly notes: RequestNotes = new RequestNotes()
  /** As checks see it. */
  readonly #shown: KubeServer
  readonly #world: World
  readonly #time: VirtualTime
  /** Where every run begins. */
  #root: Place | undefined
  /** Where this run is; `undefined` from where on all is done for real. */
  #place: Place | undefined
  /** What has still to be done to the servers to bring them there. */
  #owed: (() => Promise<unknown>)[] = []
  readonly #places = new Map<number, Place>()
  readonly #fates = new Map<string, Fate>()
  #isWorn = false
  #bytes = 0
  /** Whether the code, or a check, uses more of the server than can be remembered. */
  #isUsed: boolean
  #isPeered = false
  #isMissed = false

  constructor(world: World, time: VirtualTime) {
    this.#world = world
    this.#time = time
    this.#isUsed = time.isOutside || world.isCold
    const dump: KubeServer['dump'] = (resource) => this.#dump(resource)
    this.#shown = new Proxy(world.kube, {
      get: (kube, name: keyof KubeServer) => {
        if (name === 'dump') return dump
        if (this.#owed.length > 0) this.#isMissed = true
        this.#isPeered = true
        return kube[name]
      },
    })
  }

  /** The server itself, where the run is only after {@link happen}. */
  get kube(): KubeServer {
    return this.#world.kube
  }

  /** The same, for code that uses more of it than its answers. */
  use(): KubeServer {
    this.#isUsed = true
    return this.#world.kube
  }

  /** Takes everything back for the next run. */
  async begin(withReplica: boolean): Promise<void> {
    this.#isWorn ||= this.#time.fired
    this.#time.rewind()
    if (this.#world.noteCaches()) {
      // Where caches begin with their first request, it is another one.
      this.#places.clear()
      this.#root = undefined
    }
    const rewind = async (): Promise<void> => {
      const isWorn = this.#isWorn
      this.#isWorn = false
      await this.#really(0, () => this.#world.rewind(withReplica, isWorn))
    }
    this.#owed = [rewind]
    this.#place = this.#root
    if (this.#place === undefined || this.#isUsed) await this.catchUp()
    this.#place = this.#isUsed ? undefined : (this.#root ??= this.#look(0))
  }

  /** Brings the servers to where the run is. */
  async catchUp(): Promise<void> {
    for (let act = this.#owed.shift(); act !== undefined; act = this.#owed.shift()) await act()
  }

  /** Remembers nothing more of this run: what comes depends on more than what was done. */
  async leave(): Promise<void> {
    await this.catchUp()
    this.#place = undefined
  }

  /**
   * Has something happen to the cluster.
   *
   * @param isSeen whether it does more than that, and so cannot be left out
   */
  async happen(name: string, act: () => unknown, isSeen = false): Promise<void> {
    // Cold caches run on timers, so their responses cannot be replayed from memory.
    if (name === 'cold') await this.leave()
    const place = this.#place
    if (place === undefined) return void (await this.#time.until(Promise.resolve(act())))
    const known = place.next.get(name)
    const really = (): Promise<unknown> => this.#really(place.revision, act)
    let next = known?.place
    if (next === undefined || isSeen) {
      await this.catchUp()
      const done = await really()
      const isSame = this.#world.revision === place.revision && !lasting.has(name.split(' ')[0]!)
      next ??= this.#remember(place, name, this.#look(isSame ? place.written : writtenBy(place, name, done)))
    } else this.#owed.push(really)
    // Nothing is remembered that took time.
    this.#place = this.#time.elapsed > 0 ? undefined : next
  }

  /** What becomes of a request that something happens to. */
  decide(name: string, decide: () => Fate): Fate {
    const key = `${name} ${this.revision}`
    const known = this.#fates.get(key)
    if (known !== undefined) return known
    const takeBack = this.#time.lend(this.revision)
    const fate = decide()
    takeBack()
    if ('answer' in fate) this.#fates.set(key, fate)
    return fate
  }

  /** Has a request answered. */
  async ask(request: KubeRequest, by: 'server' | 'replica'): Promise<Asked> {
    const place = this.#place
    if (place === undefined) return this.#world.ask(request, by)
    const { method, path, query, headers, body } = request
    const asking = `${by} ${method} ${path}?${query} ${JSON.stringify(headers)}`
    const name = new Trail().add(asking).add(body ?? '').value
    const known = place.next.get(name)
    if (known !== undefined) {
      if (known.place !== place) {
        // Whoever asked may be dead by then.
        const again = { ...request, signal: new AbortController().signal }
        this.#owed.push(() => this.#really(place.revision, () => this.#world.ask(again, by).coming))
        this.#place = known.place
      }
      return known.result as Asked
    }
    await this.catchUp()
    let response: KubeResponse | undefined
    const takeBack = this.#time.lend(place.revision)
    const asked = this.#world.ask(request, by)
    void asked.coming.then((answer) => (response = answer))
    await this.#time.settle(() => response !== undefined)
    takeBack()
    if (response === undefined || (response.body !== undefined && 'start' in response.body)) {
      this.#place = undefined
      return asked
    }
    await this.#time.rest()
    const written = this.#world.revision === place.revision ? place.written : writtenBy(place, name, response)
    this.#place = this.#remember(place, name, this.#look(written), asked, response.body?.length)
    return asked
  }

  /** Lets a check look at the cluster; throws what it throws. */
  async show(check: (kube: KubeServer) => unknown): Promise<void> {
    for (;;) {
      if (this.#isPeered) await this.catchUp()
      this.#isMissed = false
      try {
        await this.#time.until(Promise.resolve(check(this.#shown)))
        if (!this.#isMissed) return
      } catch (error) {
        if (!this.#isMissed) throw error
      }
    }
  }

  async #dump(resource?: string): ReturnType<KubeServer['dump']> {
    const place = this.#place
    const name = `dump ${resource}`
    const known = place?.next.get(name)
    if (known !== undefined) return known.result as ReturnType<KubeServer['dump']>
    await this.catchUp()
    const takeBack = this.#time.lend(0)
    const dumped = await this.#world.kube.dump(resource).finally(takeBack)
    if (place !== undefined) this.#remember(place, name, place, dumped)
    return dumped
  }

  /** Does something to the servers, with random numbers that are the same every time. */
  async #really(seed: number, act: () => unknown): Promise<unknown> {
    const takeBack = this.#time.lend(seed)
    try {
      const done = await this.#time.until(Promise.resolve(act()))
      // Until the caches have heard of it.
      await this.#time.rest()
      return done
    } finally {
      takeBack()
    }
  }

  #remember(from: Place, name: string | number, place: Place, result?: unknown, bytes = 0): Place {
    this.#bytes += bytes
    if (this.#bytes < maxBytes) from.next.set(name, { place, result })
    return place
  }

  /** Where the servers are: where others have been, if nobody could tell the two apart. */
  #look(written: number): Place {
    const { revision, frozen, behind, openWatches } = this.#world
    const state = this.#world.state()
    const key = new Trail().count(written, revision, Number(behind)).add(state).value
    let place = this.#places.get(key)
    if (place === undefined) {
      place = { written, revision, frozen, behind, openWatches, state, next: new Map() }
      this.#places.set(key, place)
    }
    return place
  }

  get #seen(): Omit<Place, 'written' | 'next' | 'state'> {
    return this.#place ?? this.#world
  }

  /** Stands for all that was written in this run; `undefined` where nobody kept account. */
  get written(): number | undefined {
    return this.#place?.written
  }

  get revision(): number {
    return this.#seen.revision
  }

  get frozen(): boolean {
    return this.#seen.frozen
  }

  get behind(): boolean {
    return this.#seen.behind
  }

  get openWatches(): number {
    return this.#seen.openWatches
  }

  get resources(): readonly string[] {
    return this.#world.resources
  }

  /** What of the cluster, beside its objects, decides how it answers. */
  state(): string {
    return this.#place?.state ?? this.#world.state()
  }

  freeze(resource?: string): void {
    this.#world.freeze(resource)
  }

  thaw(): void {
    this.#world.thaw()
  }

  restart(): Promise<void> {
    return this.#world.restart()
  }

  makeCold(): void {
    this.#world.makeCold()
  }

  endWatches(): void {
    this.#world.endWatches()
  }

  handle(request: KubeRequest): Promise<KubeResponse> {
    return this.#world.handle(request)
  }

  refuse(request: KubeRequest, error: Error): KubeResponse {
    return this.#world.refuse(request, error)
  }

  /** From here on the replica hears of nothing. */
  part(): void {
    this.#world.part()
  }
}

/** Stands for what was written before, and by something that ended with this: a new object, for example. */
function writtenBy({ written }: Place, name: string | number, done: unknown): number {
  const body = typeof done === 'object' && done !== null && 'body' in done ? done.body : undefined
  const trail = new Trail().count(written)
  return (ArrayBuffer.isView(body) ? trail.add(body as Uint8Array) : trail.add(String(name))).value
}

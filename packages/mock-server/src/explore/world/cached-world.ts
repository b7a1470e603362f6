import type { Outcome, ObservableStage } from '../../control/faults/fault-points.ts'
import type { KubeServer } from '../../server/kube-server.ts'
import type { KubeRequest, KubeResponse } from '../../apiserver/wire/message.ts'
import { RequestLabels } from '../report/request-labels.ts'
import { Hash } from '../hash.ts'
import type { VirtualTime } from './virtual-time.ts'
import type { PendingResponse, World } from './world.ts'

/**
 * A cached summary of the mock cluster's state. `next` holds the result of each request or fault already tried in this
 * state.
 */
interface ClusterState {
  /** A hash of the writes that led to this state. */
  readonly written: number
  readonly revision: number
  readonly frozen: boolean
  readonly behind: boolean
  readonly isAnyFrozen: boolean
  readonly openWatches: number
  readonly state: string
  readonly next: Map<string | number, Step>
}

interface Step {
  readonly current: ClusterState
  readonly result: unknown
}

/**
 * Injected changes that alter the mock servers' state without writing to storage. `restart` restarts the API server.
 * `part` freezes the watch caches of the replica, which is a second API server.
 */
const STATEFUL_EVENTS: ReadonlySet<string> = new Set(['restart', 'part'])

/** The maximum total size of cached response bodies. Once it is reached, no more results are cached. */
const maxBytes = 64 * 2 ** 20

/**
 * Caches (memoizes) the mock cluster's responses. `explore` runs the program under test many times, and most runs start
 * with the same requests.
 *
 * A transition is a request, an injected fault or another client's action. If an earlier run made the same transition
 * from the same cluster state, this class returns the cached result and defers the transition. The mock servers receive
 * the deferred transitions only when an uncached one follows.
 *
 * Caching stops for the rest of a run once virtual time passes or a watch opens.
 */
export class CachedWorld implements ObservableStage {
  readonly labels: RequestLabels = new RequestLabels()
  /**
   * The mock server that is passed to the user's `always` and `eventually` checks. This Proxy detects when a check
   * accesses the server.
   */
  readonly #serverForChecks: KubeServer
  readonly #world: World
  readonly #time: VirtualTime
  /** The cluster state in which every run starts. */
  #root: ClusterState | undefined
  /**
   * The cached cluster state that the current run has reached. Undefined once this run has stopped using cached
   * responses.
   */
  #current: ClusterState | undefined
  /** Requests and faults whose results came from the cache. They have not been applied to the mock servers yet. */
  #deferred: (() => Promise<unknown>)[] = []
  readonly #states = new Map<number, ClusterState>()
  readonly #outcomes = new Map<string, Outcome>()
  #needsRestart = false
  #bytes = 0
  /**
   * If true, responses are never cached. This is set if the program under test does real I/O or calls the mock server
   * directly. The option `coldCaches` also sets it.
   */
  #isUncacheable: boolean
  #checksUseServer = false
  #checkSawOldState = false

  constructor(world: World, time: VirtualTime) {
    this.#world = world
    this.#time = time
    this.#isUncacheable = time.isOutside || world.isCold
    const dump: KubeServer['dump'] = (resource) => this.#dump(resource)
    this.#serverForChecks = new Proxy(world.kube, {
      get: (kube, name: keyof KubeServer) => {
        if (name === 'dump') return dump
        if (this.#deferred.length > 0) this.#checkSawOldState = true
        this.#checksUseServer = true
        return kube[name]
      },
    })
  }

  /**
   * The underlying mock server. It has not seen the requests that were served from the cache until {@link catchUp} is
   * called.
   */
  get kube(): KubeServer {
    return this.#world.kube
  }

  /**
   * Returns the underlying mock server, bypassing memoization. Direct calls to it cannot be replayed, so this disables
   * memoization for all later runs.
   */
  use(): KubeServer {
    this.#isUncacheable = true
    return this.#world.kube
  }

  /**
   * Resets the virtual clock and the mock cluster for the next run. If responses are cached, the cluster's reset is
   * deferred until the run needs the mock server.
   */
  async begin(withReplica: boolean): Promise<void> {
    this.#needsRestart ||= this.#time.fired
    this.#time.rewind()
    if (this.#world.noteCaches()) {
      // The program under test has started using one more of the server's watch caches. Discard the cached responses,
      // because they were recorded without that watch cache.
      this.#states.clear()
      this.#root = undefined
    }
    const rewind = async (): Promise<void> => {
      const needsRestart = this.#needsRestart
      this.#needsRestart = false
      // Unfreeze the watch caches first. That can make the server's controllers write, and those writes must finish
      // before storage is rolled back.
      if (this.#world.isAnyFrozen) await this.#execute(0, () => this.#world.thawAll())
      await this.#execute(0, () => this.#world.rewind(withReplica, needsRestart))
    }
    this.#deferred = [rewind]
    this.#current = this.#root
    if (this.#current === undefined || this.#isUncacheable) await this.catchUp()
    this.#current = this.#isUncacheable ? undefined : (this.#root ??= this.#currentState(0))
  }

  /** Brings the mock servers up to date. Applies the requests and faults whose results came from the cache. */
  async catchUp(): Promise<void> {
    for (let act = this.#deferred.shift(); act !== undefined; act = this.#deferred.shift()) await act()
  }

  /** Brings the mock servers up to date, and stops using cached responses for the rest of this run. */
  async leave(): Promise<void> {
    await this.catchUp()
    this.#current = undefined
  }

  /**
   * Calls `act` to change the cluster, for example to inject a fault or to run another client's action. The call is
   * deferred if an earlier run made the same change from the same cluster state.
   *
   * @param name identifies the change in the cache
   * @param hasSideEffects whether `act` has effects outside the cluster, and so cannot be deferred
   */
  async apply(name: string, act: () => unknown, hasSideEffects = false): Promise<void> {
    // A `cold` fault uses timers to delay the watch caches. A cached response cannot reproduce that delay, so stop
    // using cached responses.
    if (name === 'cold') await this.leave()
    const current = this.#current
    if (current === undefined) return void (await this.#time.until(Promise.resolve(act())))
    const known = current.next.get(name)
    const execute = (): Promise<unknown> => this.#execute(current.revision, act)
    let next = known?.current
    if (next === undefined || hasSideEffects) {
      await this.catchUp()
      const done = await execute()
      const isSame = this.#world.revision === current.revision && !STATEFUL_EVENTS.has(name.split(' ')[0]!)
      next ??= this.#remember(
        current,
        name,
        this.#currentState(isSame ? current.written : writtenBy(current, name, done)),
      )
    } else this.#deferred.push(execute)
    // If `act` advanced virtual time, stop using cached responses for the rest of this run.
    this.#current = this.#time.elapsed > 0 ? undefined : next
  }

  /**
   * Calls `decide` to find out how a fault affects a request. If the fault replaces the server's response, the result
   * is cached by `name` and storage revision. `name` identifies both the fault and the request.
   */
  decide(name: string, decide: () => Outcome): Outcome {
    const key = `${name} ${this.revision}`
    const known = this.#outcomes.get(key)
    if (known !== undefined) return known
    const restoreRandom = this.#time.useSeed(this.revision)
    const outcome = decide()
    restoreRandom()
    if (typeof outcome.reply === 'object') this.#outcomes.set(key, outcome)
    return outcome
  }

  async send(request: KubeRequest, by: 'server' | 'replica'): Promise<PendingResponse> {
    const current = this.#current
    if (current === undefined) return this.#world.send(request, by)
    const { method, path, query, headers, body } = request
    const requestKey = `${by} ${method} ${path}?${query} ${JSON.stringify(headers)}`
    const name = new Hash().add(requestKey).add(body ?? '').value
    const known = current.next.get(name)
    if (known !== undefined) {
      if (known.current !== current) {
        // This request is sent to the mock server later. Give it a new signal, because a simulated crash may abort the
        // original signal before then.
        const again = { ...request, signal: new AbortController().signal }
        this.#deferred.push(() => this.#execute(current.revision, () => this.#world.send(again, by).result))
        this.#current = known.current
      }
      return known.result as PendingResponse
    }
    await this.catchUp()
    let response: KubeResponse | undefined
    const restoreRandom = this.#time.useSeed(current.revision)
    const pending = this.#world.send(request, by)
    void pending.result.then((received) => (response = received))
    await this.#time.settle(() => response !== undefined)
    restoreRandom()
    if (response === undefined || (response.body !== undefined && 'start' in response.body)) {
      this.#current = undefined
      return pending
    }
    await this.#finishTransition()
    const written = this.#world.revision === current.revision ? current.written : writtenBy(current, name, response)
    this.#current = this.#remember(current, name, this.#currentState(written), pending, response.body?.length)
    return pending
  }

  /**
   * Runs the user's `always` or `eventually` check. The mock server may be out of date, because cached requests have
   * not been applied to it. If the check accessed an outdated server, this updates the server and repeats the check.
   */
  async show(check: (kube: KubeServer) => unknown): Promise<void> {
    for (;;) {
      if (this.#checksUseServer) await this.catchUp()
      this.#checkSawOldState = false
      try {
        await this.#time.until(Promise.resolve(check(this.#serverForChecks)))
        if (!this.#checkSawOldState) return
      } catch (error) {
        if (!this.#checkSawOldState) throw error
      }
    }
  }

  async #dump(resource?: string): ReturnType<KubeServer['dump']> {
    const current = this.#current
    const name = `dump ${resource}`
    const known = current?.next.get(name)
    if (known !== undefined) return known.result as ReturnType<KubeServer['dump']>
    await this.catchUp()
    const restoreRandom = this.#time.useSeed(0)
    const dumped = await this.#world.kube.dump(resource).finally(restoreRandom)
    if (current !== undefined) this.#remember(current, name, current, dumped)
    return dumped
  }

  /** Runs `act` on the underlying mock servers. Random numbers are seeded with `seed`, so the result is repeatable. */
  async #execute(seed: number, act: () => unknown): Promise<unknown> {
    const restoreRandom = this.#time.useSeed(seed)
    try {
      const done = await this.#time.until(Promise.resolve(act()))
      await this.#finishTransition()
      return done
    } finally {
      restoreRandom()
    }
  }

  /**
   * Waits for the watch caches to update, and starts the watch caches of custom resources.
   *
   * Those watch caches normally start on their first read. However, a read with a cached response never reaches the
   * server. The watch cache could then start after a later write. It would reject a watch from the cached response's
   * resourceVersion.
   */
  async #finishTransition(): Promise<void> {
    await this.#time.rest()
    await this.#world.startCustomCaches()
  }

  #remember(
    from: ClusterState,
    name: string | number,
    current: ClusterState,
    result?: unknown,
    bytes = 0,
  ): ClusterState {
    this.#bytes += bytes
    if (this.#bytes < maxBytes) from.next.set(name, { current, result })
    return current
  }

  /** Returns the servers' current state. States are interned, so equal states are the same object. */
  #currentState(written: number): ClusterState {
    const { revision, frozen, behind, isAnyFrozen, openWatches } = this.#world
    const state = this.#world.state()
    const key = new Hash().count(written, revision, Number(behind)).add(state).value
    return this.#states.getOrInsertComputed(key, () => ({
      written,
      revision,
      frozen,
      behind,
      isAnyFrozen,
      openWatches,
      state,
      next: new Map(),
    }))
  }

  get #seen(): Omit<ClusterState, 'written' | 'next' | 'state'> {
    return this.#current ?? this.#world
  }

  /** A hash of this run's writes to storage. Undefined once this run has stopped using cached responses. */
  get written(): number | undefined {
    return this.#current?.written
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

  get isAnyFrozen(): boolean {
    return this.#seen.isAnyFrozen
  }

  get openWatches(): number {
    return this.#seen.openWatches
  }

  get resources(): readonly string[] {
    return this.#world.resources
  }

  /**
   * Returns a string that identifies the server's in-memory state, such as frozen watch caches and open watches. This
   * state affects responses, but is not in storage.
   */
  state(): string {
    return this.#current?.state ?? this.#world.state()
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

  thawAll(): void {
    this.#world.thawAll()
  }

  async warmUp(): Promise<void> {
    // Only a `cold` fault delays the watch caches, and that fault also clears `#current`. So if `#current` is set,
    // there is nothing to wait for.
    if (this.#current === undefined) await this.#time.until(this.#world.warmUp())
  }

  freezeReplica(): Promise<void> {
    return this.#world.freezeReplica()
  }
}

/**
 * Returns the hash of the earlier writes, extended by one change to the cluster. The change is a request, an injected
 * fault or another client's action.
 *
 * @param name the change's cache key: a hash of the request, or the name of the fault or action
 * @param done the change's result. If it has a response body, that body is hashed instead of `name`.
 */
function writtenBy({ written }: ClusterState, name: string | number, done: unknown): number {
  const body = typeof done === 'object' && done !== null && 'body' in done ? done.body : undefined
  const hash = new Hash().count(written)
  return (ArrayBuffer.isView(body) ? hash.add(body as Uint8Array) : hash.add(String(name))).value
}

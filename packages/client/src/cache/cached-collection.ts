import { Discovery } from '../api/discovery.ts'
import type { ResourceClient } from '../api/resource-client.ts'
import { type Clock, startTimer } from '../lib/clock.ts'
import { onAbort } from '../lib/signal.ts'
import type { KubeObject } from '../protocol/kube-types.ts'
import { isComparable } from '../protocol/resource-version.ts'
import { stateAtVersion } from '../session/observed-state.ts'
import type { VersionTracker } from '../session/version-tracker.ts'
import { isPermanent } from './connection.ts'
import type { Goal } from './freshness.ts'
import { Informer, type InformerInternals, type InformerOptions, internalsOf } from './informer.ts'
import { type Narrowing, keepingLabels } from './list-watch.ts'
import { RewindError } from './reflector.ts'
import type { ObjectRef, Store } from './store.ts'

export interface ReadPolicy {
  readonly waitMs: number
  readonly maxDisconnectedMs: number
}

export interface ReadContext {
  readonly tracker: VersionTracker | undefined
  readonly signal: AbortSignal | undefined
}

/** Discovery only explains a mistake, so a read does not wait long for it. */
const DISCOVERY_LIMITS = { maxWaitMs: 0, timeoutMs: 1000 }

/** Serves each read of one informer's collection from memory if that is fresh enough, and from the server otherwise. */
export class CachedCollection<T extends KubeObject> {
  readonly informer: Informer<T>
  /** Whether it has served a read, besides subscribers. */
  hasBeenRead = false
  readonly #internals: InformerInternals<T>
  readonly #policy: ReadPolicy
  readonly #clock: Clock
  /** Aborting one sends a waiting read to the server. */
  readonly #waits = new Set<AbortController>()
  /** The store's version when a read last timed out waiting for an event. */
  #stalledAt: string | undefined
  #isNamespaced: boolean | undefined

  /** @param onChange called after each batch of events, error and change of the connection state */
  constructor(resource: ResourceClient<T>, options: InformerOptions<T>, policy: ReadPolicy, onChange: () => void) {
    const { transform } = options
    this.informer = new Informer(resource, { ...options, ...(transform && { transform: keepingLabels(transform) }) })
    this.#internals = internalsOf(this.informer)
    this.#policy = policy
    this.#clock = resource.client.session.options.clock
    this.#internals.observers.add(() => {
      if (!this.#isUsable()) this.#endWaits()
      onChange()
    })
  }

  get store(): Store<T> {
    return this.#internals.store
  }

  /** Whether the resource has namespaces. Uses discovery if no object or request has shown it, and is false if that fails. */
  async isNamespaced(signal: AbortSignal | undefined): Promise<boolean> {
    if (this.store.hasNamespaces || this.#internals.freshness.feed.hasSeenNamespace) return true
    if (this.store.size > 0) this.#isNamespaced = false
    const { client, apiVersion, name } = this.informer.resource
    try {
      this.#isNamespaced ??= (
        await Discovery.of(client).byName(apiVersion, name, { ...DISCOVERY_LIMITS, signal })
      ).namespaced
    } catch (error) {
      signal?.throwIfAborted()
      if (isPermanent(error)) this.#isNamespaced = false
    }
    return this.#isNamespaced ?? false
  }

  get(ref: ObjectRef, { tracker, signal }: ReadContext): Promise<T | undefined> {
    const { freshness, store } = this.#internals
    const goal = freshness.readGoal(ref, tracker)
    return this.#read(
      goal,
      signal,
      () => store.byKey(ref.key),
      () => freshness.server.get(ref, goal, signal),
    )
  }

  /** @param select returns the store's candidates. The server's are those in `part` */
  list(
    part: Narrowing,
    select: (store: Store<T>) => readonly T[],
    { tracker, signal }: ReadContext,
  ): Promise<readonly T[]> {
    const { freshness, store } = this.#internals
    const goal = freshness.readGoal(undefined, tracker)
    return this.#read(
      goal,
      signal,
      () => select(store),
      () => freshness.server.list(part, goal, signal),
    )
  }

  async #read<R>(
    goal: Goal,
    signal: AbortSignal | undefined,
    fromStore: () => R,
    fromServer: () => Promise<R>,
  ): Promise<R> {
    const { freshness } = this.#internals
    let wait: Wait | undefined
    this.hasBeenRead = true
    try {
      while (this.#isUsable()) {
        if (freshness.tryFinish(goal)) {
          this.#reportToSession(goal)
          return fromStore()
        }
        if (this.#isStalled() && freshness.isDue(goal)) break
        wait ??= this.#startWait(goal, signal)
        // After a timeout, a failed lookup or a rewind, the server's response is the result, including its error.
        if (!(await freshness.approach(goal, wait.signal).catch(() => false))) break
      }
    } finally {
      wait?.end()
    }
    return this.#readFromServer(fromServer)
  }

  async #readFromServer<R>(fromServer: () => Promise<R>): Promise<R> {
    for (;;) {
      if (!this.informer.running) throw closedError()
      try {
        return await fromServer()
      } catch (error) {
        if (!(error instanceof RewindError)) throw error
      }
    }
  }

  #reportToSession({ tracker, ref }: Goal): void {
    const { feed, evidence } = this.#internals.freshness
    if (tracker === feed.tracker) return
    const stored = ref && this.store.byKey(ref.key)
    feed.report(tracker, feed.address(ref), stateAtVersion(stored?.metadata?.resourceVersion ?? evidence.upperBound))
  }

  #isStalled(): boolean {
    return this.#stalledAt === this.store.resourceVersion || this.informer.connection === 'reconnecting'
  }

  /** Whether the store is complete and followed, or about to be. */
  #isUsable(): boolean {
    const { connection, freshness } = this.#internals
    if (!this.informer.running || connection.isRefused) return false
    if (!freshness.evidence.isLoaded) return connection.lastError === undefined
    // Some aggregated APIs have versions that cannot be ordered.
    return isComparable(this.store.resourceVersion) && !connection.isDownFor(this.#policy.maxDisconnectedMs)
  }

  #startWait(goal: Goal, signal: AbortSignal | undefined): Wait {
    const controller = new AbortController()
    const abort = (): void => controller.abort()
    const onTimeout = (): void => {
      if (!this.#internals.freshness.isDue(goal)) return abort()
      this.#stalledAt = this.store.resourceVersion
      // Together, so that they share their requests.
      this.#endWaits()
    }
    const cancelTimer = startTimer(this.#clock, onTimeout, this.#policy.waitMs)
    const removeAbortListener = onAbort(signal, abort)
    this.#waits.add(controller)
    const end = (): void => {
      cancelTimer()
      removeAbortListener()
      this.#waits.delete(controller)
    }
    return { signal: controller.signal, end }
  }

  #endWaits(): void {
    for (const wait of this.#waits) wait.abort()
  }
}

interface Wait {
  readonly signal: AbortSignal
  end(): void
}

export function closedError(): DOMException {
  return new DOMException('The KubeCache is closed; create a new one to read again', 'AbortError')
}

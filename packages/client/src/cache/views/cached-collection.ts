import { Discovery } from '../../api/resource/discovery.ts'
import type { CallOptions } from '../../api/transport/kube-request.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import { onAbort } from '../../lib/signal.ts'
import { copyJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { LabelRequirement } from '../../protocol/label-selector.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import type { VersionTracker } from '../../session/tracker/version-tracker.ts'
import type { Finding, Goal } from '../freshness/goal.ts'
import { IS_VIEW } from '../informer-options.ts'
import { Informer, type InformerInternals, type InformerOptions, internalsOf } from '../informer.ts'
import type { FallbackReason, ReadTrace } from './read-trace.ts'
import { RewindError } from '../watch/reflector.ts'
import type { ReadScope } from '../freshness/server-reads.ts'
import { inServerOrder } from '../store/object-key.ts'
import type { Store } from '../store/store.ts'
import { isFresh } from '../freshness/verdict.ts'
import { isPermanent } from '../watch/watch-status.ts'

export interface ReadPolicy {
  readonly waitMs: number
  readonly maxDisconnectedMs: number
}

export interface ReadContext {
  readonly tracker: VersionTracker | undefined
  readonly signal: AbortSignal | undefined
  readonly trace: ReadTrace
}

/** What narrows a list, besides its namespace. */
export interface ListQuery {
  readonly requirements: readonly LabelRequirement[]
  readonly indexed?: { readonly index: string; readonly value: string } | undefined
}

interface Read extends ReadContext {
  readonly goal: Goal
  /** The time spent waiting for the watch. */
  waitedMs: number
}

/** The work on a response that the reads which share it need only once. */
interface ResultUse<T> {
  readonly reportedTo: Set<VersionTracker>
  isDue?: boolean
  objects?: readonly T[]
}

const TIMED_OUT = new Error('The watch is behind')
const WARN_AT_FALLBACKS = 10

/** Discovery only explains a mistake, so a read does not wait long for it. */
export const DISCOVERY_LIMITS: CallOptions = { maxWaitMs: 0, timeoutMs: 1000 }

/** Serves each read of one informer's collection from memory if that is fresh enough, and from the server otherwise. */
export class CachedCollection<T extends KubeObject> {
  readonly informer: Informer<T>
  /** Whether it has served a read, besides subscribers. */
  hasBeenRead = false
  readonly #internals: InformerInternals<T>
  readonly #policy: ReadPolicy
  readonly #clock: Clock
  readonly #hasTransform: boolean
  /** Aborting one makes a waiting read look at the state of the watch again. */
  readonly #waits = new Set<AbortController>()
  readonly #resultUses = new WeakMap<object, ResultUse<T>>()
  /** Consecutive fallbacks. */
  #fallbacks = 0
  #isCountingFallback = false
  #hasWarned = false
  #isNamespaced: boolean | undefined

  /** @param onChange called after each batch of events, error and change of the connection state */
  constructor(resource: ResourceClient<T>, options: InformerOptions<T>, policy: ReadPolicy, onChange: () => void) {
    const viewOptions = { ...options, [IS_VIEW]: true }
    this.informer = new Informer(resource, viewOptions)
    this.#internals = internalsOf(this.informer)
    // Nobody sees this informer's events without subscribing.
    this.#internals.freshness.observers = 0
    this.#hasTransform = options.transform !== undefined
    this.#policy = policy
    this.#clock = resource.client.session.options.clock
    this.#internals.observers.add(() => {
      if (this.#obstacle()) this.#endWaits()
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

  /** Until the returned function is called, each change counts as returned by the session. */
  observe(): () => void {
    const { freshness } = this.#internals
    freshness.observers++
    freshness.reportObserved()
    return () => void freshness.observers--
  }

  get(scope: ReadScope, context: ReadContext): Promise<T | undefined> {
    return this.#read(
      scope,
      context,
      () => this.store.find(scope),
      ([object]) => object,
    )
  }

  /** Returns objects in the server's order. The caller must still test their namespace and labels. */
  list(scope: ReadScope, { requirements, indexed }: ListQuery, context: ReadContext): Promise<readonly T[]> {
    const { store } = this
    // An aggregated API may omit the namespace from the objects of the only one.
    const namespace = scope.namespace === this.informer.resource.namespace ? '' : scope.namespace
    const isIndexed = (object: T): boolean =>
      !indexed || Boolean(store.indexes.valuesOf(indexed.index, object)?.includes(indexed.value))
    return this.#read(
      scope,
      context,
      () =>
        indexed
          ? inServerOrder(store.byIndex(indexed.index, indexed.value))
          : store.candidates(namespace, requirements),
      (objects) => objects.filter(isIndexed),
    )
  }

  async #read<R>(
    scope: ReadScope,
    context: ReadContext,
    fromStore: () => R,
    fromServer: (objectsInScope: readonly T[]) => R,
  ): Promise<R> {
    const { freshness, repair } = this.#internals
    const read = { ...context, goal: freshness.readGoal(scope, context.tracker), waitedMs: 0 }
    this.hasBeenRead = true
    for (;;) {
      if (!this.informer.running) throw closedError()
      let reason = this.#obstacle()
      if (!reason) {
        const { verdict, findings } = freshness.judge(read.goal)
        if (isFresh(verdict)) {
          if (!repair.isStalled) this.#fallbacks = 0
          freshness.reportRead(read.goal, findings)
          return fromStore()
        }
        reason = await (verdict === 'due' ? this.#waitForWatch(read) : this.#decide(read, findings))
      }
      const objects = reason && this.informer.running ? await this.#readFromServer(read, reason) : undefined
      if (objects) return fromServer(objects)
    }
  }

  /** Why the store cannot serve any read, unless it is complete and followed, or about to be. */
  #obstacle(): FallbackReason | undefined {
    const { connection, freshness } = this.#internals
    if (!this.informer.running) return 'disconnected'
    if (connection.isRefused) return 'refused'
    if (!freshness.isLoaded) return connection.lastError === undefined ? undefined : 'loading'
    if (!isComparable(this.store.resourceVersion)) return 'unversioned'
    return connection.isDownFor(this.#policy.maxDisconnectedMs) ? 'disconnected' : undefined
  }

  /** Waits for a due event with the rest of the read's time. Returns a reason if the read must go to the server. */
  async #waitForWatch(read: Read): Promise<FallbackReason | undefined> {
    const { freshness, repair } = this.#internals
    const { goal, signal } = read
    const { waitMs } = this.#policy
    if (this.informer.connection === 'reconnecting') return 'disconnected'
    if (repair.isStalled) return 'stalled'
    if (read.waitedMs < waitMs) {
      const wait = new AbortController()
      const cancelTimer = startTimer(this.#clock, () => wait.abort(TIMED_OUT), waitMs - read.waitedMs)
      const removeAbortListener = onAbort(signal, () => wait.abort())
      this.#waits.add(wait)
      // The next round deals with a rewind or a broken watch.
      await this.#timed(read, freshness.whileDue(goal, wait.signal)).catch(() => {})
      this.#waits.delete(wait)
      removeAbortListener()
      cancelTimer()
      signal?.throwIfAborted()
      if (wait.signal.reason !== TIMED_OUT) return undefined
      read.waitedMs = Math.max(read.waitedMs, waitMs)
    }
    if (!freshness.isLoaded) return 'loading'
    // A token may be forged, so only the session's own responses show that the watch is behind.
    const trusted = goal.facts.filter((fact) => !fact.isHashed)
    if (freshness.isDue(trusted, goal.scope)) {
      repair.expectEvent(waitMs, read.waitedMs)
      // Together, so that they share their requests.
      this.#endWaits()
    }
    return 'timeout'
  }

  /** Settles what no event may confirm. Returns a reason if the server's response is to be the result. */
  async #decide(read: Read, findings: readonly Finding[]): Promise<FallbackReason | undefined> {
    const { freshness } = this.#internals
    const { goal, signal, trace } = read
    try {
      const startedAt = monotonicNow(this.#clock)
      const isDecided = await freshness.waitBriefly(goal, findings, signal)
      if (isDecided || monotonicNow(this.#clock) > startedAt) trace.recordWait(monotonicNow(this.#clock) - startedAt)
      if (isDecided) return undefined
      const plan = freshness.planLookup(goal)
      if (goal.scope.name && !plan.isWorthListing()) {
        plan.countGet()
        return 'lookup'
      }
      // A lookup may be followed by a wait and a second request, which only the view's own session should risk.
      if (!goal.scope.name && (this.#isBehind() || plan.needsListOfItsOwn())) return 'lookup'
      trace.recordFallback('lookup')
      await freshness.lookUp(plan, signal)
      return undefined
    } catch {
      signal?.throwIfAborted()
      // The read itself reports the server's error, if that lasts.
      return 'lookup'
    }
  }

  #endWaits(): void {
    for (const wait of this.#waits) wait.abort()
  }

  #isBehind(): boolean {
    return this.#internals.repair.isStalled || this.informer.connection === 'reconnecting'
  }

  /** Returns `undefined` if the read must be judged again, because another request or a rewind came first. */
  async #readFromServer({ goal, signal, trace }: Read, reason: FallbackReason): Promise<readonly T[] | undefined> {
    const { freshness, listWatch, repair } = this.#internals
    const needs = { sentAfter: goal.sentAfter, metadataOnly: listWatch.metadataOnly }
    trace.recordFallback(reason)
    const endFallback = this.#countFallback(reason)
    try {
      const result = await freshness.server.read(goal.scope, needs, signal)
      if (!result) return undefined
      const use = this.#resultUses.get(result) ?? { reportedTo: new Set() }
      this.#resultUses.set(result, use)
      if (!use.reportedTo.has(goal.tracker)) freshness.feed.report(goal.tracker, result.fact, result.objects)
      use.reportedTo.add(goal.tracker)
      repair.onServerReached()
      use.isDue ??= freshness.isDue([result.fact], goal.scope)
      if (use.isDue) repair.expectEvent(this.#policy.waitMs, 0)
      // A transform may change its argument, which the session has seen too.
      return (use.objects ??= result.objects.map((object) =>
        listWatch.prepare(this.#hasTransform ? copyJson(object) : object),
      ))
    } catch (error) {
      if (error instanceof RewindError) return undefined
      throw error
    } finally {
      endFallback?.()
    }
  }

  /** Warns once if fallbacks persist. Overlapping ones count as one, because a single delay causes many. */
  #countFallback(reason: FallbackReason): (() => void) | undefined {
    if (reason === 'lookup' || this.#isCountingFallback) return undefined
    this.#isCountingFallback = true
    if (++this.#fallbacks >= WARN_AT_FALLBACKS && !this.#hasWarned) {
      this.#hasWarned = true
      const { client, apiVersion, name } = this.informer.resource
      client.session.options.warn(
        `FreshRead: cached reads of ${name} (${apiVersion}) keep going to the server (reason: ${reason}); see cache.stats(), the cache's "fallback" event and the view's getSnapshot().error`,
      )
    }
    return () => (this.#isCountingFallback = false)
  }

  async #timed(read: Read, wait: Promise<void>): Promise<void> {
    const startedAt = monotonicNow(this.#clock)
    try {
      await wait
    } finally {
      read.waitedMs += monotonicNow(this.#clock) - startedAt
      read.trace.recordWait(read.waitedMs)
    }
  }
}

export function closedError(): DOMException {
  return new DOMException('The KubeCache is closed; create a new one to read again', 'AbortError')
}

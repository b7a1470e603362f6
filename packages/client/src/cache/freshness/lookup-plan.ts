// Chooses the requests to send when the watch cannot confirm that the store reflects a fact:
//
// - A fact about one object needs one GET. If there are many such facts, one list replaces the GETs.
// - Any other fact needs one request for the read's scope (an object, a namespace or the whole view).
//   Once such a fact has cost as many GETs as the view has objects, the next read lists the whole view instead.
//
// Each scope has at most one request in flight. A read cannot use a request that was sent before the changes that it
// must reflect. It waits for that request to end, and then checks the store again.
import type { KubeObject } from '../../protocol/kube-types.ts'
import { type Fact, keyOf } from '../../facts/facts.ts'
import type { Finding, Goal, GoalJudge } from './goal.ts'
import { type ReadScope, scopeKey } from './read-scope.ts'
import type { RequestNeeds, ServerReads } from './server-reads.ts'
import type { SessionFeed } from './session-feed.ts'
import type { Sighting } from './view-group.ts'

/** This many GETs are always preferred to one list request, even if the collection is small. */
const FEW_LOOKUPS = 8
const MAX_CONCURRENT_LOOKUPS = 32
const MAX_LOOKUPS = 500
/** A list of this many objects takes about as long as a GET. */
const SMALL_STORE = 500
/** The cost of a list by label, in GETs. The server tests every object in the namespace, however few match. */
const LABEL_LIST_COST = 50

export interface LookupSources<T extends KubeObject> {
  readonly feed: SessionFeed<T>
  readonly server: ServerReads<T>
  readonly goals: GoalJudge
}

interface Lookup {
  readonly scope: ReadScope
  readonly needsVersion: boolean
}

/** Chooses the requests that check whether the store is fresh. A plan is valid until the next event or response. */
export class LookupPlan<T extends KubeObject> {
  readonly goal: Goal
  readonly #undecided: readonly Finding[]
  readonly #sources: LookupSources<T>

  constructor(goal: Goal, findings: readonly Finding[], sources: LookupSources<T>) {
    this.goal = goal
    this.#undecided = findings.filter(({ verdict }) => verdict === 'undecided')
    this.#sources = sources
  }

  /** Whether to list the whole view once, instead of sending more small requests to check the same change. */
  isWorthListing(): boolean {
    const { feed, server } = this.#sources
    const { store, subject } = feed.judge
    if (!this.goal.scope.name && this.#isWhole) return false
    const sightings = this.#undecided.flatMap(({ fact }) => (fact.name ? [] : this.#sighting(fact)))
    if (sightings.length === 0) return false
    if (sightings.some(({ cost }) => cost >= Math.max(FEW_LOOKUPS, store.size))) return true
    const needs = { sentAfter: Math.max(...sightings.map(({ seenAt }) => seenAt)), metadataOnly: true }
    return store.size <= SMALL_STORE && server.canJoin(subject, needs)
  }

  /** Adds this read's request to the cost of each unconfirmed change. At a high cost, `isWorthListing` returns true. */
  countFallback(): void {
    const { namespace, labelSelector } = this.goal.scope
    const scansAll = labelSelector && namespace === this.#sources.feed.judge.subject.namespace
    for (const { fact } of this.#undecided) this.#sighting(fact).cost += scansAll ? LABEL_LIST_COST : 1
  }

  /**
   * Whether the server should serve this list directly. That is the case if both of these hold:
   * - The list covers only part of the view, or is for another session.
   * - A few GETs cannot show whether the store is fresh.
   */
  needsListOfItsOwn(): boolean {
    const isOwnWhole = this.goal.tracker === this.#sources.feed.tracker && this.#isWhole
    return !isOwnWhole && !this.#objectLookups()
  }

  /** Requests the metadata that the undecided facts need, with at most `MAX_CONCURRENT_LOOKUPS` requests per call. */
  async send(signal: AbortSignal | undefined): Promise<void> {
    const { feed } = this.#sources
    const sentAfter = this.#undecided.reduce((latest, { fact }) => Math.max(latest, this.#sighting(fact).seenAt), 0)
    const lookups = this.#objectLookups() ?? [
      { scope: feed.judge.subject, needsVersion: Boolean(feed.judge.subject.name) },
    ]
    await Promise.all(
      lookups
        .slice(0, MAX_CONCURRENT_LOOKUPS)
        .map(({ scope, needsVersion }) =>
          this.#request(scope, { sentAfter, metadataOnly: true, needsVersion }, signal),
        ),
    )
  }

  /** Sends one request, or joins an identical GET that another informer of the same client has in flight. */
  #request(scope: ReadScope, needs: RequestNeeds, signal: AbortSignal | undefined): Promise<unknown> {
    const { feed, server } = this.#sources
    const siblings = scope.name && !needs.needsVersion ? feed.siblings().map((sibling) => sibling.server) : []
    const other = siblings.find((each) => each.client === server.client && each.canJoin(scope, needs))
    // Ignore a failure of the other informer's request. The read's loop then retries with its own.
    return other?.read(scope, needs, signal).catch(() => {}) ?? server.read(scope, needs, signal)
  }

  /** Returns one lookup per undecided object, or `undefined` if a list is necessary or cheaper. */
  #objectLookups(): Lookup[] | undefined {
    const { feed, goals } = this.#sources
    const lookups = new Map<string, Lookup>()
    for (const { fact, needsVersion = false } of this.#undecided) {
      const scope = fact.name ? goals.objectOf(fact, this.goal.scope) : undefined
      if (!scope) return undefined
      lookups.set(keyOf(scope), { scope, needsVersion })
    }
    const { size } = feed.judge.store
    // Above `limit` objects, one list is cheaper than separate GETs. Allow one concurrent batch of GETs if it is
    // smaller than the store. Further batches add latency, so allow them only for up to a tenth of the store.
    const limit = Math.max(FEW_LOOKUPS, Math.min(MAX_CONCURRENT_LOOKUPS, size - 1), Math.min(MAX_LOOKUPS, size / 10))
    return lookups.size > limit ? undefined : [...lookups.values()]
  }

  get #isWhole(): boolean {
    return scopeKey(this.goal.scope) === scopeKey(this.#sources.feed.judge.subject)
  }

  #sighting(fact: Fact): Sighting {
    return this.#sources.feed.results.sighting(fact)
  }
}

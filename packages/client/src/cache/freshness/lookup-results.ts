import { LruMap } from '../../lib/lru-map.ts'
import { compareResourceVersions } from '../../protocol/resource-version.ts'
import { type Fact, type ListingState, type Subject, hashedKeyOf, idOf } from '../../session/tracker/facts.ts'
import type { Follower } from '../../session/tracker/version-tracker.ts'
import { overBudget } from '../../session/tracker/item-budget.ts'
import type { Judge } from './judge.ts'
import { type ReadScope, scopeKey } from './read-scope.ts'
import { isFresh } from './verdict.ts'
import type { Sighting, ViewGroup } from './view-group.ts'

const MAX_LISTED_SCOPES = 1000
/** A scope retains up to three results. */
const MAX_UNPASSED = 3 * MAX_LISTED_SCOPES

type KeptListing = Fact<ListingState> & { state: ListingState }

/**
 * What the server returned for an informer's consistent requests. A result stands in for every fact that was known
 * before its request was sent, so that no fact costs a second request. It binds no other read.
 */
export class LookupResults {
  readonly #judge: Judge
  readonly #group: ViewGroup<Follower>
  readonly #follower: Follower
  /** By scope. These depend on the informer's selectors. */
  readonly #listings = new LruMap<readonly Fact[]>(MAX_LISTED_SCOPES)
  /** The listings whose items are still needed, because the watch has not passed them, with their scopes' keys. */
  readonly #unpassed = new Map<KeptListing, string>()

  constructor(judge: Judge, group: ViewGroup<Follower>, follower: Follower) {
    this.#judge = judge
    this.#group = group
    this.#follower = follower
  }

  /** When this process first met a fact. A token gives it a new sequence number with each import. */
  sighting(fact: Fact): Sighting {
    const { sightings } = this.#group
    const key = `${this.#follower.address.cluster} ${idOf(fact)}`
    return sightings.get(key) ?? sightings.set(key, { seenAt: fact.sequence, cost: 0 })
  }

  add(scope: ReadScope, result: Fact): void {
    const { state } = result
    const [results, key] =
      state.kind === 'listing' ? [this.#listings, scopeKey(scope)] : [this.#group.objects, this.#objectKey(scope)]
    // A copy, so that releasing its items leaves the sessions' facts intact.
    const kept = { ...result }
    if (state.kind === 'listing') this.#unpassed.set(kept as KeptListing, key)
    // The last result that the store reflects serves earlier facts at once. The one after it is reached soonest.
    const earlier = results.get(key) ?? []
    const start = Math.max(
      0,
      earlier.findLastIndex((each) => isFresh(this.#judge.judge(each, each))),
    )
    const retained = earlier.slice(start, start + 2)
    for (const each of earlier) if (!retained.includes(each)) this.#unpassed.delete(each as KeptListing)
    results.set(key, [...retained, kept])
    if (state.kind === 'listing') this.#forgetExcess()
  }

  /**
   * The results that cover an object or, without one, the whole of a read's scope. Each was requested after `seenAt`,
   * or has at least `version`.
   */
  covering(object: Subject | undefined, scope: ReadScope, seenAt: number, version?: string): Fact[] {
    const scopes = [
      object?.isHashed ? undefined : object,
      scope,
      { ...this.#judge.subject, namespace: scope.namespace },
      this.#judge.subject,
    ]
    const keys = new Set(scopes.flatMap((each) => (each ? scopeKey(each) : [])))
    const gets = (object && this.#group.objects.get(this.#objectKey(object))) ?? []
    return [...gets, ...[...keys].flatMap((key) => this.#listings.get(key) ?? [])].filter(
      ({ sentAt, state }) => sentAt! > seenAt || compareResourceVersions(state.version, version)! >= 0,
    )
  }

  /** The retained lists of the whole collection, oldest first. */
  wholeListings(): readonly Fact[] {
    return this.#listings.get(scopeKey(this.#judge.subject)) ?? []
  }

  /** Frees the items of the listings that the watch has passed. */
  releasePassed(): void {
    for (const result of this.#unpassed.keys()) {
      if (!this.#judge.store.hasReached(result.state.version)) continue
      result.state = { ...result.state, items: undefined }
      this.#unpassed.delete(result)
    }
  }

  /** A watch that is down passes nothing. The few lists of the whole collection stay, because waits depend on them. */
  #forgetExcess(): void {
    const wholeKey = scopeKey(this.#judge.subject)
    const partial = [...this.#unpassed.keys()].filter((result) => this.#unpassed.get(result) !== wholeKey)
    const excess = overBudget(partial, this.#judge.store.size)
    for (const [index, result] of partial.entries()) {
      if (!excess.has(result) && partial.length - index <= MAX_UNPASSED) continue
      const key = this.#unpassed.get(result)!
      const others = this.#listings.get(key)?.filter((each) => each !== result)
      if (others?.length) this.#listings.set(key, others)
      else this.#listings.delete(key)
      this.#unpassed.delete(result)
    }
  }

  #objectKey(object: Subject): string {
    return `${this.#follower.address.cluster} ${hashedKeyOf(object)}`
  }
}

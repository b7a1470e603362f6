// A departure is an object leaving a selection, such as a job that moves from `state=pending` to `state=done`. Once a
// caller has seen that the job is no longer pending, a view of the finished jobs must not miss it. A watch reports such
// a move as a deletion, and a list just omits the object, so one GET has to find out where it went.
//
// No GET is needed in these cases:
//
// - The session's own write or delete explains the departure.
// - Another informer holds the object's new state. The read must then reflect that state.
// - An informer with a wider selection has reached the departure's version, and lacks the object.
//
// Tokens carry no departures, so the process must have seen the object itself. If the session has dropped list items to
// save memory, it cannot detect which objects a later list lacks, so the read checks with the server.
import { digest } from '../../lib/digest.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isNewer, isOlder } from '../../protocol/resource-version.ts'
import {
  type Fact,
  type ListingState,
  type ObjectState,
  type Subject,
  hashedKeyOf,
  idOf,
  keyOf,
  subjectOfKey,
} from '../../facts/facts.ts'
import type { VersionTracker } from '../../session/internal.ts'
import { subjectOf } from '../store/object-key.ts'
import type { Departure } from './departure.ts'
import type { FactSnapshot } from './fact-log.ts'
import { type Judge, isInPage, overlaps, uidHash } from './judge.ts'
import { Selector } from './selector.ts'
import type { ReadScope } from './read-scope.ts'
import type { SessionFeed } from './session-feed.ts'
import type { ViewHistory } from './view-history.ts'

interface Read {
  readonly scope: ReadScope
  /** The facts that the reader's session and the informer's session have recorded. */
  readonly facts: FactSnapshot
  readonly tracker: VersionTracker
}

/** Finds objects that have stopped matching another list's or view's selector, and may now match this informer's. */
export class Departures<T extends KubeObject> {
  readonly #feed: SessionFeed<T>
  readonly #apiVersion: string

  constructor(feed: SessionFeed<T>, apiVersion: string) {
    this.#feed = feed
    this.#apiVersion = apiVersion
  }

  /**
   * Finds objects that may have moved into this view, because the reader saw them stop matching another selector.
   * Returns one fact per object. The read's result must reflect these changes too.
   */
  factsFor(read: Read): Fact[] {
    // An informer without selectors already watches every object, so no object can start to match it.
    if (this.#feed.judge.selector.isEmpty) return []
    const listings = [...read.facts((fact) => this.#mayShowDepartures(fact, read.scope))] as Fact<ListingState>[]
    return [...this.#ofKnownObjects(listings, read), ...this.#ofDroppedItems(listings, read)]
  }

  #ofDroppedItems(listings: readonly Fact<ListingState>[], { tracker }: Read): Fact[] {
    const { address, judge } = this.#feed
    if (listings.length === 0 || !tracker.scopes.resolve(address).resource.hasDroppedItems) return []
    return listings
      .flatMap((fact): Fact[] => {
        const history = fact.state.source as ViewHistory | undefined
        return history?.listsBetween(judge.store.resourceVersion, fact.state.version) ?? [fact]
      })
      .map((fact) => ({ ...fact, id: idOf(fact), state: { kind: 'changed', version: fact.state.version } }))
  }

  #ofKnownObjects(listings: readonly Fact[], read: Read): Fact[] {
    const { scope, facts } = read
    const shown = new Set(listings.flatMap((fact) => this.#shownBy(fact, read)))
    const relevant = [...shown].filter(
      (departure) => overlaps(departure.fact, scope) && this.#mayHaveEntered(departure),
    )
    if (relevant.length === 0) return []
    const known = new Map<string, Fact[]>()
    for (const fact of facts()) if (fact.name) known.set(keyOf(fact), [...(known.get(keyOf(fact)) ?? []), fact])
    const judges = this.#judges()
    return relevant.flatMap((departure) => {
      const own = [keyOf(departure.fact), hashedKeyOf(departure.fact)].flatMap((key) => known.get(key) ?? [])
      return own.some((fact) => explains(fact, departure)) ? [] : (this.#byWatches(departure, judges) ?? [])
    })
  }

  /**
   * Whether `fact` could reveal objects that have moved into this view. Only a list that has other selectors and is
   * newer than the store can do so.
   */
  #mayShowDepartures(fact: Fact, scope: Subject): fact is Fact<ListingState> {
    const { judge } = this.#feed
    const { state } = fact
    if (state.kind !== 'listing' || !state.selectorId || judge.store.hasReached(state.version)) return false
    return !judge.isWithin(state) && overlaps(fact, scope)
  }

  #shownBy(fact: Fact, read: Read): readonly Departure[] {
    const { judge, group } = this.#feed
    const { scope, tracker } = read
    if (!this.#mayShowDepartures(fact, scope)) return []
    const { state } = fact
    const position = judge.store.resourceVersion
    if (state.source) {
      const history = state.source as ViewHistory
      // The other view may have skipped removal events when it relisted, so search its lists for missing objects too.
      const skipped = history.listsBetween(position, state.version).flatMap((list) => this.#shownBy(list, read))
      return [...history.departuresBetween(position, state.version, scope), ...skipped]
    }
    // A hashed fact comes from a session token, which may be forged. Trust it only if one of our own watches also saw
    // the object leave the selection.
    if (fact.isHashed && fact.name) {
      const sources = this.#judges().filter(({ selectorId }) => selectorId === state.selectorId)
      return sources.flatMap(({ history }) => history.departuresBetween(position, state.version, fact))
    }
    // Skip a list whose items were not kept, because the read must then query the server anyway.
    if (!state.items) return []
    if (scope.name) return this.#missingFrom(scope, state, tracker)
    return group.missingFrom.getOrInsertComputed(state, () => this.#missingFrom(fact, state, tracker))
  }

  /** Finds the objects in `within` that used to match a list's selectors, but are missing from that list. */
  #missingFrom(within: Subject, state: ListingState, tracker: VersionTracker): Departure[] {
    const selector = Selector.parse(this.#apiVersion, state.selectors ?? {})
    const newest = new Map<string, { subject: Subject; seen: ObjectState; departure?: Departure | undefined }>()
    const isUnlisted = (subject: Subject): boolean =>
      !state.items!.has(keyOf(subject)) && overlaps(subject, within) && isInPage(state, keyOf(subject))
    const consider = (subject: Subject, seen: ObjectState, departure?: Departure): void => {
      const isNewest =
        !isNewer(seen.version, state.version) && isNewer(seen.version, newest.get(keyOf(subject))?.seen.version)
      if (isNewest && isUnlisted(subject)) newest.set(keyOf(subject), { subject, seen, departure })
    }
    const judges = this.#judges()
    // Consider the removals that watches have reported first. They already have `Departure` records, which can be
    // reused.
    for (const departure of judges.flatMap(({ history }) => history.departuresBetween('', state.version, within))) {
      consider(departure.fact, departure.seen, departure)
    }
    for (const { store, stateOf } of judges) {
      for (const object of within.name ? [store.find(within)] : store.list()) {
        if (object) consider(subjectOf(object), stateOf(object))
      }
    }
    const deletedUids = new Set<string>()
    const address = { ...this.#feed.address, ...(within.name && { namespace: within.namespace, name: within.name }) }
    for (const fact of tracker.scopes.factsAbout(address)) {
      if (fact.isHashed) continue
      if (fact.state.kind === 'gone' && fact.state.uid) deletedUids.add(fact.state.uid)
      if (fact.state.kind === 'object') consider(fact, fact.state)
      if (fact.state.kind !== 'listing') continue
      for (const [key, item] of fact.state.items ?? []) consider(subjectOfKey(key), item)
    }
    return [...newest.values()]
      .filter(({ seen }) => !deletedUids.has(seen.uid ?? ''))
      .filter(({ subject, seen }) => selector.matches(subject, seen.attributes, seen.uid) !== false)
      .map(({ subject, seen, departure }) => {
        // Several lists may lack the same object. Use the object's last seen version as the key, so that those lists
        // share one record and the object is fetched only once.
        const cause = `${seen.version} ${state.selectorId}`
        return departure ?? this.#feed.departure(cause, subject, state.version, { seen, selector })
      })
  }

  #mayHaveEntered({ fact, seen, selector }: Departure): boolean {
    const { judge } = this.#feed
    if (judge.store.hasReached(fact.state.version) || !judge.concerns(fact, judge.subject)) return false
    if (judge.selector.matches(fact, undefined, seen.uid) === false || this.#excludes(selector, fact, seen))
      return false
    const stored = judge.store.find(fact)
    return !stored || isOlder(stored.metadata?.resourceVersion, seen.version)
  }

  /**
   * Searches the running informers for an object that stopped matching a selector. Returns:
   *
   * - the object's new state, if an informer has stored it
   * - `undefined`, if the object cannot match this informer's selector either
   * - otherwise `departure.fact`, which records that the object changed, but not how
   */
  #byWatches(departure: Departure, judges: readonly Judge[]): Fact | undefined {
    const { fact, seen } = departure
    for (const { store, subject, selector, stateOf } of judges) {
      const stored = store.find(fact)
      const hasPassed = store.hasReached(fact.state.version) && overlaps(fact, subject)
      const found = stored && { ...fact, state: stateOf(stored) }
      if (found && (hasPassed || explains(found, departure))) return found
      if (hasPassed && this.#excludes(selector, fact, seen)) return undefined
    }
    return fact
  }

  /**
   * Takes an object that does not match `selector`. Returns true if it cannot match this informer's selector either.
   */
  #excludes(selector: Selector, subject: Subject, { uid }: ObjectState): boolean {
    // Pass no attributes, so that only terms on immutable fields, such as the name or uid, are evaluated.
    return selector.without(this.#feed.judge.selector).matches(subject, undefined, uid) === true
  }

  /**
   * Returns the `Judge` of each loaded informer for this resource and cluster. Informers of other namespaces are
   * included, because the search results are cached in `missingFrom` and reused for every namespace.
   */
  #judges(): Judge[] {
    const { group, address } = this.#feed
    const members = [...group.members].filter((member) => member.address.cluster === address.cluster)
    return members.map(({ judge }) => judge).filter(({ history }) => history.latest)
  }
}

/** Whether `known` explains why an object stopped matching a selector, by showing its deletion or its new state. */
function explains(known: Fact, { fact, seen, selector }: Departure): boolean {
  const { state } = known
  if (state.kind === 'gone') {
    // The object is gone if its uid was deleted, or if a newer object of the same name was deleted.
    return (
      Boolean(state.uid && uidHash(known, state.uid) === digest(seen.uid ?? '')) ||
      isNewer(state.lastVersion, seen.version)
    )
  }
  if (state.kind !== 'object' || !isNewer(state.version, seen.version)) return false
  return !isOlder(state.version, fact.state.version) || selector.matches(known, state.attributes, state.uid) === false
}

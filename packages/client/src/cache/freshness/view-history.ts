import { LruMap } from '../../lib/lru-map.ts'
import { isNewer, isOlder } from '../../protocol/resource-version.ts'
import {
  type Fact,
  type ListingState,
  type Selectors,
  type Subject,
  createFact,
  hashedKeyOf,
  selectorIdOf,
} from '../../facts/facts.ts'
import { listingsToDrop } from '../../facts/item-memory.ts'
import type { Departure } from './departure.ts'

/** A watch event, or a list that advanced the store from the version `from` to `version`. */
interface Entry {
  readonly fact: Fact
  readonly version: string
  readonly from?: string
}

export interface ShownObject extends Subject {
  readonly version: string
}

const MAX_ENTRIES = 10_000
const MAX_FORMER_OBJECTS = 1000

/**
 * The recent events and lists of one store, ordered by version. A read from a view records only a short summary
 * (`latest`) in its session. Other views look up the details in this history, to check that they are at least as fresh.
 */
export class ViewHistory {
  /** A summary of the store's current contents, or `undefined` before the first load. */
  latest: Fact | undefined
  /** Objects that recently stopped matching, each with its last matching version. `trim` does not remove them. */
  readonly formerObjects: LruMap<ShownObject> = new LruMap(MAX_FORMER_OBJECTS)
  readonly #subject: Subject
  readonly #selectors: Selectors
  readonly #selectorId: string
  #entries: Entry[] = []
  /** The lists among the entries. */
  #lists: Fact[] = []
  /**
   * The objects that stopped matching the selector. The keys are hashed names, as session tokens contain only hashes.
   */
  readonly #departures = new Map<string, Departure[]>()
  #droppedUpTo: string | undefined

  constructor(subject: Subject, selectors: Selectors) {
    this.#subject = subject
    this.#selectors = selectors
    this.#selectorId = selectorIdOf(selectors)
  }

  recordEvent(fact: Fact, version: string): void {
    this.#entries.push({ fact, version })
    this.#summarize(fact, { version, newest: version })
  }

  recordList(listing: ListingState, from: string): void {
    const { version, newest, count } = listing
    const fact = createFact(this.#subject, listing)
    this.#entries.push({ fact, version, from })
    this.#lists.push(fact)
    // Other views cannot tell what changed from a list without items. The history then has a gap, so discard all of it.
    if (!listing.items) this.trim(() => true)
    // Drop lists that exceed the memory limit. Otherwise one lagging informer would keep every list in memory.
    for (const { state } of listingsToDrop(this.#lists, count)) this.trim((each) => !isNewer(each, state.version))
    this.#summarize(fact, { version, newest, count })
  }

  recordDeparture(departure: Departure): void {
    const key = hashedKeyOf(departure.fact)
    this.#departures.set(key, [...(this.#departures.get(key) ?? []), departure])
  }

  /** Returns the departures after `position` and up to `version`, limited to one object if `scope` names one. */
  departuresBetween(position: string, version: string, scope: Subject): Departure[] {
    const key = scope.name && hashedKeyOf(scope)
    const candidates = key ? (this.#departures.get(key) ?? []) : [...this.#departures.values()].flat()
    return candidates.filter(({ fact }) => isBetween(fact, position, version))
  }

  /** Returns the lists whose versions are after `position` and at most `version`. */
  listsBetween(position: string, version: string): Fact[] {
    return this.#lists.filter((list) => isBetween(list, position, version))
  }

  /** Returns the events and lists between two versions, or `undefined` if some have been dropped. */
  between(position: string, version: string): Fact[] | undefined {
    if (isOlder(position, this.#droppedUpTo)) return undefined
    const isShown = (entry: Entry): boolean =>
      entry.from === undefined ? !isOlder(version, entry.version) : !entry.from || isOlder(entry.from, version)
    return this.#after(position)
      .filter(isShown)
      .map(({ fact }) => fact)
  }

  /** Drops the oldest entries while `isPassed` returns true. Above `MAX_ENTRIES`, it also drops the older half. */
  trim(isPassed: (version: string) => boolean): void {
    const entries = this.#entries
    let count = entries.length > MAX_ENTRIES ? MAX_ENTRIES / 2 : 0
    while (count < entries.length && isPassed(entries[count]!.version)) count++
    if (count === 0) return
    this.#droppedUpTo = entries[count - 1]!.version
    this.#entries = entries.slice(count)
    const isKept = ({ state }: Fact): boolean => isNewer(state.version, this.#droppedUpTo)
    this.#lists = this.#lists.filter(isKept)
    for (const [key, departures] of this.#departures) {
      const kept = departures.filter(({ fact }) => isKept(fact))
      if (kept.length > 0) this.#departures.set(key, kept)
      else this.#departures.delete(key)
    }
  }

  #after(position: string): Entry[] {
    return this.#entries.slice(this.#entries.findLastIndex(({ version }) => !isOlder(position, version)) + 1)
  }

  #summarize(fact: Fact, summary: Pick<ListingState, 'version' | 'newest' | 'count'>): void {
    const state = { kind: 'listing', selectors: this.#selectors, selectorId: this.#selectorId, source: this } as const
    // A view of a single object needs no summary, because its last entry describes the whole store.
    this.latest = this.#subject.name ? fact : createFact(this.#subject, { ...state, ...summary })
  }
}

function isBetween({ state }: Fact, position: string, version: string): boolean {
  return isNewer(state.version, position) && !isNewer(state.version, version)
}

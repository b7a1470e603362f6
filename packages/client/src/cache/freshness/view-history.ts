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
} from '../../session/tracker/facts.ts'
import { overBudget } from '../../session/tracker/item-budget.ts'
import type { Departure } from './departure.ts'

/** An event, or a list that took the store from `from` to its own version without events. */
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
 * What one store has shown, in the order of versions. A read records only `latest` in its session. Another view of the
 * resource then compares itself with the entries that its own watch has not passed.
 */
export class ViewHistory {
  /** Describes the store's contents. Present once it has loaded. */
  latest: Fact | undefined
  /** The objects that have most recently left the selection, at their last version in it. No trim drops these. */
  readonly formerObjects: LruMap<ShownObject> = new LruMap(MAX_FORMER_OBJECTS)
  readonly #subject: Subject
  readonly #selectors: Selectors
  readonly #selectorId: string
  #entries: Entry[] = []
  /** The lists among the entries. */
  #lists: Fact[] = []
  /** The departures that the entries show, by hashed key, which tokens can supply too. */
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
    // Without its items, no other view can compare itself with the list.
    if (!listing.items) this.trim(() => true)
    // A sibling that never catches up must not keep every reload.
    for (const { state } of overBudget(this.#lists, count)) this.trim((each) => !isNewer(each, state.version))
    this.#summarize(fact, { version, newest, count })
  }

  recordDeparture(departure: Departure): void {
    const key = hashedKeyOf(departure.fact)
    this.#departures.set(key, [...(this.#departures.get(key) ?? []), departure])
  }

  /** The departures after `position`, up to `version`. If `scope` names an object, only its own. */
  departuresBetween(position: string, version: string, scope: Subject): Departure[] {
    const key = scope.name && hashedKeyOf(scope)
    const candidates = key ? (this.#departures.get(key) ?? []) : [...this.#departures.values()].flat()
    return candidates.filter(({ fact }) => isBetween(fact, position, version))
  }

  /** The lists that took the store beyond `position`, up to `version`. */
  listsBetween(position: string, version: string): Fact[] {
    return this.#lists.filter((list) => isBetween(list, position, version))
  }

  /** The facts that take a store from `position` to `version`, or `undefined` if some have been dropped. */
  between(position: string, version: string): Fact[] | undefined {
    if (isOlder(position, this.#droppedUpTo)) return undefined
    const isShown = (entry: Entry): boolean =>
      entry.from === undefined ? !isOlder(version, entry.version) : !entry.from || isOlder(entry.from, version)
    return this.#after(position)
      .filter(isShown)
      .map(({ fact }) => fact)
  }

  /** Drops the entries that `isPassed` accepts, and the older half if there are too many. */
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
    // For a view of one object, the last entry says everything.
    this.latest = this.#subject.name ? fact : createFact(this.#subject, { ...state, ...summary })
  }
}

function isBetween({ state }: Fact, position: string, version: string): boolean {
  return isNewer(state.version, position) && !isNewer(state.version, version)
}

import { type Fact, type Subject, foldFacts, keyOf, mergeFact, slotOf } from '../../facts/facts.ts'
import { SweepSchedule, itemBytes, listingsToDrop } from '../../facts/item-memory.ts'
import { concat } from '../store/sorted-map.ts'
import { FactLog, type FactSnapshot } from './fact-log.ts'

export const MAX_PENDING_OBJECTS = 10_000
/** The size limit of `PendingFacts.#others`. It is low because every read checks all of those entries. */
const MAX_PENDING_OTHERS = 1000

interface StoreState {
  readonly size: number
  hasReached(version: string | undefined): boolean
}

const EMPTY_STORE: StoreState = { size: 0, hasReached: () => false }

type Slots = Map<string, readonly Fact[]>

/**
 * Holds the session's facts (results of reads and writes) that the informer's store may not reflect yet.
 *
 * The session summarizes its old facts to save space. This class keeps their details, up to its own memory limits.
 */
export class PendingFacts {
  /** The highest sequence number of any fact so far. */
  lastSequence = 0
  readonly #isMet: (fact: Fact) => boolean
  readonly #store: StoreState
  readonly #objects: Slots = new Map()
  /** Facts about collections, and about objects that are known only by their hashes. */
  readonly #others: Slots = new Map()
  /** The facts of both maps, for reads of more than one object. */
  readonly #log: FactLog
  readonly #sweeps = new SweepSchedule()

  /** @param isMet whether the store reflects a fact now and in the future */
  constructor(isMet: (fact: Fact) => boolean, store: StoreState = EMPTY_STORE) {
    this.#isMet = isMet
    this.#store = store
    this.#log = new FactLog(isMet, (fact) => this.#remove(fact))
  }

  add(fact: Fact): void {
    const slots = this.#slotsOf(fact)
    const slot = slotOf(fact)
    const before = slots.get(slot) ?? []
    const facts = mergeFact(before, fact)
    // Delete the entry first, so that the Map stays ordered by last change.
    slots.delete(slot)
    slots.set(slot, facts)
    for (const each of before) if (!facts.includes(each)) this.#log.delete(each)
    for (const each of facts) if (!before.includes(each)) this.#log.add(each)
    this.lastSequence = Math.max(this.lastSequence, fact.sequence)
    const limit = slots === this.#objects ? MAX_PENDING_OBJECTS : MAX_PENDING_OTHERS
    if (slots.size > limit) this.#shrink(slots, limit / 2)
    if (this.#sweeps.isDueAfter(fact)) this.#sweepListings()
  }

  /** Returns the pending facts that may concern `scope`. Those that the store reflects are discarded when found. */
  select(scope: Subject): FactSnapshot {
    if (!scope.name) return this.#log.snapshot()
    const facts = this.#discardMet([...(this.#objects.get(keyOf(scope)) ?? []), ...factsIn(this.#others)]).toReversed()
    return (test) => (test ? facts.filter(test) : facts)
  }

  #slotsOf({ name, isHashed }: Fact): Slots {
    return name && !isHashed ? this.#objects : this.#others
  }

  #remove(fact: Fact): void {
    const slots = this.#slotsOf(fact)
    const slot = slotOf(fact)
    const kept = slots.get(slot)?.filter((each) => each !== fact)
    if (kept?.length) slots.set(slot, kept)
    else slots.delete(slot)
    this.#log.delete(fact)
  }

  /** Returns the facts that remain. */
  #discardMet(facts: readonly Fact[]): Fact[] {
    const unmet: Fact[] = []
    for (const fact of facts) {
      if (this.#isMet(fact)) this.#remove(fact)
      else unmet.push(fact)
    }
    return unmet
  }

  /** Drops recorded lists that the store has caught up with, and summarizes lists that exceed the memory limit. */
  #sweepListings(): void {
    // Compare versions first, to avoid a slow `isMet` call: checking a newer list scans the whole store.
    const isPassed = (fact: Fact): boolean => itemBytes(fact) > 0 && this.#store.hasReached(fact.state.version)
    this.#discardMet(factsIn(this.#others).filter(isPassed))
    this.#fold([...listingsToDrop(factsIn(this.#others), this.#store.size)])
    this.#log.compact()
  }

  #shrink(slots: Slots, size: number): void {
    this.#discardMet(factsIn(slots))
    this.#fold([...slots.values()].slice(0, Math.max(0, slots.size - size)).flat())
  }

  #fold(facts: readonly Fact[]): void {
    for (const fact of facts) this.#remove(fact)
    for (const fact of foldFacts(facts)) this.add(fact)
  }
}

function factsIn(slots: Slots): Fact[] {
  return concat([...slots.values()])
}

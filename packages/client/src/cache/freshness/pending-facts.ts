import { type Fact, type Subject, foldFacts, keyOf, mergeFact, slotOf } from '../../session/tracker/facts.ts'
import { SweepSchedule, itemBytes, overBudget } from '../../session/tracker/item-budget.ts'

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
  readonly #isMet: (fact: Fact) => boolean
  readonly #store: StoreState
  readonly #objects: Slots = new Map()
  /** Facts about collections, and about objects that are known only by their hashes. */
  readonly #others: Slots = new Map()
  readonly #sweeps = new SweepSchedule()

  /** @param isMet whether the store reflects a fact now and in the future */
  constructor(isMet: (fact: Fact) => boolean, store: StoreState = EMPTY_STORE) {
    this.#isMet = isMet
    this.#store = store
  }

  add(fact: Fact): void {
    const isObject = fact.name && !fact.isHashed
    const slots = isObject ? this.#objects : this.#others
    const slot = slotOf(fact)
    const facts = mergeFact(slots.get(slot) ?? [], fact)
    // Delete the entry first, so that the Map stays ordered by last change.
    slots.delete(slot)
    slots.set(slot, facts)
    const limit = isObject ? MAX_PENDING_OBJECTS : MAX_PENDING_OTHERS
    if (slots.size > limit) this.#shrink(slots, limit / 2)
    if (this.#sweeps.isDueAfter(fact)) this.#sweepListings()
  }

  /** Returns the pending facts that may concern `scope`, and discards those that the store now reflects. */
  select(scope: Subject): Fact[] {
    const found: Fact[] = []
    if (scope.name && this.#objects.size > 0) this.#collect(this.#objects, [keyOf(scope)], found)
    else this.#collect(this.#objects, this.#objects.keys(), found)
    return this.#collect(this.#others, this.#others.keys(), found)
  }

  #collect(slots: Slots, keys: Iterable<string>, found: Fact[] = []): Fact[] {
    for (const key of keys) {
      const facts = slots.get(key) ?? []
      const unmet = facts.filter((fact) => !this.#isMet(fact))
      if (unmet.length === 0) slots.delete(key)
      else if (unmet.length < facts.length) slots.set(key, unmet)
      found.push(...unmet)
    }
    return found
  }

  /** Drops recorded lists that the store has caught up with, and summarizes lists that exceed the memory budget. */
  #sweepListings(): void {
    // Compare versions first, to avoid a slow `isMet` call: checking a newer list scans the whole store.
    this.#removeOthers((fact) => itemBytes(fact) > 0 && this.#store.hasReached(fact.state.version) && this.#isMet(fact))
    const excess = overBudget([...this.#others.values()].flat(), this.#store.size)
    this.#removeOthers((fact) => excess.has(fact))
    for (const fact of foldFacts([...excess])) this.add(fact)
  }

  #removeOthers(shouldRemove: (fact: Fact) => boolean): void {
    for (const [key, facts] of this.#others) {
      const kept = facts.filter((fact) => !shouldRemove(fact))
      if (kept.length === 0) this.#others.delete(key)
      else this.#others.set(key, kept)
    }
  }

  #shrink(slots: Slots, size: number): void {
    this.#collect(slots, slots.keys())
    const oldest = [...slots].slice(0, Math.max(0, slots.size - size))
    for (const [key] of oldest) slots.delete(key)
    for (const fact of foldFacts(oldest.flatMap(([, facts]) => facts))) this.add(fact)
  }
}

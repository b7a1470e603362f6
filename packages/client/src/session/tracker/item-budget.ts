// A listing's items can take megabytes, so a limit on the number of facts does not bound memory. Each holder of listings
// keeps only the newest items that fit its budget. A read that needed the others sends a request instead.
import type { Fact, ListingState } from './facts.ts'

type Items = NonNullable<ListingState['items']>

const BASE_BUDGET_BYTES = 3_000_000
/** Lets a store of any size compare itself with a whole list of its objects. */
const BUDGET_BYTES_PER_STORED_OBJECT = 2000
/** A sweep visits every fact, so a holder may exceed its budget by this much in between. */
const BYTES_PER_SWEEP = 500_000
/** Estimates of V8's overhead. An item's includes its uid and version. */
const ITEM_BYTES = 250
const ATTRIBUTE_BYTES = 24

const sizes = new WeakMap<Items, number>()

/** Estimates the memory of a collection's listed items. Any other fact has none. */
export function itemBytes({ name, state }: Fact): number {
  if (name || state.kind !== 'listing' || !state.items) return 0
  if (!sizes.has(state.items)) sizes.set(state.items, estimateBytes(state.items))
  return sizes.get(state.items)!
}

function estimateBytes(items: Items): number {
  let bytes = 0
  for (const [key, { attributes = {} }] of items) {
    bytes += ITEM_BYTES + key.length
    // Objects share the keys of their attributes.
    for (const value of Object.values(attributes)) bytes += ATTRIBUTE_BYTES + String(value).length
  }
  return bytes
}

/** The oldest listings, whose items exceed the budget. The newest always fits, because a read may be waiting for it. */
export function overBudget(facts: readonly Fact[], storeSize: number = 0): Set<Fact> {
  const listings = facts.filter((fact) => itemBytes(fact) > 0).sort((a, b) => b.sequence - a.sequence)
  const excess = new Set<Fact>()
  let room = BASE_BUDGET_BYTES + storeSize * BUDGET_BYTES_PER_STORED_OBJECT
  for (const listing of listings) {
    room -= itemBytes(listing)
    if (room < 0 && listing !== listings[0]) excess.add(listing)
  }
  return excess
}

/** Decides when a holder of many facts checks its budget. */
export class SweepSchedule {
  #addedBytes = 0

  /** Counts an added fact, and returns whether to sweep now. */
  isDueAfter(fact: Fact): boolean {
    this.#addedBytes += itemBytes(fact)
    if (this.#addedBytes < BYTES_PER_SWEEP) return false
    this.#addedBytes = 0
    return true
  }
}

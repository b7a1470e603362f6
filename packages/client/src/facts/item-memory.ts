// Limits the memory of the items in listing facts, which can take megabytes each. Only the newest listings that fit the
// limit keep their items. A read from a view that would have needed the dropped items sends a request instead.
import type { Fact, ListingState } from './facts.ts'

type Items = NonNullable<ListingState['items']>

/** A listing with more items than this is stored without its items. The session's informers still receive them. */
export const MAX_KEPT_ITEMS = 100
const BASE_LIMIT_BYTES = 3_000_000
/** The limit grows with a store's size, so that a complete list of the store's objects fits. */
const BYTES_PER_STORED_OBJECT = 2000
/** The limit is enforced only after this many bytes have been added, because each sweep visits every fact. */
const BYTES_PER_SWEEP = 500_000
/** Estimates of V8's memory per item, including its uid and version, and per attribute. */
const ITEM_BYTES = 250
const ATTRIBUTE_BYTES = 24

const sizes = new WeakMap<Items, number>()

/** Estimates the memory of a listing's items. Returns 0 for any fact but the listing of a collection. */
export function itemBytes({ name, state }: Fact): number {
  if (name || state.kind !== 'listing' || !state.items) return 0
  return sizes.getOrInsertComputed(state.items, estimateBytes)
}

function estimateBytes(items: Items): number {
  let bytes = 0
  for (const [key, { attributes = {} }] of items) {
    bytes += ITEM_BYTES + key.length
    // Count only the values, because objects share the strings of their keys.
    for (const value of Object.values(attributes)) bytes += ATTRIBUTE_BYTES + String(value).length
  }
  return bytes
}

/**
 * Returns the older listings that do not fit the limit. The newest is always kept, as a read may be waiting for it.
 */
export function listingsToDrop(facts: readonly Fact[], storeSize: number = 0): Set<Fact> {
  const listings = facts.filter((fact) => itemBytes(fact) > 0).sort((a, b) => b.sequence - a.sequence)
  const excess = new Set<Fact>()
  let room = BASE_LIMIT_BYTES + storeSize * BYTES_PER_STORED_OBJECT
  for (const listing of listings) {
    room -= itemBytes(listing)
    if (room < 0 && listing !== listings[0]) excess.add(listing)
  }
  return excess
}

/** Decides when enough items have been added to check the memory limit again. */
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

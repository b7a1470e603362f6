import { goKind, goValue } from '../../../lib/go/text.ts'
import { plainError } from '../plain-error.ts'
import { badArgType, directiveMarker, noListOfLists, noMergeKey } from './directives.ts'
import { isJsonObject } from '../../../lib/go/json-object.ts'

export type ElementKind = 'map' | 'scalar'

/**
 * Returns whether the items of the given lists are maps or scalars (`sliceElementType`). Throws if the items have
 * different types, if they are lists themselves, or if there are no items.
 */
export function elementKind(...lists: readonly (readonly unknown[])[]): ElementKind {
  let type: ReturnType<typeof goKind> | undefined
  for (const list of lists) {
    for (const item of list) {
      const current = goKind(item)
      if (type === undefined) {
        if (current === 'slice') throw noListOfLists()
        type = current
      } else if (type !== current) {
        throw plainError(`list element types are not identical: ${goValue(lists)}`)
      }
    }
  }
  if (type === undefined) throw plainError('no elements in any of the given slices')
  return type === 'map' ? 'map' : 'scalar'
}

/** Indexes a list of maps by merge key. If several items have the same key, the first wins. */
export class ItemsByKey {
  readonly #places = new Map<unknown, number>()
  /** The index of the first item that is not a map, or -1. Later items are not indexed. */
  readonly #wrong: number

  constructor(list: readonly unknown[], mergeKey: string) {
    this.#wrong = list.findIndex((item) => !isJsonObject(item))
    for (const [at, item] of list.entries()) {
      if (at === this.#wrong) break
      const map = item as Readonly<Record<string, unknown>>
      if (Object.hasOwn(map, mergeKey) && !this.#places.has(map[mergeKey])) this.#places.set(map[mergeKey], at)
    }
  }

  /**
   * Returns the index of the item with this key, if any. Like upstream's linear search, it throws if an item that is not a
   * map comes before any match.
   */
  find(value: unknown): number | undefined {
    const at = this.#places.get(value)
    if (at === undefined && this.#wrong >= 0) throw plainError(`value for key ${this.#wrong} is not a map`)
    return at
  }

  set(value: unknown, at: number): void {
    this.#places.set(value, at)
  }
}

/** Splits a list into the items that are also in `by` and the items that are not. */
export function partition(
  list: readonly unknown[],
  by: readonly unknown[],
  mergeKey: string,
): [present: unknown[], others: unknown[]] {
  const present: unknown[] = []
  const others: unknown[] = []
  const scalars = new Set(mergeKey === '' ? by : [])
  const items = new ItemsByKey(mergeKey === '' ? [] : by, mergeKey)
  for (const item of list) {
    let found: boolean
    if (mergeKey === '') found = scalars.has(item)
    else {
      if (!isJsonObject(item)) throw badArgType({}, item)
      if (!Object.hasOwn(item, mergeKey)) throw noMergeKey(item, mergeKey)
      found = items.find(item[mergeKey]) !== undefined
    }
    ;(found ? present : others).push(item)
  }
  return [present, others]
}

/**
 * Combines the items that the patch lists with the items that only the live list has (`serverOnly`). Each group keeps its
 * own order. Where possible, the two groups are interleaved as they are in the live list.
 */
export function normalizeElementOrder(
  patch: readonly unknown[],
  serverOnly: readonly unknown[],
  patchOrder: readonly unknown[],
  serverOrder: readonly unknown[],
  mergeKey: string,
  kind: ElementKind,
): unknown[] {
  const right = sortByOrder(patch, patchOrder, mergeKey, kind)
  const left = sortByOrder(serverOnly, serverOrder, mergeKey, kind)
  const place = places(serverOrder, mergeKey, kind)
  const out: unknown[] = []
  let i = 0
  let j = 0
  while (i < left.length || j < right.length) {
    if (i >= left.length) out.push(right[j++])
    else if (j >= right.length) out.push(left[i++])
    else {
      const l = place(left[i])
      const r = place(right[j])
      out.push(l >= 0 && r >= 0 && l < r ? left[i++] : right[j++])
    }
  }
  return out
}

function sortByOrder(
  list: readonly unknown[],
  order: readonly unknown[],
  mergeKey: string,
  kind: ElementKind,
): unknown[] {
  let sorted = [...list]
  let deleted: unknown[] = []
  if (kind === 'map') {
    requireMergeKey(sorted, mergeKey)
    requireMergeKey(order, mergeKey)
    ;[sorted, deleted] = splitDeletions(sorted)
  }
  const place = places(order, mergeKey, kind)
  let least = Infinity
  const keyed = sorted.map((item, i) => {
    const at = place(item)
    // If the item is missing from `order`, place it before all earlier items, as upstream's insertion sort does.
    if (at < 0) return { item, at: least, turn: -1 - i }
    least = Math.min(least, at)
    return { item, at, turn: i }
  })
  keyed.sort((a, b) => (a.at === b.at ? a.turn - b.turn : a.at - b.at))
  return [...keyed.map(({ item }) => item), ...deleted]
}

function requireMergeKey(list: readonly unknown[], mergeKey: string): void {
  for (const item of list) {
    if (!isJsonObject(item)) throw badArgType({}, item)
    if (!Object.hasOwn(item, mergeKey)) throw noMergeKey(item, mergeKey)
  }
}

/** Splits a list of maps into those to keep and those that say `$patch: delete`. */
export function splitDeletions(list: readonly unknown[]): [kept: unknown[], deleted: unknown[]] {
  const kept: unknown[] = []
  const deleted: unknown[] = []
  for (const item of list) {
    if (!isJsonObject(item)) throw badArgType({}, item)
    ;(item[directiveMarker] === 'delete' ? deleted : kept).push(item)
  }
  return [kept, deleted]
}

/** Returns a function that finds an item's index in a list, by value or by merge key; -1 if it is missing. */
function places(list: readonly unknown[], mergeKey: string, kind: ElementKind): (item: unknown) => number {
  const valueOf = (item: unknown): unknown => {
    if (kind === 'scalar') return item
    return isJsonObject(item) ? (item[mergeKey] ?? null) : null
  }
  const first = new Map<unknown, number>()
  for (const [at, item] of list.entries()) if (!first.has(valueOf(item))) first.set(valueOf(item), at)
  return (item) => first.get(valueOf(item)) ?? -1
}

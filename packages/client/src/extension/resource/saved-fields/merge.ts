// Restores saved values in a list that a client has edited since they were saved.
import { deepEqual } from '@freshread/core/apiserver'
import { isRecord } from '../../../lib/validate.ts'
import { valueAt } from '../paths.ts'
import { isDefaultField } from '../schema/fill.ts'
import { type Node, schemaOfField } from '../schema/nodes.ts'

type List = readonly unknown[]

/**
 * Merges `saved` and `current`, with `converted` as their common base. Each part that the client has edited keeps its
 * `current` value. The other parts get their `saved` value.
 *
 * @param missingIsEmpty treats a missing object or list as empty, so that its saved parts survive an edit that adds or
 * removes it. A removed object stays removed if it would hold only defaults
 * @throws Error if it is unclear which item of an edited list a saved part belongs to
 */
export function merge(
  saved: unknown,
  converted: unknown,
  current: unknown,
  schema: Node,
  missingIsEmpty: boolean,
): unknown {
  if (deepEqual(converted ?? null, current ?? null)) return saved
  const empty = Array.isArray(saved) ? [] : {}
  if (missingIsEmpty && saved && typeof saved === 'object' && (converted === undefined || current === undefined)) {
    const merged = merge(saved, converted ?? empty, current ?? empty, schema, true)
    const staysRemoved =
      current === undefined &&
      isRecord(merged) &&
      Object.entries(merged).every(([name, value]) => isDefaultField(schema, name, value))
    return staysRemoved || deepEqual(merged, empty) ? current : merged
  }
  if (isRecord(saved) && isRecord(converted) && isRecord(current)) {
    const names = new Set([saved, converted, current].flatMap(Object.keys))
    const field = (name: string): unknown =>
      merge(
        valueAt(saved, [name]),
        valueAt(converted, [name]),
        valueAt(current, [name]),
        schemaOfField(schema, name),
        missingIsEmpty,
      )
    return Object.fromEntries([...names].map((name) => [name, field(name)]).filter(([, value]) => value !== undefined))
  }
  return Array.isArray(saved) && Array.isArray(converted) && Array.isArray(current)
    ? mergeLists(saved, converted, current, schema.items ?? {}, missingIsEmpty)
    : current
}

function mergeLists(saved: List, converted: List, current: List, itemSchema: Node, missingIsEmpty: boolean): List {
  // Match items by content first, because the conversion functions may reorder or omit items.
  const sources = originsOf(converted, saved, saved.length === converted.length)
  const origins = originsOf(current, converted, false)
  const hasSavedPart = (at: number): boolean => sources[at]! >= 0 && !deepEqual(saved[sources[at]!], converted[at])
  const isUnclear = (item: unknown, at: number): boolean =>
    origins[at]! < 0 && isRecord(item) && nameOf(item) === undefined && !origins.includes(at) && hasSavedPart(at)
  if (current.some(isUnclear)) throw new Error('its items have no key, and several of them have changed')
  const merged = current.map((item, index) => {
    const origin = origins[index]!
    return hasSavedPart(origin)
      ? merge(saved[sources[origin]!], converted[origin], item, itemSchema, missingIsEmpty)
      : item
  })
  const isLeftOut = (item: unknown, at: number): boolean =>
    !sources.includes(at) && !current.some((other) => deepEqual(item, other))
  return [...merged, ...saved.filter(isLeftOut)]
}

/** Returns the index that each of `items` had in `before`, an earlier state of the list. Unmatched items get -1. */
function originsOf(items: List, before: List, keepsPositions: boolean): number[] {
  const origins = items.map(() => -1)
  const match = (isSame: (index: number, at: number, taken: ReadonlySet<number>) => boolean): void => {
    const taken = new Set(origins)
    for (const index of items.keys()) {
      if (origins[index]! < 0) origins[index] = before.findIndex((_, at) => !taken.has(at) && isSame(index, at, taken))
      taken.add(origins[index]!)
    }
  }
  match((index, at) => deepEqual(items[index], before[at]))
  match((index, at) => nameOf(items[index]) !== undefined && nameOf(items[index]) === nameOf(before[at]))
  // Match unnamed items by position. Skip a pair if either item is at least as similar to another unmatched item.
  match((index, at, taken) => {
    if (index !== at || nameOf(items[index]) !== undefined) return false
    const score = equalFields(items[index], before[at])
    return (
      before.every((old, other) => other === at || taken.has(other) || equalFields(items[index], old) < score) &&
      items.every((item, other) => other === at || origins[other]! >= 0 || equalFields(item, before[at]) < score)
    )
  })
  match((index, at) => index === at && keepsPositions)
  return origins
}

function nameOf(item: unknown): unknown {
  return valueAt(item, ['name'])
}

function equalFields(a: unknown, b: unknown): number {
  return Object.entries(isRecord(a) ? a : {}).filter(([name, value]) => deepEqual(value, valueAt(b, [name]))).length
}

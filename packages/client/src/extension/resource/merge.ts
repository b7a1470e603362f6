// Carries the saved parts of a list over to an edited copy of that list.
import { deepEqual } from '@freshread/core/apiserver'
import { isRecord } from '../../lib/validate.ts'
import { valueAt } from './paths.ts'

/** A three-way merge: the saved value replaces the parts of `current` that still equal `converted`. */
export function merge(saved: unknown, converted: unknown, current: unknown): unknown {
  if (deepEqual(converted ?? null, current ?? null)) return saved
  if (isRecord(saved) && isRecord(converted) && isRecord(current)) {
    const names = new Set([saved, converted, current].flatMap(Object.keys))
    const field = (name: string): unknown =>
      merge(valueAt(saved, [name]), valueAt(converted, [name]), valueAt(current, [name]))
    return Object.fromEntries([...names].map((name) => [name, field(name)]).filter(([, value]) => value !== undefined))
  }
  if (!Array.isArray(saved) || !Array.isArray(converted) || !Array.isArray(current)) return current
  // The other version leaves out some items.
  if (saved.length !== converted.length) {
    return [...current, ...saved.filter((item) => !converted.some((other) => deepEqual(item, other)))]
  }
  const origins = originsOf(current, converted)
  return current.map((item, index) =>
    origins[index]! < 0 ? item : merge(saved[origins[index]!], converted[origins[index]!], item),
  )
}

/** For each item of a list without keys, finds its index before the edit, or -1. */
function originsOf(items: readonly unknown[], before: readonly unknown[]): number[] {
  const nameOf = (item: unknown): unknown => valueAt(item, ['name'])
  const origins = items.map(() => -1)
  const match = (isSame: (item: unknown, old: unknown, isInPlace: boolean) => boolean): void => {
    const taken = new Set(origins)
    for (const [index, item] of items.entries()) {
      if (origins[index]! < 0)
        origins[index] = before.findIndex((old, at) => !taken.has(at) && isSame(item, old, at === index))
      taken.add(origins[index]!)
    }
  }
  match(deepEqual)
  match((item, old) => nameOf(item) !== undefined && nameOf(item) === nameOf(old))
  // An item without a name is edited in place if the list has kept its length.
  match((item, _old, isInPlace) => isInPlace && nameOf(item) === undefined && items.length === before.length)
  return origins
}

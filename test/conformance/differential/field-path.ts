import type { JsonObject } from '../bounds/fields.ts'
import { ABSENT } from './values.ts'

/** Returns the value at `path`, or `undefined` if it is missing. */
export function valueAt(object: unknown, path: readonly string[]): unknown {
  let value = object
  for (const key of path) value = (value as JsonObject | null | undefined)?.[key]
  return value
}

/** Returns a copy of `object` with `value` at `path`, creating any missing parents. */
export function withValue(object: JsonObject, path: readonly string[], value: unknown): JsonObject {
  const copy = structuredClone(object)
  let at = copy
  for (const [i, key] of path.slice(0, -1).entries()) {
    if (typeof at[key] !== 'object' || at[key] === null) at[key] = /^\d+$/.test(path[i + 1]!) ? [] : {}
    at = at[key] as JsonObject
  }
  const last = path.at(-1)!
  if (value !== ABSENT) at[last] = value
  else if (Array.isArray(at)) at.splice(Number(last), 1)
  else delete at[last]
  return copy
}

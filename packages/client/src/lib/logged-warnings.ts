import { LruMap } from './lru-map.ts'

const MAX_REMEMBERED = 256

/** The keys of the warnings that have been logged, by scope. */
const logged = new WeakMap<object, LruMap<true>>()

/**
 * Records a warning, and returns whether it is the first with this key.
 *
 * @param scope the object for whose lifetime the warning is logged once, such as a session or a `warn` function
 * @param capacity the number of keys that the scope remembers
 */
export function isNewWarning(scope: object, key: string, capacity: number = MAX_REMEMBERED): boolean {
  const keys = logged.get(scope) ?? new LruMap<true>(capacity)
  logged.set(scope, keys)
  return !keys.get(key) && keys.set(key, true)
}

/**
 * Hides a property from `JSON.stringify` and `util.inspect`. It becomes an accessor, because `util.inspect` can show
 * even a non-enumerable value.
 *
 * @param enumerable keeps the property in copies and in JSON, and hides it only from `util.inspect`
 */
export function hideFromLogs<T extends object>(owner: T, key: keyof T, enumerable = false): T {
  let value = owner[key]
  const set = (replacement: T[keyof T]): void => void (value = replacement)
  return Object.defineProperty(owner, key, { get: () => value, set, enumerable })
}

/** Keeps a property usable, but out of `JSON.stringify` and `util.inspect`, which can show even those that are not enumerable. */
export function hideFromLogs<T extends object>(owner: T, key: keyof T): T {
  let value = owner[key]
  const set = (replacement: T[keyof T]): void => void (value = replacement)
  return Object.defineProperty(owner, key, { get: () => value, set, enumerable: false })
}

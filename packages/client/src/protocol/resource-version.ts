/** `resourceVersion=0`, which accepts any state that the server's watch cache holds. */
export const ANY_VERSION = '0'

/**
 * Whether a resource version can be ordered: a decimal number of any length without a leading zero. Some aggregated
 * APIs use other strings. FreshRead accepts such versions, but never compares them or pins a read to them.
 */
export function isComparable(rv: unknown): rv is string {
  return typeof rv === 'string' && /^[1-9]\d*$/.test(rv)
}

/**
 * Compares resource versions of any length. Returns a negative number, zero or a positive number, or `undefined` if
 * either is not comparable.
 */
export function compareResourceVersions(a: unknown, b: unknown): number | undefined {
  if (!isComparable(a) || !isComparable(b)) return undefined
  return a.length - b.length || (a < b ? -1 : a > b ? 1 : 0)
}

/** Whether `a` is certainly older than `b`. */
export function isOlder(a: unknown, b: unknown): boolean {
  return compareResourceVersions(a, b)! < 0
}

/** Whether `a` is newer than `b`. Any comparable version counts as newer than a missing or incomparable one. */
export function isNewer(a: unknown, b: unknown): boolean {
  return isComparable(a) && (!isComparable(b) || isOlder(b, a))
}

/** Returns the newer of two versions, ignoring an incomparable one. Returns `undefined` if neither is comparable. */
export function newerOf(a: unknown, b: unknown): string | undefined {
  return isNewer(b, a) ? (b as string) : isComparable(a) ? a : undefined
}

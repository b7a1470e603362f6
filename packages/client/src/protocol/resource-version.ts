/** `resourceVersion=0`, which accepts any state that the server's watch cache holds. */
export const ANY_VERSION = '0'

/**
 * Whether a resource version can be ordered: a decimal number of any length without a leading zero. Some
 * aggregated APIs use other strings; those are never compared, never pinned and never an error.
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

/** Returns the newer of two versions. It ignores an incomparable version, and returns `undefined` if both are. */
export function newerOf(a: unknown, b: unknown): string | undefined {
  return isNewer(b, a) ? (b as string) : isComparable(a) ? a : undefined
}

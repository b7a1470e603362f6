/** Converts an IntOrString to a number. A string such as `25%` is a percentage of `total`. */
export function scaledValue(
  value: number | string | undefined,
  total: number,
  round: (value: number) => number = Math.ceil,
): number {
  return typeof value === 'string' ? round((Number.parseInt(value) * total) / 100) : (value ?? 0)
}

export function sumOf<T>(items: readonly T[], valueOf: (item: T) => number | undefined): number {
  return items.reduce((sum, item) => sum + (valueOf(item) ?? 0), 0)
}

/** Returns the items to drop from the front of the list so that at most `limit` remain. */
export function excess<T>(items: readonly T[], limit: number): T[] {
  return items.slice(0, Math.max(0, items.length - limit))
}

/** Resolves a number, or a percentage of `total` such as `25%`. */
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

/** The leading items that exceed `limit`. */
export function excess<T>(items: readonly T[], limit: number): T[] {
  return items.slice(0, Math.max(0, items.length - limit))
}

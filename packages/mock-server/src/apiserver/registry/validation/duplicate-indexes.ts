/** Returns the indexes of the values that already occur earlier in the list. */
export function duplicateIndexes(values: readonly unknown[]): ReadonlySet<number> {
  const repeated = new Set<number>()
  const seen = new Set<unknown>()
  for (const [i, value] of values.entries()) {
    if (seen.has(value)) repeated.add(i)
    else seen.add(value)
  }
  return repeated
}

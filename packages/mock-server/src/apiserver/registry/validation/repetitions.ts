/** The places in a list of what stands in it before, too. */
export function repetitions(values: readonly unknown[]): ReadonlySet<number> {
  const repeated = new Set<number>()
  const seen = new Set<unknown>()
  for (const [i, value] of values.entries()) {
    if (seen.has(value)) repeated.add(i)
    else seen.add(value)
  }
  return repeated
}

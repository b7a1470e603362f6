/** Reads an iterable to its end, or up to `count` values. */
export async function collect<T>(values: AsyncIterable<T>, count: number = Infinity): Promise<T[]> {
  const all: T[] = []
  for await (const value of values) if (all.push(value) === count) break
  return all
}

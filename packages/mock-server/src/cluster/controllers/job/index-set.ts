import { sumOf } from '../common/counts.ts'

type Range = [first: number, last: number]

/** The completion indexes of a Job, written as `1,3-5`. */
export class IndexSet {
  readonly #ranges: Range[] = []

  /**
   * Merges indexes and ranges, which may be in any order. Drops indexes at or above `limit`, which remain in a Job's
   * status after its `completions` is lowered.
   */
  constructor(parts: readonly (string | number | undefined)[], limit: number) {
    const ranges = parts
      .join()
      .split(',')
      .filter(Boolean)
      .map((part): Range => {
        const [first = 0, last = first] = part.split('-').map(Number)
        return [first, Math.min(last, limit - 1)]
      })
    for (const [first, last] of ranges.sort(([a], [b]) => a - b)) {
      if (first > last) continue
      const previous = this.#ranges.at(-1)
      if (previous && first <= previous[1] + 1) previous[1] = Math.max(previous[1], last)
      else this.#ranges.push([first, last])
    }
  }

  get size(): number {
    return sumOf(this.#ranges, ([first, last]) => last - first + 1)
  }

  has(index: number): boolean {
    return this.#ranges.some(([first, last]) => first <= index && index <= last)
  }

  /** The lowest `count` indexes that are not in the set. */
  firstMissing(count: number): number[] {
    const missing: number[] = []
    let index = 0
    for (const [first, last] of [...this.#ranges, [Infinity, Infinity] as const]) {
      while (index < first && missing.length < count) missing.push(index++)
      index = last + 1
    }
    return missing
  }

  toString(): string {
    return this.#ranges
      .map(([first, last]) => (first === last ? first : `${first}${last === first + 1 ? ',' : '-'}${last}`))
      .join()
  }
}

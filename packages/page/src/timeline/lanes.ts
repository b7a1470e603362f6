import type { PlottedRead } from './track.ts'

/** The width of a mark, including its margin. */
const MARK_PX = 6
const REMEMBERED = 40_000

/** Prevents concurrent reads from overlapping, by assigning each the nearest free lane beside its line. */
export class Lanes {
  readonly #count: number
  readonly #lanes = new Map<number, number>()
  /** The end time of the last read in each lane, above and below the lines. */
  #ends = { above: [] as number[], below: [] as number[] }
  #msPerPx = 0

  constructor(count: number) {
    this.#count = count
  }

  clear(): void {
    this.#lanes.clear()
    this.#ends = { above: [], below: [] }
  }

  /** Returns a read's lane, which is stable until the scale changes. Call it in the order in which reads completed. */
  of({ entry, served, end }: PlottedRead, msPerPx: number): number {
    if (msPerPx !== this.#msPerPx || this.#lanes.size > REMEMBERED) {
      this.clear()
      this.#msPerPx = msPerPx
    }
    const ends = this.#ends[served === 'storage' ? 'above' : 'below']
    let lane = this.#lanes.get(entry.id)
    if (lane !== undefined && ends[lane] !== Infinity) return lane
    if (lane === undefined) {
      lane = 0
      while (lane < this.#count - 1 && (ends[lane] ?? -Infinity) > entry.time) lane++
      this.#lanes.set(entry.id, lane)
    }
    ends[lane] = (end ?? Infinity) + MARK_PX * msPerPx
    return lane
  }
}

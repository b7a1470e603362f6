import type { LogOptions } from '../../api/pods/pod-logs.ts'

const TIMESTAMP = /^\d{4}-\d\d-\d\dT\S+ /

/** A line can have an earlier time than its predecessor, because stdout and stderr are timestamped separately. */
const OVERLAP_MS = 60_000

/** A position in a timestamped log. A resumed stream overlaps the lines that have been read, and these are skipped. */
export class LogCursor {
  readonly #tailLines: number
  /** The time of the last line. */
  #time: number | undefined
  #resumedAt = -Infinity
  /** The lines that have been read, with their timestamps. At least the last `tailLines` are kept. */
  #lines: string[] = []
  /** Those that were read before the current stream. */
  #earlier: readonly string[] = []
  /** The index of the first of those that it may still repeat. */
  #next = 0

  constructor(tailLines: number) {
    this.#tailLines = tailLines
  }

  /** Prepares for a new stream, and returns the options that request it. */
  resume(): LogOptions {
    this.#earlier = [...this.#lines]
    this.#next = 0
    this.#resumedAt = this.#time ?? -Infinity
    const since = this.#time !== undefined && { sinceTime: new Date(this.#time - OVERLAP_MS) }
    return { timestamps: true, tailLines: this.#tailLines, ...since }
  }

  /** Returns a line without its timestamp, or `undefined` if it has been read before. */
  read(line: string): string | undefined {
    const [prefix = ''] = TIMESTAMP.exec(line) ?? []
    const time = Date.parse(prefix.trim())
    // The kubelet's own messages have no timestamp.
    if (Number.isNaN(time)) return line
    const repeated = this.#earlier.indexOf(line, this.#next)
    if (repeated >= 0) {
      this.#next = repeated + 1
      return undefined
    }
    const text = line.slice(prefix.length)
    // The kubelet splits long lines into records, and a tail can begin at any record.
    const isBeforeOverlap = this.#next === 0 && time <= this.#resumedAt
    const isEndOf = (earlier: string): boolean => earlier.endsWith(text) && earlier.replace(TIMESTAMP, '') !== text
    if (isBeforeOverlap && text && this.#earlier.some(isEndOf)) return undefined
    if (this.#lines.push(line) >= 2 * this.#tailLines) this.#lines = this.#lines.slice(-this.#tailLines)
    this.#time = time
    return text
  }
}

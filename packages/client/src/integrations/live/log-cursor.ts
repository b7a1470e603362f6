import type { LogOptions } from '../../api/pods/pod-logs.ts'

const TIMESTAMP = /^\d{4}-\d\d-\d\dT\S+ /

/** A position in a timestamped log. `sinceTime` has whole seconds, so a resumed stream repeats some lines. */
export class LogCursor {
  readonly #tailLines: number
  #time = -Infinity
  /** The lines that have been read with exactly that time. */
  #latest: string[] = []
  /** Those that the current stream may still repeat. */
  #repeats: string[] = []

  constructor(tailLines: number) {
    this.#tailLines = tailLines
  }

  /** Prepares for a new stream, and returns the options that request it. */
  resume(): LogOptions {
    this.#repeats = [...this.#latest]
    const since = this.#latest.length > 0 && { sinceTime: new Date(this.#time) }
    return { timestamps: true, tailLines: this.#tailLines, ...since }
  }

  /** Returns a line without its timestamp, or `undefined` if it has been read before. */
  read(line: string): string | undefined {
    const [prefix = ''] = TIMESTAMP.exec(line) ?? []
    const time = Date.parse(prefix.trim())
    // The kubelet's own messages have no timestamp.
    if (Number.isNaN(time)) return line
    if (this.#repeats.length > 0 && time < this.#time) return undefined
    const repeated = this.#repeats.indexOf(line)
    this.#repeats = repeated < 0 ? [] : this.#repeats.slice(repeated + 1)
    if (repeated >= 0) return undefined
    if (time !== this.#time) this.#latest = []
    if (this.#latest.push(line) > this.#tailLines) this.#latest.shift()
    this.#time = time
    return line.slice(prefix.length)
  }
}

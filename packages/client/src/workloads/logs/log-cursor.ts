/*
 * A position in a timestamped log. The API can resume a log only from a whole second, so a resumed stream repeats lines.
 * The cursor counts the recent lines of each timestamp, and skips that many again.
 */

const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:]+(?:\.\d{1,3}(\d*))?\S* /

/** A line can have an earlier time than its predecessor, because stdout and stderr are timestamped separately. */
const OVERLAP_MS = 60_000
const REMEMBERED_TIMESTAMPS = 1000

export interface TimedLine {
  /** Empty for a line without one, such as a message of the kubelet. */
  readonly timestamp: string
  /** In whole milliseconds, or NaN. */
  readonly time: number
  /** The rest of the time. */
  readonly nanoseconds: number
  readonly text: string
}

export function parseLogLine(line: string): TimedLine {
  const [prefix = '', digits = ''] = TIMESTAMP.exec(line) ?? []
  const timestamp = prefix.trim()
  const time = Date.parse(timestamp)
  if (Number.isNaN(time)) return { timestamp: '', time, nanoseconds: 0, text: line }
  return { timestamp, time, nanoseconds: Number(digits.padEnd(6, '0')), text: line.slice(prefix.length) }
}

export class LogCursor {
  /** The last line that has been read. */
  last: TimedLine | undefined
  /** Whether the current stream had new lines, but did not continue from the last line that was read before it. */
  hasGap = false
  readonly #tailLines: number | undefined
  /** How often each recent key has been read, the oldest first. */
  readonly #counts = new Map<string, number>()
  /** The latest time that has been dropped from `#counts`. */
  #forgottenTime = -Infinity
  /** The repetitions that the current stream may still contain. It is empty once the stream has reached `last`. */
  #repeats = new Map<string, number>()
  #isFirstLine = true
  #isNewRun = false

  /** @param tailLines limits each stream, for a reader that needs only the end of the log */
  constructor(tailLines?: number) {
    this.#tailLines = tailLines
  }

  /** Whether the current stream has yet to reach the last line that was read. */
  get isBehind(): boolean {
    return this.#repeats.size > 0 && !this.#isNewRun
  }

  /** Prepares for a new stream, and returns the options that request it. */
  resume(): { timestamps: true; tailLines?: number; sinceTime?: Date } {
    const tailLines = this.#tailLines
    this.#repeats = new Map(this.#counts)
    this.#isFirstLine = true
    this.hasGap = false
    const since = this.last?.timestamp && !this.#isNewRun && { sinceTime: new Date(this.last.time - OVERLAP_MS) }
    return { timestamps: true, ...(tailLines !== undefined && { tailLines }), ...since }
  }

  /** Expects no further repetitions. */
  endStream(): void {
    if (!this.#isNewRun) this.#repeats.clear()
  }

  /** Moves to the log of the container's next run. The counts remain, in case an earlier stream was already from that run. */
  startRun(): void {
    this.#isNewRun = true
    if (this.last?.nanoseconds) return
    // A coarse clock, such as a test's, can give the lines of two runs the same time.
    this.#counts.clear()
    this.#forgottenTime = -Infinity
  }

  /** Counts the lines up to this time as read, because the reader began at a tail. */
  skipUntil(time: number): void {
    this.#forgottenTime = time
  }

  /** Returns the line, or `undefined` if it has been read before. */
  read(raw: string): TimedLine | undefined {
    const line = parseLogLine(raw)
    const key = this.#keyOf(line)
    const isRepeated = this.#repeats.size > 0 && (this.#takeRepeat(key) || this.#isEarlier(line))
    this.#isFirstLine = false
    // A new run that repeats a line was read in place of its predecessor.
    this.hasGap ||= isRepeated ? this.#isNewRun : this.isBehind
    this.#isNewRun = false
    if (isRepeated) return undefined
    // Only a tail can contain old lines after a new one.
    if (this.#tailLines === undefined) this.#repeats.clear()
    this.#remember(key)
    this.last = line
    return line
  }

  /** A tail can begin among the lines of one timestamp, so only their text tells them apart. */
  #keyOf({ time, nanoseconds, text }: TimedLine): string {
    return `${time}+${nanoseconds} ${this.#tailLines === undefined ? '' : text}`
  }

  #takeRepeat(key: string): boolean {
    const count = this.#repeats.get(key)
    if (!count) return false
    this.#repeats.set(key, count - 1)
    if (count === 1 && key === this.#keyOf(this.last!)) this.#repeats.clear()
    return true
  }

  /** The runtime splits a long line into records, and a stream can begin at any record. */
  #isEarlier({ timestamp, time, text }: TimedLine): boolean {
    if (this.#tailLines === undefined) return !timestamp || time <= this.#forgottenTime
    const isEndOf = (key: string): boolean => key.endsWith(text) && key.slice(key.indexOf(' ') + 1) !== text
    return this.#isFirstLine && time <= this.last!.time && text !== '' && [...this.#counts.keys()].some(isEndOf)
  }

  #remember(key: string): void {
    const counts = this.#counts
    const count = counts.get(key) ?? 0
    counts.delete(key)
    counts.set(key, count + 1)
    const kept = this.#tailLines ?? REMEMBERED_TIMESTAMPS
    if (counts.size < 2 * kept) return
    for (const oldest of [...counts.keys()].slice(0, -kept)) {
      counts.delete(oldest)
      const time = Number.parseInt(oldest, 10)
      if (time > this.#forgottenTime) this.#forgottenTime = time
    }
  }
}

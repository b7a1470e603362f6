/*
 * A position in a timestamped log. The API can resume a log only from a whole second, so a resumed stream repeats lines.
 * The cursor counts the recent lines of each timestamp, and skips that many again.
 */

const TIMESTAMP = /^\d{4}-\d\d-\d\dT[\d:]+(?:\.\d{1,3}(\d*))?\S* /

/**
 * A resumed stream starts this long before the last line read. Timestamps can go backwards, because stdout and stderr
 * are timestamped separately. That time is downloaded again if the log grew meanwhile, or its last line exceeds 16 KiB.
 */
const OVERLAP_MS = 60_000
const REMEMBERED_TIMESTAMPS = 1000

export interface TimedLine {
  /** Empty if the line has no timestamp, as with an error from the kubelet. */
  readonly timestamp: string
  /** The timestamp in whole milliseconds since the epoch, or NaN. */
  readonly time: number
  /** The sub-millisecond part of the timestamp. */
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
  /** Whether lines may be missing, because the current stream did not continue from the last line that was read. */
  hasGap = false
  readonly #tailLines: number | undefined
  /** The number of lines read for each recent timestamp (see `#keyOf`), oldest first. */
  readonly #counts = new Map<string, number>()
  /** The latest time that has been dropped from `#counts`. */
  #forgottenTime = -Infinity
  /** The number of duplicate lines still to skip for each timestamp. Cleared when the resumed stream has caught up. */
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

  /** Stops skipping repeated lines, so that the next line counts as new. */
  endStream(): void {
    if (!this.#isNewRun) this.#repeats.clear()
  }

  /**
   * Switches to the new log after a container restart. The line counts are kept, because an earlier stream may already
   * have returned lines of the new log.
   */
  startRun(): void {
    this.#isNewRun = true
    if (this.last?.nanoseconds) return
    // With coarse timestamps, as in tests, the new log may reuse a timestamp of the old log. Clear the counts, so that
    // its lines are not mistaken for duplicates.
    this.#counts.clear()
    this.#forgottenTime = -Infinity
  }

  /** Treats all lines up to `time` as read, so that a resumed stream skips the lines that `tailLines` left out. */
  skipUntil(time: number): void {
    this.#forgottenTime = time
  }

  /** Returns the line, or `undefined` if it has been read before. */
  read(raw: string): TimedLine | undefined {
    const line = parseLogLine(raw)
    const key = this.#keyOf(line)
    const isRepeated = this.#repeats.size > 0 && (this.#takeRepeat(key) || this.#isEarlier(line))
    this.#isFirstLine = false
    // Lines may have been lost in two cases:
    // - A resumed stream sends a new line without first repeating the last line that was read.
    // - The log after a restart begins with a duplicate. The earlier stream must have read this log instead of the old
    //   log.
    this.hasGap ||= isRepeated ? this.#isNewRun : this.isBehind
    this.#isNewRun = false
    if (isRepeated) return undefined
    // After the first new line, no more duplicates can follow, unless the stream uses `tailLines`.
    if (this.#tailLines === undefined) this.#repeats.clear()
    this.#remember(key)
    this.last = line
    return line
  }

  /**
   * Identifies a line by its timestamp. With `tailLines`, the key includes the text, because the stream can begin in
   * the middle of several lines with one timestamp.
   */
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

  /**
   * Detects duplicate lines that are missing from `#repeats`:
   *
   * - Without `tailLines`: a line that has no timestamp, or is too old to be remembered.
   * - With `tailLines`: the end of a long line that was already read. The container runtime stores long lines in parts,
   *   and a stream can begin at any part.
   */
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

import { type LogCursor, type TimedLine, parseLogLine } from './log-cursor.ts'
import { LogPosition, type Tail, endsWithRecord, readTail } from './log-position.ts'
import { splitNodeError } from './node-error.ts'
import type { RunAddress } from './container-runs.ts'
import { ReaderLag } from './reader-lag.ts'
import { withoutNewline } from '../../protocol/json-lines.ts'
import type { RunLog } from './run-log.ts'

/**
 * The container runtime may split a line of this many characters into several log records. A record holds 8 or 16 KiB,
 * and a character takes up to 3 bytes.
 */
const SPLIT_LENGTH = 2700

/** How a response ended. */
export interface ResponseEnd {
  /** The number of characters, including repeated lines. */
  readonly length: number
  readonly nodeError: string | undefined
  readonly wasReadLate: boolean
}

/** Turns the overlapping responses for one container run into a sequence of lines without duplicates. */
export class RunOutput {
  /**
   * Increases whenever reading makes progress: new text arrives, or a response ends normally after a failed response.
   */
  progress = 0
  readonly #log: RunLog
  readonly #cursor: LogCursor
  #since: number
  /** Trailing text without a newline. It is held back, because the stream may have been cut in the middle of a line. */
  #rest = ''
  /** An unfinished last line that `tailLines: 0` has skipped, and that `flush` must not emit. */
  #skippedRest = ''
  /** How far the log has been read. A resumed response updates it only after passing the repeated lines. */
  #position = new LogPosition()
  /** A resumed response must begin by repeating the last known log record. This is true until that record arrives. */
  #lacksLastRecord = false
  #hasOpenEnd = false
  /** The node's last record and the value of `progress` at the previous call of `hasUnchangedEnd`. */
  #earlierEnd: { readonly record: string; readonly progress: number } | undefined
  /** For `tailLines`: buffers the last `count` lines until the existing log has been read. */
  #tail: { readonly count: number; lines: TimedLine[] } | undefined

  constructor(log: RunLog, cursor: LogCursor, tailLines: number | undefined) {
    this.#log = log
    this.#cursor = cursor
    this.#since = log.context.since
    this.#tail = tailLines === undefined ? undefined : { count: tailLines, lines: [] }
  }

  get needsTail(): boolean {
    return this.#tail !== undefined
  }

  get position(): LogPosition {
    return this.#position
  }

  /** Whether the last response ended before the position that an earlier one had reached. */
  get isBehind(): boolean {
    return this.#cursor.isBehind || this.#lacksLastRecord || (this.#rest !== '' && this.#rest !== this.#position.last)
  }

  /** Checks with the node that the whole log has been received. Returns the log's last record if that is confirmed. */
  confirmEnd(previous: boolean): Promise<string | undefined> {
    return this.#position.confirmEnd(this.#log.tailOf(previous))
  }

  /**
   * Whether the log is unchanged since the previous call: no new text has arrived, and its last record on the node is
   * the same.
   *
   * This applies only if the log ends in a long line. `confirmEnd` cannot check such a line, because the node stores it
   * as several records with different timestamps.
   */
  async hasUnchangedEnd(): Promise<boolean> {
    const { last } = this.#position
    if (last.length < SPLIT_LENGTH) return false
    const earlier = this.#earlierEnd
    const record = await this.#log.lastRecord({ previous: false, since: this.#since })
    this.#earlierEnd = { record, progress: this.progress }
    const hasAddedNothing = earlier?.progress === this.progress && !this.isBehind && !this.#hasOpenEnd
    return hasAddedNothing && earlier.record === record && endsWithRecord(last, record)
  }

  /**
   * Returns the node's last record if it matches the last line received. This check is weaker than `confirmEnd`, so use
   * it only after two responses have ended at the same place.
   */
  async confirmRepeatedEnd(previous: boolean): Promise<string | undefined> {
    const { wholeLast, nodeError } = this.#position
    if (nodeError && !wholeLast.endsWith(nodeError)) return undefined
    const record = await this.#log.lastRecord({ previous, since: this.#since })
    return endsWithRecord(wholeLast, record) ? record : undefined
  }

  /**
   * Fetches the log's last records for the `tailLines` option, and moves `#since` to just before them. Returns
   * `undefined` if a stream could not safely continue after those records. The caller then reads the log from `#since`
   * instead.
   */
  async findTail({ previous, isRunning }: RunAddress): Promise<Tail | undefined> {
    if (!this.#tail || this.progress > 0) return undefined
    // Request one extra record, because the first may be only the end of a long line.
    const tail = await readTail(this.#log.tailOf(previous), Math.max(this.#tail.count, 1) + 1)
    const { lines, isWhole } = tail
    const [first, last] = [parseLogLine(lines[0] ?? ''), parseLogLine(lines.at(-1) ?? '')]
    this.#since = Math.max(this.#since, first.time - 1000 || 0)
    // Resuming is safe only if the tail has all lines with the last timestamp, because duplicates are skipped by
    // counting those lines. A first line with a different timestamp proves that none is missing.
    const canResume = first.timestamp !== last.timestamp && last.text.endsWith('\n')
    if (isWhole) return canResume || !isRunning ? tail : undefined
    return first.timestamp && (await this.#log.beginsWith(lines[0]!, previous)) ? tail : undefined
  }

  /** Returns the time from which the next response must begin. */
  resume(): number {
    return Math.max(this.#since, Number(this.#cursor.resume().sinceTime ?? 0))
  }

  consumeTail({ lines }: Tail): Promise<ResponseEnd> {
    this.#cursor.skipUntil(lines.reduce((latest, line) => Math.max(latest, parseLogLine(line).time || 0), 0))
    return this.consume([lines])
  }

  /**
   * Reads one response, and passes its new lines to the reader.
   * @param lastRecord the record with which the response must begin, if it resumes after `confirmEnd`
   */
  async consume(response: AsyncIterable<string[]> | Iterable<string[]>, lastRecord?: string): Promise<ResponseEnd> {
    const { context, pod, container, subject } = this.#log
    const position = lastRecord ? this.#position : new LogPosition()
    const end = { length: 0, nodeError: undefined as string | undefined }
    const followsBrokenResponse = this.#hasOpenEnd
    this.#hasOpenEnd = true
    this.#lacksLastRecord = !!lastRecord
    if (lastRecord) this.#cursor.endStream()
    const lag = new ReaderLag(context.clock)
    for await (let batch of lag.measure(response)) {
      if (lastRecord && this.#lacksLastRecord && batch[0]) {
        if (!batch[0].startsWith(lastRecord)) break
        this.#lacksLastRecord = false
        if (lastRecord.endsWith('\n')) batch = batch.slice(1)
      }
      const hadGap = this.#cursor.hasGap
      const lines = batch.flatMap((raw) => {
        const { output, nodeError } = splitNodeError(raw)
        position.add(raw)
        end.length += output.length
        end.nodeError = nodeError
        return this.#read(output) ?? []
      })
      if (!this.#cursor.isBehind) this.#position = position
      if (this.#cursor.hasGap && !hadGap) {
        context.reportLoss(
          { pod: pod.name, container },
          `may have lost lines of ${subject}, because its log was rotated or replaced during an interruption`,
        )
      }
      await this.#write(lines)
    }
    if (!this.#cursor.isBehind) this.#position = position
    this.#hasOpenEnd = false
    if (followsBrokenResponse) this.progress++
    await this.#releaseTail()
    return { ...end, wasReadLate: lag.isLarge }
  }

  /**
   * Emits the unfinished last line. Call it once no further response can extend that line.
   *
   * @param lastRecord the node's last record. Text that looks like a kubelet error is emitted only if this record has
   * it too, which proves that the container wrote it
   */
  async flush(lastRecord: string | undefined): Promise<void> {
    await this.#releaseTail()
    this.#cursor.endStream()
    const whole = this.#rest + (this.#position.nodeError ?? '')
    const rest = lastRecord && endsWithRecord(whole, lastRecord) ? whole : this.#rest
    const { timestamp, text } = parseLogLine(rest)
    const line = timestamp && text && this.#rest !== this.#skippedRest && this.#cursor.read(rest)
    if (line) await this.#write([line])
  }

  #read(raw: string): TimedLine | undefined {
    if (raw.endsWith('\n')) {
      const line = this.#cursor.read(withoutNewline(raw))
      if (line) this.#advance('')
      return line
    }
    // Count an unfinished line as progress: even the first digit of a timestamp proves that another line exists.
    if (/^\d/.test(raw) && !this.#cursor.isBehind && raw.length > this.#rest.length) this.#advance(raw)
    return undefined
  }

  #advance(rest: string): void {
    this.#rest = rest
    this.progress++
  }

  async #releaseTail(): Promise<void> {
    const tail = this.#tail
    this.#tail = undefined
    if (tail?.count === 0) this.#skippedRest = this.#rest
    if (tail) await this.#write(lastOf(tail.lines, tail.count - Number(this.#rest !== '')))
  }

  async #write(lines: readonly TimedLine[]): Promise<void> {
    const { context, pod, container } = this.#log
    // Apply `sinceTime` again, because the node filters only by whole seconds.
    const wanted = context.since > 0 ? lines.filter(({ time }) => time >= context.since) : lines
    if (this.#tail) this.#tail.lines = lastOf([...this.#tail.lines, ...wanted], this.#tail.count)
    else
      await context.lines.write(
        wanted.map(({ timestamp, text }) => ({ pod: pod.name, container, timestamp, line: text })),
      )
  }
}

function lastOf<T>(items: readonly T[], count: number): T[] {
  return count > 0 ? items.slice(-count) : []
}

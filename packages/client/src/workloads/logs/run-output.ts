import { type LogCursor, type TimedLine, parseLogLine } from './log-cursor.ts'
import { splitNodeError } from './node-error.ts'
import { ReaderLag } from './reader-lag.ts'
import { withoutNewline } from '../../protocol/json-lines.ts'
import type { RunLog } from './run-log.ts'

/** How a response ended. */
export interface ResponseEnd {
  /** The number of characters, including repeated lines. */
  readonly length: number
  /** The last line, with its timestamp and any newline. */
  readonly last: string
  readonly nodeError: string | undefined
  readonly wasReadLate: boolean
}

/** Turns the responses for one run into lines for the reader. */
export class RunOutput {
  /** Grows whenever a response has text that no earlier one had, or reaches an end after one that broke. */
  progress = 0
  readonly #log: RunLog
  readonly #cursor: LogCursor
  #since: number
  /** Text without a newline. It is held back, because a cut stream also ends that way. */
  #rest = ''
  #lastReceived = ''
  #hasOpenEnd = false
  /** Collects the last lines, until the existing log has been read. */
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

  /** Whether the last response ended before the position that an earlier one had reached. */
  get isBehind(): boolean {
    return this.#cursor.isBehind || (this.#rest !== '' && this.#rest !== this.#lastReceived)
  }

  /**
   * Returns the time from which the next response must begin. A response that begins at a tail cannot be requested
   * again, so the node's tail only supplies a time, and the lines are selected here.
   */
  async resume(previous: boolean): Promise<number> {
    if (this.#tail && this.progress === 0) {
      const first = await this.#log.firstLine({ previous, since: this.#since, tailLines: this.#tail.count + 1 })
      this.#since = Math.max(this.#since, parseLogLine(first).time - 1000 || 0)
    }
    return Math.max(this.#since, Number(this.#cursor.resume().sinceTime ?? 0))
  }

  async consume(batches: AsyncIterable<string[]>): Promise<ResponseEnd> {
    const { context, subject } = this.#log
    const end = { length: 0, last: '', nodeError: undefined as string | undefined }
    const followsBrokenResponse = this.#hasOpenEnd
    this.#hasOpenEnd = true
    const lag = new ReaderLag(context.clock)
    for await (const batch of lag.measure(batches)) {
      const hadGap = this.#cursor.hasGap
      const lines = batch.flatMap((raw) => {
        const { output, nodeError } = splitNodeError(raw)
        end.length += output.length
        end.last = output || end.last
        end.nodeError = nodeError
        return this.#read(output) ?? []
      })
      if (this.#cursor.hasGap && !hadGap) {
        context.warn(
          `may have lost lines of ${subject}, because its log was rotated or replaced during an interruption`,
        )
      }
      await this.#write(lines)
    }
    this.#lastReceived = end.last
    this.#hasOpenEnd = false
    if (followsBrokenResponse) this.progress++
    await this.#releaseTail()
    return { ...end, wasReadLate: lag.isLarge }
  }

  /** Passes on the text that was held back, once no response can add to it. */
  async flush(): Promise<void> {
    await this.#releaseTail()
    this.#cursor.endStream()
    const { timestamp, text } = parseLogLine(this.#rest)
    const line = timestamp && text && this.#cursor.read(this.#rest)
    if (line) await this.#write([line])
  }

  #read(raw: string): TimedLine | undefined {
    if (raw.endsWith('\n')) {
      const line = this.#cursor.read(withoutNewline(raw))
      if (line) this.#advance('')
      return line
    }
    // Even the first digit of a timestamp proves that there is another line.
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
    if (tail) await this.#write(lastOf(tail.lines, tail.count - Number(this.#rest !== '')))
  }

  async #write(lines: readonly TimedLine[]): Promise<void> {
    const { context, pod, container } = this.#log
    // The node filters by whole seconds.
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

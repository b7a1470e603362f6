/*
 * Detects a cut log stream without a second download, by comparing the last lines received with the node's last
 * records. A record is one entry of the runtime's log file: a line, or a part of a long line.
 *
 * Lines can be identical, so the comparison includes timestamps. Some runtimes give one timestamp to all lines that they
 * have read together, so it also counts the lines of the last timestamp.
 */
import { isEqualJson } from '../../protocol/json.ts'
import { parseLogLine } from './log-cursor.ts'
import { splitNodeError } from './node-error.ts'

/** Requests the last records of a log, with timestamps. The lines include their newlines. */
export type TailRequest = (records: number) => AsyncIterable<string[]>

export interface Tail {
  /** The log's last lines. The first of them may be only the end of a long line. */
  readonly lines: string[]
  /**
   * Whether the response has one timestamped line for each requested record. It has fewer if it was cut, the log is
   * shorter, or the runtime has split a long line into several records.
   */
  readonly isWhole: boolean
}

/**
 * The maximum number of lines with the same timestamp that `confirmEnd` counts. If there are more, it instead checks
 * that the last line occurs only once in this many final lines.
 */
const MAX_COUNTED_LINES = 16

/** How far a timestamped log has been read. */
export class LogPosition {
  lines = 0
  /** The last line, with its timestamp and any newline, but without {@link nodeError}. */
  last = ''
  /** Trailing text that looks like an error from the kubelet, although the container may have written it. */
  nodeError: string | undefined
  /** The last timestamp, and the number of lines that have it. */
  timestamp = ''
  count = 0
  readonly #isFromStart: boolean

  /** @param isFromStart false if the stream may skip some lines of its first timestamp, as with `tailLines` */
  constructor(isFromStart: boolean = true) {
    this.#isFromStart = isFromStart
  }

  /**
   * Whether `count` may be too low, because the stream began mid-log and has had only one timestamp. Its first line may
   * also be incomplete.
   */
  get isPartial(): boolean {
    return !this.#isFromStart && this.count === this.lines
  }

  /** Records a line. It replaces an unfinished previous line, because a resumed response resends that line in full. */
  add(line: string): void {
    const { output, nodeError } = splitNodeError(line)
    this.nodeError = nodeError
    if (output === '') return
    const isNewLine = this.last === '' || this.last.endsWith('\n')
    this.last = output
    if (!isNewLine) return
    // Keep the last timestamp if the line has none: it was cut within its timestamp, or comes from a test stub.
    const timestamp = parseLogLine(output).timestamp || this.timestamp
    this.count = timestamp === this.timestamp ? this.count + 1 : 1
    this.timestamp = timestamp
    this.lines++
  }

  /**
   * The last line including {@link nodeError}, in case the container itself wrote that text. The text is included only
   * if it continues a timestamped line.
   */
  get wholeLast(): string {
    const isOpen = !this.last.endsWith('\n') && parseLogLine(this.last).timestamp !== ''
    return isOpen ? this.last + (this.nodeError ?? '') : this.last
  }

  /** Returns the node's last record if it proves that the whole log has been read, or `undefined` if that is unclear. */
  async confirmEnd(request: TailRequest): Promise<string | undefined> {
    const { timestamp, isPartial } = this
    const isCounted = this.count < MAX_COUNTED_LINES
    // Give up if all received lines share one timestamp. Counting them needs an older line as the starting point.
    if (!timestamp || (isCounted && !isPartial && this.count === this.lines)) return undefined
    const records = Math.min(this.count, MAX_COUNTED_LINES) + (isPartial ? 0 : 1)
    const { lines: tail, isWhole } = await readTail(request, records)
    const record = tail.at(-1)
    if (!isWhole || (record !== this.last && record !== this.wholeLast)) return undefined
    const { count, lines } = await positionOf([tail])
    if (count < lines) return count === this.count ? record : undefined
    const isUnique = tail.indexOf(record) === tail.length - 1
    return isUnique && (isPartial || !isCounted) ? record : undefined
  }

  /** Whether the received lines reach the log's end, judging by a saved copy of the log's last two records. */
  endsWith({ lines, isWhole }: Tail): boolean {
    // If the last two lines are identical, a match does not show that both have been read.
    const isUnambiguous = isWhole ? lines[0] !== lines[1] : this.lines === 1 && lines.length === 1
    return this.timestamp !== '' && lines.at(-1) === this.wholeLast && isUnambiguous
  }
}

export async function positionOf(batches: AsyncIterable<string[]> | Iterable<string[]>): Promise<LogPosition> {
  const position = new LogPosition()
  for await (const lines of batches) for (const line of lines) position.add(line)
  return position
}

export async function readTail(request: TailRequest, records: number): Promise<Tail> {
  const read = async (): Promise<string[]> => {
    const batches: string[][] = []
    for await (const lines of request(records)) batches.push(lines)
    return batches.flat()
  }
  const lines = await read()
  const hasAll = lines.length === records && lines.every((line) => parseLogLine(line).timestamp)
  // A missing final newline may mean a cut response. Read again to check, because the same cut is unlikely to recur.
  return { lines, isWhole: hasAll && (lines.at(-1)!.endsWith('\n') || isEqualJson(lines, await read())) }
}

/** Whether `record` is the whole `line` or its last part. Each part of a long line has its own timestamp. */
export function endsWithRecord(line: string, record: string): boolean {
  const [whole, part] = [parseLogLine(line), parseLogLine(record)]
  // Reject a match on an incomplete timestamp, because both responses may have been cut at the same point.
  if (line === record) return line === '' || whole.timestamp !== '' || line.endsWith('\n')
  // Ignore leading U+FFFD, because the runtime may have split the line within a character.
  const end = part.text.replace(/^\ufffd+/, '')
  return part.timestamp !== '' && end !== '' && end !== whole.text && whole.text.endsWith(end)
}

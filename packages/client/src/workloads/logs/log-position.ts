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
   * Whether the node returned as many timestamped lines as were requested. This is false for a truncated response or a
   * short log. It is also false if a long line was stored as several records, since `tailLines` counts records.
   */
  readonly isWhole: boolean
}

/**
 * `confirmEnd` counts the lines that share the log's last timestamp, up to this limit. At the limit, it uses a weaker
 * check: the last line must be unique among the lines that it fetched.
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
   * Whether the stream began mid-log and all its lines so far share one timestamp. If so, it may have skipped earlier
   * lines with that timestamp, so `count` may be too low. Its first line may also be incomplete.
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
   * The last line with {@link nodeError} appended, because that apparent error may really be container output. Nothing
   * is appended if the line ends in a newline or has no timestamp.
   */
  get wholeLast(): string {
    const isOpen = !this.last.endsWith('\n') && parseLogLine(this.last).timestamp !== ''
    return isOpen ? this.last + (this.nodeError ?? '') : this.last
  }

  /**
   * Fetches the end of the log from the node to check that every line has been received. Returns the log's last record
   * if so, or `undefined` if that cannot be confirmed.
   */
  async confirmEnd(request: TailRequest): Promise<string | undefined> {
    const { timestamp, isPartial } = this
    const isCounted = this.count < MAX_COUNTED_LINES
    // The check below counts the lines that follow the last change of timestamp. Give up if the timestamp never
    // changed.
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

  /** Whether the whole log has been received. The argument holds the log's last two records, fetched earlier. */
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
  // Equal strings do not count if they end inside the timestamp, because both responses may have been truncated there.
  if (line === record) return line === '' || whole.timestamp !== '' || line.endsWith('\n')
  // Ignore leading U+FFFD, because the runtime may have split the line within a character.
  const end = part.text.replace(/^\ufffd+/, '')
  return part.timestamp !== '' && end !== '' && end !== whole.text && whole.text.endsWith(end)
}

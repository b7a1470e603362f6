/*
 * A stream that the node has cut ends like a complete one. Its position, compared with the node's last records, shows the
 * difference without a second download.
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
  /** The first can be the end of a long line. */
  readonly lines: string[]
  /**
   * Whether each requested record is one timestamped line. There are fewer lines if the response was cut, the log is
   * shorter, or the runtime has split a long line.
   */
  readonly isWhole: boolean
}

/** If more lines share the last timestamp, it is enough that the last line is unique among this many. */
const MAX_COUNTED_LINES = 16

/** How far a timestamped log has been read. */
export class LogPosition {
  lines = 0
  /** The last line, with its timestamp and any newline, but without {@link nodeError}. */
  last = ''
  /** The text at the end that looks like a message of the kubelet. A container can also write such text. */
  nodeError: string | undefined
  /** The last timestamp, and the number of lines that have it. */
  timestamp = ''
  count = 0
  readonly #isFromStart: boolean

  /** @param isFromStart false if the stream can begin among the lines of one timestamp, as a tail does */
  constructor(isFromStart: boolean = true) {
    this.#isFromStart = isFromStart
  }

  /** Whether earlier lines of the last timestamp may precede the stream, and the first line may be only the end of one. */
  get isPartial(): boolean {
    return !this.#isFromStart && this.count === this.lines
  }

  /** Replaces the last line if that has no newline, because only a new response can continue it. */
  add(line: string): void {
    const { output, nodeError } = splitNodeError(line)
    this.nodeError = nodeError
    if (output === '') return
    const isNewLine = this.last === '' || this.last.endsWith('\n')
    this.last = output
    if (!isNewLine) return
    // A line without a timestamp was cut within it, or comes from a stub.
    const timestamp = parseLogLine(output).timestamp || this.timestamp
    this.count = timestamp === this.timestamp ? this.count + 1 : 1
    this.timestamp = timestamp
    this.lines++
  }

  /** The last line, if {@link nodeError} is the container's own output. Such output follows a timestamp on its line. */
  get wholeLast(): string {
    const isOpen = !this.last.endsWith('\n') && parseLogLine(this.last).timestamp !== ''
    return isOpen ? this.last + (this.nodeError ?? '') : this.last
  }

  /** Returns the node's last record if it proves that the log ends here. Otherwise, only a download can tell. */
  async confirmEnd(request: TailRequest): Promise<string | undefined> {
    const { timestamp, isPartial } = this
    const isCounted = this.count < MAX_COUNTED_LINES
    // No earlier timestamp would show where these few lines begin.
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

  /** Compares the position with the node's last two records, for a log that can no longer be requested. */
  endsWith({ lines, isWhole }: Tail): boolean {
    // One of two identical lines does not show which has been read.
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
  // A response that was cut within its last line also lacks the newline, but is unlikely to recur.
  return { lines, isWhole: hasAll && (lines.at(-1)!.endsWith('\n') || isEqualJson(lines, await read())) }
}

/** Whether a record is a line, or the end of a long one, which has its own timestamp. */
export function endsWithRecord(line: string, record: string): boolean {
  const [whole, part] = [parseLogLine(line), parseLogLine(record)]
  // Two responses can both be cut within a timestamp.
  if (line === record) return line === '' || whole.timestamp !== '' || line.endsWith('\n')
  // A record can begin within a character.
  const end = part.text.replace(/^\ufffd+/, '')
  return part.timestamp !== '' && end !== '' && end !== whole.text && whole.text.endsWith(end)
}

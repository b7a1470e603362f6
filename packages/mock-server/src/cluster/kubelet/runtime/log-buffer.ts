import type { LogOptions } from '../../../apiserver/node-runtime.ts'
import { concatBytes } from '../../../lib/concat-bytes.ts'
import { printWarning } from '../../../lib/terminal.ts'
import { NEWLINE, splitLines, toBytes } from './bytes.ts'

/** A log line, or the part of a line that one write contained. */
interface LogRecord {
  readonly time: number
  readonly data: Uint8Array
  readonly startsLine: boolean
}

/** The kubelet's default `containerLogMaxSize`. */
const MAX_LOG_BYTES = 10 * 2 ** 20
const MAX_LOG_RECORDS = 50_000

/**
 * The most recent output of one container. A client that follows the log keeps only a position in this buffer, so a
 * slow client needs no extra memory.
 */
export class LogBuffer {
  /** The records by sequence number, from `#first` up to but excluding `#next`. */
  readonly #records = new Map<number, LogRecord>()
  readonly #followers = new Set<() => void>()
  #first = 0
  #next = 0
  #size = 0
  #isAtLineStart = true
  #isClosed = false
  #hasWarned = false

  append(bytes: Uint8Array, time: number): void {
    for (const data of splitLines(bytes.length > MAX_LOG_BYTES ? bytes.slice(-MAX_LOG_BYTES) : bytes)) {
      this.#records.set(this.#next++, { time, data, startsLine: this.#isAtLineStart })
      this.#isAtLineStart = data.at(-1) === NEWLINE
      this.#size += data.length
      while (this.#size > MAX_LOG_BYTES || this.#records.size > MAX_LOG_RECORDS) {
        this.#size -= this.#records.get(this.#first)!.data.length
        this.#records.delete(this.#first++)
      }
    }
    for (const wake of this.#followers) wake()
  }

  /** Closes the log. Each follower's stream ends after it has read the remaining output. */
  close(): void {
    this.#isClosed = true
    for (const wake of this.#followers) wake()
  }

  tail(lines: number): Uint8Array {
    return this.#format(this.#tailStart(lines), {})
  }

  async *read(query: LogOptions): AsyncGenerator<Uint8Array> {
    const { signal } = query
    let position = this.#tailStart(query.tailLines ?? Infinity)
    let remaining = query.limitBytes ?? Infinity
    while (!signal.aborted) {
      if (position < this.#first) this.#warnOfSkippedLines()
      const isLast = !query.follow || this.#isClosed
      const chunk = this.#format(position, query).subarray(0, remaining)
      position = this.#next
      remaining -= chunk.length
      if (chunk.length > 0) yield chunk
      if (isLast || remaining <= 0) return
      if (position === this.#next && !this.#isClosed && !signal.aborted) await this.#changed(signal)
    }
  }

  #warnOfSkippedLines(): void {
    if (this.#hasWarned) return
    this.#hasWarned = true
    printWarning(
      'FreshRead: a followed log has skipped lines, because the simulated cluster keeps only the last 50,000 lines ' +
        'or 10 MiB of a container. Write less at once, or read faster.',
    )
  }

  #tailStart(lines: number): number {
    let position = this.#next
    for (let found = 0; found < lines && position > this.#first;) {
      if (this.#records.get(--position)!.startsLine) found++
    }
    return position
  }

  #format(from: number, { since = -Infinity, timestamps }: Partial<LogOptions>): Uint8Array {
    const chunks: Uint8Array[] = []
    for (let position = Math.max(from, this.#first); position < this.#next; position++) {
      const { time, data, startsLine } = this.#records.get(position)!
      if (time < since) continue
      if (timestamps && startsLine) chunks.push(toBytes(new Date(time).toISOString().replace('Z', '000000Z ')))
      chunks.push(data)
    }
    return concatBytes(chunks)
  }

  #changed(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#followers.delete(wake)
        signal.removeEventListener('abort', wake)
        resolve()
      }
      this.#followers.add(wake)
      signal.addEventListener('abort', wake)
    })
  }
}

import { abortable } from '../../lib/deadline.ts'
import type { LogLine } from './types.ts'

interface Batch {
  readonly lines: readonly LogLine[]
  readonly onRead: () => void
}

/** Passes lines from many writers to one reader, with backpressure: `write` resolves once its batch has been read. */
export class LineChannel {
  readonly #signal: AbortSignal
  readonly #batches: Batch[] = []
  #isClosed = false
  #wakeReader: (() => void) | undefined

  /** @param signal rejects the reader and the writers */
  constructor(signal: AbortSignal) {
    this.#signal = signal
  }

  async write(lines: readonly LogLine[]): Promise<void> {
    if (lines.length === 0) return
    const read = new Promise<void>((onRead) => this.#batches.push({ lines, onRead }))
    this.#wakeReader?.()
    await abortable(read, this.#signal)
  }

  close(): void {
    this.#isClosed = true
    this.#wakeReader?.()
  }

  async *read(): AsyncGenerator<LogLine> {
    while (this.#batches.length > 0 || !this.#isClosed) {
      const batch = this.#batches.shift()
      if (batch) {
        for (const line of batch.lines) {
          this.#signal.throwIfAborted()
          yield line
        }
        batch.onRead()
      } else {
        await abortable(new Promise<void>((resolve) => (this.#wakeReader = resolve)), this.#signal)
      }
    }
  }
}

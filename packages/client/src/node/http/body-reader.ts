import type { Readable } from 'node:stream'
import { codedError } from '../../lib/coded-error.ts'
import { onAbort } from '../../lib/signal.ts'
import type { ChunkReader } from '../../protocol/json-lines.ts'

/** A read joins buffered chunks until they reach this size. */
const BATCH_BYTES = 64 * 2 ** 10

/** The parts of reading a response that depend on its protocol. */
interface Protocol {
  /** At this many unread bytes the stream is paused, so that the server waits for the reader. Default: one batch. */
  readonly readAheadBytes?: number
  /** Whether the `length` bytes that have arrived are the whole body. Default: whether the stream has ended. */
  readonly isComplete?: (length: number) => boolean
  /** Stops the response, and releases its connection. Default: destroys the stream. */
  readonly cancel?: () => void
}

type ReadResult = Awaited<ReturnType<ChunkReader['read']>>

/**
 * Reads a response's body from a Node stream. Node destroys that stream when its connection closes, even if the body is
 * complete. This reader still returns all that has arrived, and then fails only if the body was truncated.
 */
export class BodyReader implements ChunkReader {
  readonly #stream: Readable
  readonly #signal: AbortSignal | undefined
  readonly #protocol: Protocol
  #chunks: Buffer[] = []
  #unreadBytes = 0
  #length = 0
  /** Set when no more chunks will arrive. */
  #end: { readonly error?: Error } | undefined
  #wake: (() => void) | undefined

  constructor(stream: Readable, signal: AbortSignal | undefined, protocol: Protocol = {}) {
    this.#stream = stream
    this.#signal = signal
    this.#protocol = protocol
    const removeAbortListener = onAbort(signal, () => void this.cancel())
    const finish = (error?: Error): void => {
      removeAbortListener()
      this.#finish(error)
    }
    stream.on('data', (chunk: Buffer) => this.#receive(chunk))
    stream.on('end', finish).on('error', finish).on('close', finish)
  }

  /** Returns the next chunk, or rejects with the signal's reason after an abort. Only one read may be pending. */
  async read(): Promise<ReadResult> {
    if (this.#chunks.length === 0 && !this.#end) await new Promise<void>((resolve) => (this.#wake = resolve))
    this.#signal?.throwIfAborted()
    if (this.#chunks.length > 0) return { done: false, value: this.#takeBatch() }
    if (this.#end?.error) throw this.#end.error
    return { done: true }
  }

  async cancel(): Promise<void> {
    this.#chunks = []
    const { cancel = () => this.#stream.destroy() } = this.#protocol
    if (!this.#end) cancel()
    this.#end = {}
    this.#wake?.()
  }

  #receive(chunk: Buffer): void {
    if (this.#end) return
    this.#chunks.push(chunk)
    this.#length += chunk.length
    this.#unreadBytes += chunk.length
    if (this.#isFull) this.#stream.pause()
    this.#wake?.()
  }

  get #isFull(): boolean {
    return this.#unreadBytes >= (this.#protocol.readAheadBytes ?? BATCH_BYTES)
  }

  #takeBatch(): Buffer {
    let [count, size] = [0, 0]
    while (count < this.#chunks.length && size < BATCH_BYTES) size += this.#chunks[count++]!.length
    const batch = this.#chunks.splice(0, count)
    this.#unreadBytes -= size
    if (!this.#isFull) this.#stream.resume()
    return batch.length === 1 ? batch[0]! : Buffer.concat(batch)
  }

  #finish(error: Error | undefined): void {
    if (this.#end) return
    const stream = this.#stream
    // Drain the stream's buffer, because a destroyed stream no longer emits the data that it holds.
    stream.removeAllListeners('data')
    for (let chunk = stream.read(); chunk; chunk = stream.read()) this.#receive(chunk as Buffer)
    const isComplete = this.#protocol.isComplete?.(this.#length) ?? stream.readableEnded
    this.#end = isComplete ? {} : { error: error ?? closedEarly() }
    this.#wake?.()
  }
}

export function closedEarly(): Error {
  return codedError('ECONNRESET', 'it was closed before the response was complete')
}

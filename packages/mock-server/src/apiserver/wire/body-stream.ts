import { toError } from '@freshread/core/apiserver'
import { concatBytes } from '../../lib/concat-bytes.ts'
import type { BodySink, BodyStream } from './message.ts'

/** The chunk size of a streamed body. It is large enough to make the overhead per chunk negligible. */
export const CHUNK_BYTES: number = 256 * 1024

/**
 * A body that produces its chunks on demand and respects backpressure. If the producer throws, the connection is
 * broken, so that the client cannot mistake a truncated body for a complete one.
 */
export class ChunkedBody implements BodyStream {
  readonly length: number | undefined
  readonly #chunks: Iterator<Uint8Array>
  readonly #onSent: ((chunk: Uint8Array) => void) | undefined
  #sink: BodySink | undefined

  /**
   * @param onSent called with each chunk that the sink has finished sending, so that the chunk can be reused. Some
   *   sinks never call it
   * @param length the total size of the body in bytes, if known in advance
   */
  constructor(chunks: Iterable<Uint8Array>, onSent?: (chunk: Uint8Array) => void, length?: number) {
    this.length = length
    this.#chunks = chunks[Symbol.iterator]()
    this.#onSent = onSent
  }

  start(sink: BodySink): void {
    this.#sink = sink
    this.drain()
  }

  drain(): void {
    const sink = this.#sink
    if (!sink) return
    const onSent = this.#onSent
    try {
      for (;;) {
        const { done, value } = this.#chunks.next()
        if (done) {
          this.#sink = undefined
          sink.end()
          return
        }
        const wantsMore = sink.write(value, onSent && (() => onSent(value)))
        if (!wantsMore || this.#sink === undefined) return
      }
    } catch (error) {
      this.#sink = undefined
      sink.fail(toError(error))
    }
  }

  cancel(): void {
    this.#sink = undefined
  }
}

/** Reads a whole streamed body. Rejects if the stream fails. */
export function readWhole(body: BodyStream): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    const chunks: Uint8Array[] = []
    body.start({
      write(chunk, onSent) {
        // If the producer passed `onSent`, it reuses the chunk's memory after that call, so keep a copy of the chunk.
        chunks.push(onSent === undefined ? chunk : chunk.slice())
        onSent?.()
        return true
      },
      end: () => resolve(concatBytes(chunks)),
      fail: reject,
    })
  })
}

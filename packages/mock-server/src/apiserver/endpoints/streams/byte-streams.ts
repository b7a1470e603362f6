import { onAbort } from '@freshread/core/apiserver'
import { MAX_BACKLOG_BYTES } from './produced-body.ts'

/**
 * The maximum payload of one message. Upstream's limit is the buffer size of Go's `io.Copy`, and clients do not expect
 * larger messages.
 */
const MESSAGE_BYTES = 32 * 1024

/** Buffers the bytes of a source that cannot be paused, and exposes them as a ReadableStream. */
export class ByteQueue {
  readonly readable: ReadableStream<Uint8Array>
  #controller: ReadableStreamDefaultController<Uint8Array> | undefined

  constructor() {
    this.readable = new ReadableStream<Uint8Array>(
      {
        start: (controller) => void (this.#controller = controller),
        cancel: () => void (this.#controller = undefined),
      },
      { highWaterMark: MAX_BACKLOG_BYTES, size: (chunk) => chunk.length },
    )
  }

  /** Appends a chunk, or discards it if the queue is closed. Throws if `MAX_BACKLOG_BYTES` are already unread. */
  push(chunk: Uint8Array): void {
    if (this.#controller === undefined || chunk.length === 0) return
    if (this.#controller.desiredSize! <= 0) throw new Error('The container stopped reading')
    this.#controller.enqueue(chunk)
  }

  close(): void {
    this.#controller?.close()
    this.#controller = undefined
  }

  fail(error: unknown): void {
    this.#controller?.error(error)
    this.#controller = undefined
  }
}

export function splitIntoMessages(data: Uint8Array): Uint8Array[] {
  const length = Math.ceil(data.length / MESSAGE_BYTES)
  return Array.from({ length }, (_, index) => data.subarray(index * MESSAGE_BYTES, (index + 1) * MESSAGE_BYTES))
}

/** Passes each chunk to `write`. If the signal aborts, the source is cancelled and the promise rejects. */
export function copy(
  source: ReadableStream<Uint8Array>,
  write: (chunk: Uint8Array) => Promise<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const reader = source.getReader()
  const cancel = (): void => void reader.cancel().catch(() => undefined)
  const pump = async (): Promise<void> => {
    for (let next = await reader.read(); !next.done; next = await reader.read()) await write(next.value)
  }
  return untilAborted(pump(), signal).finally(cancel)
}

/** Settles as `work` does, or rejects as soon as the signal aborts. */
export function untilAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const unsubscribe = onAbort(signal, () => reject(new Error('connection reset by peer')))
    void work.then(resolve, reject).finally(unsubscribe)
  })
}

import { yieldMacrotask } from '@freshread/core/apiserver'
import type { BodySink, BodyStream } from '../apiserver/wire/message.ts'

/**
 * A watch's client may fall this many bytes behind, not counting the initial events. The socket buffers of a real watch
 * hold about as much.
 */
const MAX_UNREAD_BYTES = 4 * 1024 * 1024
/**
 * A client that exceeds `MAX_UNREAD_BYTES` must read something within this many event loop turns, or its watch is
 * ended.
 */
const GRACE_TURNS = 3

type Chunk = Uint8Array<ArrayBuffer>

const stallChecks = new Set<Promise<void>>()

/**
 * Returns a promise that resolves when all running checks for stalled watch clients have finished, or undefined if none
 * is running. The server awaits it before each request. Otherwise an in-process loop of writes would never yield to the
 * event loop, so the client could not read and the check could not finish.
 */
export function pendingStallChecks(): Promise<unknown> | undefined {
  return stallChecks.size === 0 ? undefined : Promise.all(stallChecks)
}

/**
 * Adapts a watch to a ReadableStream. If the client stops reading, the body ends instead of applying backpressure.
 * Backpressure would make the watch cache wait for this watcher until a timer fires. Under fake timers that timer never
 * fires, so all watchers would stall.
 *
 * @param request the stream keeps a reference to the whole request, because Node's Request stops forwarding aborts to
 *   its `signal` once it is garbage collected
 * @param unreadDownstream returns the number of bytes that have left the stream but have not reached the client
 */
export function readableBody(
  body: BodyStream,
  request: Pick<Request, 'signal'>,
  unreadDownstream: () => number = () => 0,
): ReadableStream<Chunk> {
  const source = new BodySource(body, request, unreadDownstream)
  return new ReadableStream<Chunk>(source, { highWaterMark: 0, size: (chunk) => chunk.length })
}

/**
 * Adapts a body other than a watch to a ReadableStream. It applies backpressure, so that even a slow client receives
 * the whole log or proxied response.
 */
export function pacedBody(body: BodyStream, request: Pick<Request, 'signal'>): ReadableStream<Chunk> {
  const source = new BodySource(body, request, () => 0, true)
  return new ReadableStream<Chunk>(source, { highWaterMark: MAX_UNREAD_BYTES, size: (chunk) => chunk.length })
}

/**
 * Prepends an empty chunk to a body. Some hosts send the response headers only with the first chunk, so without it a
 * watch with no events would appear to hang.
 */
export function withEmptyFirstChunk(body: BodyStream): BodyStream {
  return {
    start(sink) {
      sink.write(new Uint8Array(0))
      body.start(sink)
    },
    drain: () => body.drain(),
    cancel: () => body.cancel(),
  }
}

class BodySource implements BodySink {
  readonly #body: BodyStream
  readonly #request: Pick<Request, 'signal'>
  readonly #unreadDownstream: () => number
  readonly #isPaced: boolean
  #controller!: ReadableStreamDefaultController<Chunk>
  #written = 0
  #limit = Infinity
  #isChecking = false
  #isDone = false

  constructor(body: BodyStream, request: Pick<Request, 'signal'>, unreadDownstream: () => number, isPaced = false) {
    this.#isPaced = isPaced
    this.#body = body
    this.#request = request
    this.#unreadDownstream = unreadDownstream
  }

  start(controller: ReadableStreamDefaultController<Chunk>): void {
    this.#controller = controller
    const { signal } = this.#request
    if (signal.aborted) return this.#abort()
    signal.addEventListener('abort', this.#abort)
    this.#body.start(this)
    this.#limit = this.#written + MAX_UNREAD_BYTES
  }

  pull(): void {
    if (this.#isPaced) this.#body.drain()
  }

  cancel(): void {
    if (this.#finish()) this.#body.cancel()
  }

  write(chunk: Uint8Array): boolean {
    if (this.#isDone) return true
    this.#controller.enqueue(chunk as Chunk)
    if (this.#isPaced) return this.#controller.desiredSize! > 0
    this.#written += chunk.length
    if (!this.#isChecking && this.#unread > this.#limit) {
      const check: Promise<void> = this.#endIfStalled().finally(() => stallChecks.delete(check))
      stallChecks.add(check)
    }
    return true
  }

  end(): void {
    if (this.#finish()) this.#controller.close()
  }

  fail(error: unknown): void {
    if (this.#finish()) this.#controller.error(error)
  }

  get #unread(): number {
    return this.#unreadDownstream() - (this.#controller.desiredSize ?? 0)
  }

  async #endIfStalled(): Promise<void> {
    this.#isChecking = true
    const read = this.#written - this.#unread
    for (let turn = 0; turn < GRACE_TURNS; turn++) await yieldMacrotask()
    this.#isChecking = false
    if (this.#written - this.#unread > read) return
    this.end()
    this.#body.cancel()
  }

  readonly #abort = (): void => {
    this.fail(this.#request.signal.reason)
    this.#body.cancel()
  }

  /** Marks the stream as ended and removes the abort listener. Returns false if the stream had already ended. */
  #finish(): boolean {
    if (this.#isDone) return false
    this.#isDone = true
    this.#request.signal.removeEventListener('abort', this.#abort)
    return true
  }
}

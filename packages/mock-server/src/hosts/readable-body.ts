import { yieldMacrotask } from '@freshread/core/apiserver'
import type { BodySink, BodyStream } from '../apiserver/wire/message.ts'

/** The unread bytes allowed for a watch, beyond its initial events. The socket buffers of a real watch hold about as much. */
const MAX_UNREAD_BYTES = 4 * 1024 * 1024
/** A client that exceeds the limit must read something within this many event loop turns, or its watch is ended. */
const GRACE_TURNS = 3

type Chunk = Uint8Array<ArrayBuffer>

const stallChecks = new Set<Promise<void>>()

/**
 * Returns a promise while any watch exceeds its limit of unread bytes. Writes await it, because an in-process loop of
 * writes never yields to the event loop, so the client could not read and a stall could not be detected.
 */
export function pendingStallChecks(): Promise<unknown> | undefined {
  return stallChecks.size === 0 ? undefined : Promise.all(stallChecks)
}

/**
 * Adapts a watch to a ReadableStream. If the client stops reading, the body ends instead of applying backpressure. With
 * backpressure, the watch cache would wait on a timer for that watcher, which under fake timers stalls all watchers.
 *
 * @param request is retained, because Node's Request stops following its caller's signal once it is garbage collected
 * @param unreadDownstream bytes that have left the stream but not reached the client
 */
export function readableBody(
  body: BodyStream,
  request: Pick<Request, 'signal'>,
  unreadDownstream: () => number = () => 0,
): ReadableStream<Chunk> {
  const source = new BodySource(body, request, unreadDownstream)
  return new ReadableStream<Chunk>(source, { highWaterMark: 0, size: (chunk) => chunk.length })
}

/** Adapts a body other than a watch, with backpressure, so that a slow client receives a whole log or proxied response. */
export function pacedBody(body: BodyStream, request: Pick<Request, 'signal'>): ReadableStream<Chunk> {
  const source = new BodySource(body, request, () => 0, true)
  return new ReadableStream<Chunk>(source, { highWaterMark: MAX_UNREAD_BYTES, size: (chunk) => chunk.length })
}

/** Starts a body with an empty chunk. Some hosts send the headers only with a chunk, so a quiet watch would look hung. */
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

  /** Returns false if the stream had already ended. */
  #finish(): boolean {
    if (this.#isDone) return false
    this.#isDone = true
    this.#request.signal.removeEventListener('abort', this.#abort)
    return true
  }
}

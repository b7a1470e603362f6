import { yieldMacrotask } from '@freshread/core/apiserver'
import type { BodySink, BodyStream } from '../apiserver/wire/message.ts'

/** How far a watcher may fall behind, not counting its initial events. Socket buffers give a real one about as much. */
const MAX_UNREAD_BYTES = 4 * 1024 * 1024
/** Turns of the event loop in which a client that is too far behind must read something. */
const GRACE_TURNS = 3

type Chunk = Uint8Array<ArrayBuffer>

const stallChecks = new Set<Promise<void>>()

/**
 * Returns a promise while a watch is over its limit. Writers wait for it: an in-process loop of writes never yields the
 * event loop, so the client could neither read nor be found stalled.
 */
export function pendingStallChecks(): Promise<unknown> | undefined {
  return stallChecks.size === 0 ? undefined : Promise.all(stallChecks)
}

/**
 * Adapts a watch to a ReadableStream. It ends the body if the client stops reading, instead of applying
 * backpressure: the cache would wait for that watcher on a timer, which stalls all others under fake time.
 *
 * @param request is retained, because Node's Request stops following its caller's signal once it is collected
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

/** Adapts any other body, with backpressure: a slow client must still receive all of a log or a proxied response. */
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

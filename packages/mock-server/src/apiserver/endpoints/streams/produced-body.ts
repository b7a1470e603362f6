import { onAbort, toError } from '@freshread/core/apiserver'
import type { BodySink, BodyStream } from '../../wire/message.ts'

/** A connection is dropped if the client or the container leaves more than this many bytes unread. */
export const MAX_BACKLOG_BYTES: number = 256 * 1024 * 1024

export interface Output {
  /** Sends a chunk immediately, and resolves when the client can accept more. Never rejects. */
  readonly write: (chunk: Uint8Array) => Promise<void>
  /** Aborts when the stream is over. Later writes are discarded. */
  readonly signal: AbortSignal
}

/** A response body that an async function writes. The body ends when the function returns, and fails if it throws. */
export class ProducedBody implements BodyStream {
  readonly #produce: (output: Output) => Promise<void>
  readonly #over: AbortController
  #sink: BodySink | undefined
  #drained: PromiseWithResolvers<void> | undefined
  #backlog = 0
  #failure: Error | undefined

  /** @param over is aborted when the body ends, fails or is cancelled, even if the body never started */
  constructor(produce: (output: Output) => Promise<void>, over: AbortController = new AbortController()) {
    this.#produce = produce
    this.#over = over
  }

  start(sink: BodySink): void {
    const { signal } = this.#over
    if (this.#failure) return sink.fail(this.#failure)
    if (signal.aborted) return
    this.#sink = sink
    this.#produce({ write: (chunk) => this.#write(chunk), signal }).then(
      () => this.#release()?.end(),
      (error: unknown) => this.fail(toError(error)),
    )
  }

  drain(): void {
    this.#drained?.resolve()
    this.#drained = undefined
    this.#backlog = 0
  }

  cancel(): void {
    this.#release()
  }

  fail(error: Error): void {
    this.#failure = error
    this.#release()?.fail(error)
  }

  /** Fails the body when `signal` aborts, even if the body has not started yet. */
  failOn(signal: AbortSignal, message: string): void {
    const unsubscribe = onAbort(signal, () => this.fail(new Error(message)))
    onAbort(this.#over.signal, unsubscribe)
  }

  async #write(chunk: Uint8Array): Promise<void> {
    if (this.#sink?.write(chunk) !== false || this.#over.signal.aborted) return
    this.#backlog += chunk.length
    if (this.#backlog > MAX_BACKLOG_BYTES) return this.fail(new Error('The client stopped reading'))
    await (this.#drained ??= Promise.withResolvers()).promise
  }

  #release(): BodySink | undefined {
    const sink = this.#sink
    this.#sink = undefined
    this.#over.abort()
    this.drain()
    return sink
  }
}

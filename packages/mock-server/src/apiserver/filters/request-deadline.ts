import type { Clock, TimerHandle } from '@freshread/core'
import { newTimeoutError } from '@freshread/core/apiserver'
import type { KubeResponse } from '../wire/message.ts'
import type { ResponseContext } from '../wire/response-context.ts'
import { respondError, respondTimeout } from '../wire/status.ts'

/** Milliseconds that a write may take (`pkg/endpoints/handlers/rest.go: requestTimeoutUpperBound`). */
export const WRITE_TIMEOUT_MS = 34_000

const WRITES: ReadonlySet<string> = new Set(['create', 'update', 'patch', 'delete'])

/**
 * The time that one request has. When it is over the request is answered 504, and its signal aborts, so that nothing
 * is done of it later.
 */
export class RequestDeadline {
  readonly #clock: Clock
  #timer: TimerHandle
  readonly #late: Promise<KubeResponse>
  readonly #abort = new AbortController()

  /**
   * Begins to count; {@link RequestDeadline.enforce} has to follow.
   *
   * @param ms the request's own limit
   * @param signal the client's
   */
  constructor(clock: Clock, context: ResponseContext, verb: string, ms: number, signal: AbortSignal) {
    this.#clock = clock
    const isWrite = WRITES.has(verb) && WRITE_TIMEOUT_MS < ms
    this.#late = new Promise((resolve) => {
      this.#timer = clock.setTimeout(
        () => {
          resolve(isWrite ? respondError(context, writeTimeout()) : respondTimeout(context))
          this.#abort.abort(new Error('context deadline exceeded'))
        },
        isWrite ? WRITE_TIMEOUT_MS : ms,
      )
    })
    if (signal.aborted) this.#abort.abort(signal.reason)
    signal.addEventListener('abort', () => this.#abort.abort(signal.reason), { signal: this.#abort.signal })
  }

  get signal(): AbortSignal {
    return this.#abort.signal
  }

  /** What comes first: the work's result, or the answer that says that it is too late. */
  async enforce<T>(work: Promise<T>): Promise<T | KubeResponse> {
    try {
      return await Promise.race([this.#late, work])
    } finally {
      this.#clock.clearTimeout(this.#timer)
    }
  }
}

/** `pkg/endpoints/handlers/finisher/finisher.go` */
function writeTimeout(): Error {
  return newTimeoutError('request did not complete within requested timeout - context deadline exceeded', 0)
}

import type { Clock, TimerHandle } from '@freshread/core'
import { newTimeoutError } from '@freshread/core/apiserver'
import type { KubeResponse } from '../wire/message.ts'
import type { RequestContext } from '../request/request-context.ts'
import { respondError, respondTimeout } from '../wire/status.ts'
import { refusedByTimeoutFilter, requestTimeout } from './request-timeout.ts'

/** The maximum duration of a write, in milliseconds (`pkg/endpoints/handlers/rest.go: requestTimeoutUpperBound`). */
export const WRITE_TIMEOUT_MS = 34_000

const WRITES: ReadonlySet<string> = new Set(['create', 'update', 'patch', 'delete'])

/**
 * The deadline of one request. When the deadline expires, the client gets a 504. The request's signal also aborts, so
 * that the handler stops instead of completing the request later.
 */
export class RequestDeadline {
  readonly #clock: Clock
  readonly #timer: TimerHandle
  readonly #response = Promise.withResolvers<KubeResponse>()
  readonly #abort = new AbortController()

  /**
   * Starts the timer. The caller must then call {@link RequestDeadline.enforce}, which clears the timer when it is
   * done.
   *
   * @param signal aborts when the client cancels the request
   * @throws a 400 if the request's `timeout` is invalid
   */
  constructor(clock: Clock, call: RequestContext, signal: AbortSignal) {
    const { request, info, context } = call
    const ms = timeoutOf(call)
    this.#clock = clock
    const isWrite = WRITES.has(info.verb) && WRITE_TIMEOUT_MS < ms
    this.#timer = clock.setTimeout(
      () => {
        if (!isWrite) refusedByTimeoutFilter.add(request.signal)
        this.#response.resolve(isWrite ? respondError(context, writeTimeout()) : respondTimeout(context))
        this.#abort.abort(new Error('context deadline exceeded'))
      },
      isWrite ? WRITE_TIMEOUT_MS : ms,
    )
    if (signal.aborted) this.#abort.abort(signal.reason)
    signal.addEventListener('abort', () => this.#abort.abort(signal.reason), { signal: this.#abort.signal })
  }

  get signal(): AbortSignal {
    return this.#abort.signal
  }

  /** Returns the result of `work`, or the 504 response if the deadline expires first. */
  async enforce(work: Promise<KubeResponse>): Promise<KubeResponse> {
    work.then(this.#response.resolve, this.#response.reject)
    try {
      return await this.#response.promise
    } finally {
      this.#clock.clearTimeout(this.#timer)
    }
  }
}

function timeoutOf({ request, context }: RequestContext): number {
  try {
    return requestTimeout(context.query)
  } catch (error) {
    refusedByTimeoutFilter.add(request.signal)
    throw error
  }
}

/** The error for a write that timed out (`pkg/endpoints/handlers/finisher/finisher.go`). */
function writeTimeout(): Error {
  return newTimeoutError('request did not complete within requested timeout - context deadline exceeded', 0)
}

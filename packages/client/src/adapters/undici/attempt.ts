import { Readable } from 'node:stream'

// undici's interceptor API is described structurally, so that any copy of undici fits.

export type UndiciHeaders = Record<string, string | string[] | undefined>

export interface DispatchOptions {
  readonly origin?: string | URL
  readonly path: string
  readonly method: string
  readonly headers?: object | null
  readonly body?: unknown
  readonly query?: object | undefined
  readonly upgrade?: unknown
  readonly signal?: object | null
  readonly headersTimeout?: number | null
}

export interface DispatchController {
  rawHeaders?: unknown
  abort(reason: unknown): void
  pause(): void
  resume(): void
}

export interface DispatchHandler {
  onRequestStart?(controller: DispatchController, context: unknown): void
  onResponseStart?(controller: DispatchController, status: number, headers: UndiciHeaders, statusText?: string): void
  onResponseData?(controller: DispatchController, chunk: Buffer): void
  onResponseEnd?(controller: DispatchController, trailers: UndiciHeaders): void
  onResponseError?(controller: DispatchController, error: Error): void
}

export type Dispatch = (options: DispatchOptions, handler: DispatchHandler) => boolean

export interface UndiciResponse {
  readonly status: number
  readonly statusText: string | undefined
  readonly headers: UndiciHeaders
  readonly rawHeaders: unknown
  readonly body: Readable
  /** Filled in when the body ends. */
  readonly trailers: UndiciHeaders
}

const refusals = new WeakSet<object>()

/** Whether an attempt was never sent because its dispatcher had been closed. */
export function wasRefused(error: unknown): boolean {
  return refusals.has(error as object)
}

/** Dispatches one request and resolves when its headers arrive. The body applies backpressure to the connection. */
export function sendAttempt(
  dispatch: Dispatch,
  options: DispatchOptions,
  signal: AbortSignal,
): Promise<UndiciResponse> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted()
    let upstream: DispatchController | undefined
    const trailers: UndiciHeaders = {}
    const body = new Readable({ read: () => upstream?.resume() }).on('error', reject)
    const abort = (): void => {
      upstream?.abort(signal.reason)
      body.destroy(signal.reason as Error)
    }
    signal.addEventListener('abort', abort)
    body.on('close', () => {
      signal.removeEventListener('abort', abort)
      // Frees the connection of a body that was abandoned.
      upstream?.abort(body.errored ?? undefined)
    })
    dispatch(options, {
      onRequestStart(controller) {
        upstream = controller
        if (signal.aborted) abort()
      },
      onResponseStart(controller, status, headers, statusText) {
        if (status >= 200) resolve({ status, statusText, headers, rawHeaders: controller.rawHeaders, body, trailers })
      },
      onResponseData(controller, chunk) {
        if (!body.push(chunk)) controller.pause()
      },
      onResponseEnd(_, received) {
        upstream = undefined
        Object.assign(trailers, received)
        body.push(null)
      },
      onResponseError(_, error: Error & { code?: unknown }) {
        if (!upstream && (error?.code === 'UND_ERR_CLOSED' || error?.code === 'UND_ERR_DESTROYED')) refusals.add(error)
        upstream = undefined
        body.destroy(error)
      },
    })
  })
}

/** The controller that the caller's handler receives. It spans all attempts and the waits between them. */
export class CallerController implements DispatchController {
  rawHeaders: unknown = null
  paused = false
  readonly #abort = new AbortController()
  readonly signal: AbortSignal = this.#abort.signal
  #onResume: (() => void) | undefined

  get aborted(): boolean {
    return this.signal.aborted
  }

  get reason(): unknown {
    return this.signal.reason ?? null
  }

  abort(reason: unknown): void {
    this.#abort.abort(reason)
    this.resume()
  }

  pause(): void {
    this.paused = !this.aborted
  }

  resume(): void {
    this.paused = false
    this.#onResume?.()
  }

  /** Resolves when the handler accepts more data, and rejects if it has aborted. */
  async ready(): Promise<void> {
    if (this.paused) await new Promise<void>((resolve) => (this.#onResume = resolve))
    this.signal.throwIfAborted()
  }
}

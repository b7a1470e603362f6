// Transports without sockets, so that a fake clock controls every delay.
import type { Clock } from '@freshread/client'
import { type AxiosAdapter, AxiosError, type InternalAxiosRequestConfig, getAdapter } from 'axios'
import { Dispatcher, errors } from 'undici'

export type Fetch = (input: Request | URL | string, init?: RequestInit) => Promise<Response>

/** Runs `send` with a signal that aborts with `parent`, or with `reason` after `ms`. */
export async function within<T>(
  clock: Clock,
  { ms, reason, parent }: { ms: number | null | undefined; reason?: unknown; parent?: AbortSignal | undefined },
  send: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const timeout = new AbortController()
  const timer = ms ? clock.setTimeout(() => timeout.abort(reason), ms) : undefined
  try {
    return await send(parent ? AbortSignal.any([parent, timeout.signal]) : timeout.signal)
  } catch (error) {
    timeout.signal.throwIfAborted()
    throw error
  } finally {
    if (timer !== undefined) clock.clearTimeout(timer)
  }
}

/** Wraps axios's fetch adapter so that its `timeout` runs on `clock`. */
export function axiosAdapter(fetch: Fetch, clock: Clock): AxiosAdapter {
  const send = (getAdapter as (name: string, config: object) => AxiosAdapter)('fetch', { env: { fetch } })
  return (config) => {
    const reason = new AxiosError(`timeout of ${config.timeout}ms exceeded`, AxiosError.ECONNABORTED, config)
    const limits = { ms: config.timeout, reason, parent: config.signal as AbortSignal | undefined }
    return within(clock, limits, (signal) => send({ ...config, timeout: 0, signal } as InternalAxiosRequestConfig))
  }
}

/** An undici dispatcher that sends through `fetch`, and runs `headersTimeout` on the injected clock. */
export class FetchDispatcher extends Dispatcher {
  readonly #fetch: Fetch
  readonly #clock: Clock

  constructor(fetch: Fetch, clock: Clock) {
    super()
    this.#fetch = fetch
    this.#clock = clock
  }

  override dispatch(options: Dispatcher.DispatchOptions, handler: Dispatcher.DispatchHandler): boolean {
    const aborted = new AbortController()
    const abort = (reason: unknown): void => aborted.abort(reason)
    const controller = { abort, pause() {}, resume() {} } as Dispatcher.DispatchController
    handler.onRequestStart?.(controller, undefined)
    const { origin, path, method, headers, body, headersTimeout } = options
    const limits = { ms: headersTimeout, reason: new errors.HeadersTimeoutError(), parent: aborted.signal }
    const init = { method, headers, body } as RequestInit
    within(this.#clock, limits, (signal) => this.#fetch(String(origin) + path, { ...init, signal }))
      .then(async (response) => {
        handler.onResponseStart?.(controller, response.status, Object.fromEntries(response.headers))
        handler.onResponseData?.(controller, Buffer.from(await response.arrayBuffer()))
        handler.onResponseEnd?.(controller, {})
      })
      .catch((error: Error) => handler.onResponseError?.(controller, error))
    return true
  }
}

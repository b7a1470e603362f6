import type { AxiosError, AxiosHeaders } from 'axios'
import { anySignal } from '../../../lib/any-signal.ts'
import { startTimer, systemClock } from '../../../lib/clock.ts'
import { nodeModule } from '../../../lib/platform.ts'
import type { ConnectionResponse } from '../../connection.ts'
import type { BareInstance, Config } from '../attempt.ts'
import { errorClassesOf } from '../errors.ts'
import type { AxiosResult } from '../response.ts'
import { dataOf } from './data.ts'
import { TIMED_OUT, toAttemptError } from './errors.ts'
import { isForNode } from './options.ts'
import { progressReporter } from './progress.ts'
import { uploadSizes } from './request.ts'

type Response = AxiosResult['response']

/** Sends one attempt. `timeout` covers the whole response, or only the headers of a stream. */
export async function sendAttempt(
  config: Config,
  bare: BareInstance,
  url: string,
  given: AbortSignal,
  send: (signal: AbortSignal) => Promise<ConnectionResponse>,
): Promise<AxiosResult> {
  const { validateStatus, onUploadProgress } = config
  const timeout = Number(config.timeout) ? new AttemptTimeout(Number(config.timeout), given) : undefined
  const signal = timeout?.signal ?? given
  const request = new SentRequest(config.method!, url)
  let response: Response | undefined
  try {
    const reply = await send(signal)
    const size = uploadSizes.get(config)
    if (onUploadProgress && size !== undefined) progressReporter(onUploadProgress, 'upload', size)(size)
    request.responseURL = reply.redirectedTo ?? url
    response = responseOf(reply, config, request)
    // In Node, the timeout of a body counts only its silences, so a long download succeeds.
    const onChunk = isForNode(config) ? timeout?.extend : undefined
    onChunk?.()
    response.data = await dataOf(reply, config, bare, onChunk)
  } catch (error) {
    throw await toAttemptError(error, { signal, config, bare, request, response })
  } finally {
    timeout?.stop()
  }
  const { status } = response
  if (!status || !validateStatus || validateStatus(status)) return { response }
  const { AxiosError } = await errorClassesOf(bare)
  const code = status >= 400 && status < 500 ? 'ERR_BAD_REQUEST' : 'ERR_BAD_RESPONSE'
  const error: AxiosError = new AxiosError(`Request failed with status code ${status}`, code, config, request, response)
  return { response, error }
}

function responseOf({ head, status }: ConnectionResponse, config: Config, request: SentRequest): Response {
  const HeadersClass = config.headers.constructor as typeof AxiosHeaders
  const headers = new HeadersClass(head.headers as AxiosHeaders)
  let { statusText = '' } = head
  if (isForNode(config)) {
    // Node's adapter removes this header when it decompresses.
    if (/^(x-gzip|gzip|deflate|br|zstd)$/i.test(String(head.headers['content-encoding'])))
      headers.delete('content-encoding')
    // That adapter also uses HTTP/1.1, whose responses have a reason phrase.
    statusText ||= nodeModule<{ STATUS_CODES: Record<number, string> }>('node:http')?.STATUS_CODES[status] ?? ''
  }
  return { data: undefined, status, statusText, headers, config, request }
}

/** The members of a `ClientRequest` or an XHR that programs commonly read from `response.request`. */
class SentRequest {
  readonly method: string
  responseURL: string
  readonly #url: string

  constructor(method: string, url: string) {
    this.method = method.toUpperCase()
    this.responseURL = this.#url = url
  }

  get path(): string {
    const { pathname, search } = new URL(this.#url)
    return pathname + search
  }

  get host(): string {
    return new URL(this.#url).hostname
  }

  get protocol(): string {
    return new URL(this.#url).protocol
  }

  get res(): { readonly responseUrl: string } {
    return { responseUrl: this.responseURL }
  }
}

/** axios's `timeout` for one attempt. Its signal aborts with {@link TIMED_OUT}. */
class AttemptTimeout {
  readonly signal: AbortSignal
  /** Cancels the timer. The signal still follows the call's. */
  stop: () => void
  readonly #ms: number
  #extendedAt: number | undefined

  constructor(ms: number, parent: AbortSignal) {
    const { signal, abort } = anySignal([parent])
    const onTimer = (): void => {
      const leftMs = (this.#extendedAt ?? -Infinity) + this.#ms - performance.now()
      this.#extendedAt = undefined
      if (leftMs > 0) this.stop = startTimer(systemClock, onTimer, leftMs)
      else abort(TIMED_OUT)
    }
    this.signal = signal
    this.#ms = ms
    this.stop = startTimer(systemClock, onTimer, ms)
  }

  /** Grants the whole time again. This only notes the time, which is cheaper than a new timer for each chunk. */
  readonly extend = (): void => void (this.#extendedAt = performance.now())
}

import { type Fetch, wrapFetch } from '../adapters/fetch.ts'
import { responseText } from '../adapters/streams.ts'
import { withoutBodyTimeout } from '../adapters/undici-internals.ts'
import { abortable, withDeadline } from '../lib/deadline.ts'
import { messageOf } from '../lib/platform.ts'
import { standardSignal } from '../lib/signal.ts'
import { selectCluster } from '../protocol/cluster.ts'
import type { ByteStream } from '../protocol/json-lines.ts'
import { parseJson, stringifyJson } from '../protocol/json.ts'
import { baseUrl } from '../protocol/request-path.ts'
import type { FreshReadSession } from '../session/fresh-read-session.ts'
import { sessionOptions } from './call-options.ts'
import { trackStream } from './connection-limit.ts'
import type { HeaderSource } from './header-source.ts'
import { KubeError, excerpt, isNotFound, responseError } from './kube-error.ts'
import type { CallOptions, KubeRequest } from './kube-request.ts'
import { requestTarget } from './paths.ts'
import { webSocketLogFetch, webSocketWatchFetch } from './websocket-fetch.ts'
import { HandshakeError, type WebSocketConnection, type WebSocketFactory, connectWebSocket } from './websocket.ts'

interface TransportOptions {
  readonly baseURL: string
  readonly session: FreshReadSession
  readonly headerSource: HeaderSource
  /** Sends through the session. */
  readonly fetch: Fetch
  readonly webSocket: WebSocketFactory
  readonly watchTransport: 'fetch' | 'websocket'
}

/** JSON allows these unescaped, but YAML rejects them or reads them as line breaks. */
const UNSAFE_IN_YAML = /[\x7f-\x9f\u2028\u2029\ufffe\uffff]/g

/** Sends a `KubeClient`'s requests over HTTP or WebSocket, and throws error responses as `KubeError`. */
export class Transport {
  readonly #options: TransportOptions
  readonly #watchFetch: Fetch
  readonly #logFetch: Fetch

  constructor(options: TransportOptions) {
    const { fetch, webSocket, session, watchTransport } = options
    this.#options = options
    const select = (overWebSocket: typeof webSocketWatchFetch): Fetch =>
      watchTransport === 'fetch' ? fetch : wrapFetch(overWebSocket(webSocket, fetch, session.options.clock), session)
    this.#watchFetch = select(webSocketWatchFetch)
    this.#logFetch = select(webSocketLogFetch)
  }

  get cluster(): string | undefined {
    const { baseURL, session, headerSource } = this.#options
    return selectCluster(
      session.options.cluster,
      `${baseURL}/api/v1/pods`,
      new Map(Object.entries(headerSource.current)),
    )
  }

  request(request: KubeRequest, options: CallOptions): Promise<object> {
    return this.#send(this.#options.fetch, request, options, async (response) => {
      const text = await responseText(response)
      // Some aggregated APIs acknowledge a delete without a body.
      if (!text && request.method === 'DELETE') return { kind: 'Status', status: 'Success', code: response.status }
      return parseObject(text, request)
    })
  }

  async stream(request: KubeRequest, options: CallOptions): Promise<ByteStream> {
    const { baseURL, session, fetch: httpFetch } = this.#options
    const { watch, follow } = request.query ?? {}
    let fetch = httpFetch
    if (watch) fetch = this.#watchFetch
    else if (follow && request.path.endsWith('/log')) fetch = this.#logFetch
    if ((watch || follow) && fetch === httpFetch && options.signal) {
      trackStream(new URL(baseURL, baseUrl()).origin, options.signal, session.options.warn)
    }
    return withoutBodyTimeout(request.path, () =>
      this.#send(fetch, request, options, async ({ body }) => body ?? new Blob([]).stream()),
    )
  }

  async upgrade(
    request: KubeRequest,
    protocols: readonly string[],
    callerSignal?: AbortSignal,
  ): Promise<WebSocketConnection> {
    const signal = standardSignal(callerSignal)
    const { baseURL, headerSource, webSocket, fetch, session } = this.#options
    const { clock } = session.options
    const url = baseURL + requestTarget(request)
    return headerSource.use(signal, async (headers) => {
      try {
        return await connectWebSocket(webSocket, { url: new URL(url, baseUrl()), protocols, headers, signal, clock })
      } catch (error) {
        if (!(error instanceof HandshakeError)) throw error
        // Without the upgrade the server runs nothing, but makes the same checks and reports their result.
        const response = await fetch(url, { method: 'GET', headers, freshRead: false, ...(signal && { signal }) })
        const refusal = await responseError(response, { method: 'GET', url: baseURL + request.path })
        throw response.ok || /upgrade request required/i.test(refusal.message) ? error : refusal
      }
    })
  }

  async #send<T>(
    fetch: Fetch,
    request: KubeRequest,
    options: CallOptions,
    read: (response: Response) => Promise<T>,
  ): Promise<T> {
    const { baseURL, session, headerSource } = this.#options
    const { method, path, accept = 'application/json', contentType = 'application/json' } = request
    const url = baseURL + requestTarget(request)
    const freshRead = sessionOptions(options)
    session.checkTimeout(options.timeoutMs)

    const exchange = async (signal: AbortSignal | undefined): Promise<T> => {
      const body = request.body === undefined ? undefined : await this.#encodeBody(request, signal)
      return headerSource.use(signal, async (headers) => {
        const response = await fetch(url, {
          method,
          headers: { ...headers, accept, ...(body !== undefined && { 'content-type': contentType }) },
          ...(body !== undefined && { body }),
          ...(signal && { signal }),
          freshRead,
        })
        if (!response.ok) throw await responseError(response, { method, url: baseURL + path })
        return read(response)
      })
    }
    // A custom fetch may ignore its signal.
    return withDeadline(
      session.options.clock,
      options,
      (signal) => abortable(exchange(signal), signal),
      () => `${method} ${path}`,
    )
  }

  async #encodeBody(
    { method, path, body, contentType }: KubeRequest,
    signal: AbortSignal | undefined,
  ): Promise<string> {
    if (typeof body === 'string') return body
    let json = stringifyJson(body)
    if (json.mayBeRounded && (method === 'PUT' || method === 'PATCH')) {
      json = stringifyJson(body, await this.#readStored(path, signal))
    }
    if (!contentType?.endsWith('yaml')) return json.text
    return json.text.replace(UNSAFE_IN_YAML, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
  }

  /** The stored object still has the digits that a cloned integer has lost. */
  async #readStored(path: string, signal: AbortSignal | undefined): Promise<object | undefined> {
    try {
      return await this.request({ method: 'GET', path }, { signal, consistent: true })
    } catch (error) {
      if (isNotFound(error)) return undefined
      if (!(error instanceof KubeError && [403, 405].includes(error.code))) throw error
      this.#options.session.options.warn(
        `FreshRead: an integer above 2^53 in ${path} may be rounded; pass it as a bigint, or allow "get" (${messageOf(error)})`,
      )
      return undefined
    }
  }
}

function parseObject(text: string, { method, path }: KubeRequest): object {
  try {
    const value = parseJson(text)
    if (typeof value === 'object' && value !== null) return value
  } catch {
    // Reported below. The parser's message could quote a Secret.
  }
  const found = /^\s*\{/.test(text) ? 'invalid or truncated JSON' : `"${excerpt(text)}"`
  throw new TypeError(
    `The response to ${method} ${path} is not a Kubernetes object; check baseURL and any proxy. Received ${found}`,
  )
}

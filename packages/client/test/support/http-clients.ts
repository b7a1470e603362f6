// Sends one kind of request through each of the five HTTP clients, for this package's tests and for `test/consistency`.
// The caller creates the client, and so chooses its transport and whether it has a session.
import { type HttpLibrary, type HttpMethod, RequestContext } from '@kubernetes/client-node'
import { type AxiosInstance, type AxiosResponse, isAxiosError } from 'axios'
import type { KubeClient } from '../../src/api/kube-client.ts'
import { KubeError } from '../../src/api/kube-error.ts'
import { type ByteStream, textOf } from '../../src/protocol/json-lines.ts'

export interface HttpRequest {
  readonly method: string
  /** The path, including the query string. */
  readonly path: string
  readonly headers?: Readonly<Record<string, string>>
  /** A string is sent unchanged, and any other value as JSON. */
  readonly body?: unknown
  readonly signal?: AbortSignal | undefined
  /** The client's own timeout option. fetch and client-node have none. */
  readonly timeoutMs?: number
  /** Marks the request as safe to retry. undici and client-node have no such option. */
  readonly idempotent?: boolean
  /** The caller reads the body as it arrives, so the client must not buffer or parse it. */
  readonly streamed?: boolean
}

export interface HttpResponse {
  readonly status: number
  /** The status is below 300, and the client has not thrown. */
  readonly ok: boolean
  /** The client's own error if it has thrown, and otherwise its result. */
  readonly native: unknown
  header(name: string): string | null | undefined
  text(): Promise<string>
  chunks(): AsyncIterable<Uint8Array>
}

/** Sends a request. Resolves for any HTTP status, and rejects only if there is no response. */
export type Send = (request: HttpRequest) => Promise<HttpResponse>

/** Whether to pass the query in the path or as a separate option. axios and `KubeClient` accept both forms. */
interface QueryPlacement {
  readonly queryIn?: 'path' | 'option'
}

type Fetch = (url: string, init: RequestInit) => Promise<Response>

export function fetchSender(baseURL: string, fetch: Fetch): Send {
  return async (request) => {
    const { method, path, signal = null, idempotent } = request
    const response = await fetch(baseURL + path, { method, signal, ...encode(request), ...callOptions(idempotent) })
    return {
      status: response.status,
      ok: response.ok,
      native: response,
      header: (name) => response.headers.get(name),
      text: () => response.text(),
      chunks: () => response.body!,
    }
  }
}

export function axiosSender(instance: AxiosInstance, { queryIn = 'path' }: QueryPlacement = {}): Send {
  return async ({ method, path, headers = {}, body, signal, timeoutMs, idempotent, streamed }) => {
    const [url = '', query] = path.split('?')
    try {
      const response = await instance.request({
        method,
        ...(queryIn === 'path' ? { url: path } : { url, params: new URLSearchParams(query) }),
        headers,
        data: body,
        ...(signal && { signal }),
        ...(timeoutMs && { timeout: timeoutMs }),
        ...(streamed && { responseType: 'stream' as const }),
        ...callOptions(idempotent),
      })
      return fromAxios(response)
    } catch (error) {
      if (!isAxiosError(error) || !error.response) throw error
      return { ...fromAxios(error.response), ok: false, native: error }
    }
  }
}

function fromAxios(response: AxiosResponse<unknown>): HttpResponse {
  const { status, headers, data } = response
  return { status, ok: true, native: response, header: (name) => headers[name] as string | undefined, ...bodyOf(data) }
}

/** The part of an undici `Dispatcher` that the tests use. It is the same in every undici version. */
export interface UndiciDispatcher {
  request(options: { origin: string; method: string; path: string }): Promise<{
    readonly statusCode: number
    readonly headers: Readonly<Record<string, unknown>>
    readonly body: AsyncIterable<Uint8Array> & { text(): Promise<string> }
  }>
}

export function undiciSender(origin: string, dispatcher: UndiciDispatcher): Send {
  return async (request) => {
    const { method, path, signal = null, timeoutMs = null, streamed } = request
    const options = { origin, method, path, signal, headersTimeout: timeoutMs, ...encode(request) }
    const response = await dispatcher.request(options)
    return {
      status: response.statusCode,
      ok: response.statusCode < 300,
      native: response,
      header: (name) => response.headers[name] as string | undefined,
      // Read the body at once unless it is streamed, because an unread body keeps its connection busy.
      ...bodyOf(streamed ? response.body : await response.body.text()),
    }
  }
}

/** @param Context the `RequestContext` of the client-node version that `library` belongs to */
export function clientNodeSender(
  baseURL: string,
  library: HttpLibrary,
  Context: typeof RequestContext = RequestContext,
): Send {
  return async (request) => {
    const { headers, body } = encode(request)
    const context = new Context(baseURL + request.path, request.method as HttpMethod)
    for (const [name, value] of Object.entries(headers)) context.setHeaderParam(name, value)
    if (body !== null) context.setBody(body)
    if (request.signal) context.setSignal(request.signal)
    const response = await library.send(context).toPromise()
    return {
      status: response.httpStatusCode,
      ok: response.httpStatusCode < 300,
      native: response,
      header: (name) => response.headers[name],
      text: () => response.body.text(),
      chunks: () => response.body.stream()!,
    }
  }
}

/** A `KubeClient` returns only a body, so every success has the status 200, and no response has headers. */
export function kubeClientSender(kube: KubeClient, { queryIn = 'path' }: QueryPlacement = {}): Send {
  return async ({ method, path: target, headers, body, streamed, ...options }) => {
    const [path = '', search] = target.split('?')
    const address =
      queryIn === 'path' ? { path: target } : { path, query: Object.fromEntries(new URLSearchParams(search)) }
    const request = { method, ...address, ...(headers && { headers }), body }
    try {
      const result: unknown = await (streamed ? kube.stream(request, options) : kube.request(request, options))
      return { status: 200, ok: true, native: result, header: () => undefined, ...bodyOf(result) }
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      return { status: error.code, ok: false, native: error, header: () => undefined, ...bodyOf(error.status) }
    }
  }
}

/** Encodes the body as JSON, for clients that do not do so themselves. */
function encode({ headers = {}, body }: HttpRequest): { headers: Record<string, string>; body: string | null } {
  if (body === undefined || typeof body === 'string') return { headers, body: body ?? null }
  return { headers: { 'Content-Type': 'application/json', ...headers }, body: JSON.stringify(body) }
}

function callOptions(idempotent: boolean | undefined): object {
  return idempotent === undefined ? {} : { freshRead: { idempotent } }
}

/** @param data a stream, text or parsed JSON */
function bodyOf(data: unknown = ''): Pick<HttpResponse, 'text' | 'chunks'> {
  if (Symbol.asyncIterator in Object(data))
    return { text: () => textOf(data as ByteStream), chunks: () => data as AsyncIterable<Uint8Array> }
  const text = typeof data === 'string' ? data : JSON.stringify(data)
  return {
    text: async () => text,
    async *chunks() {
      yield new TextEncoder().encode(text)
    },
  }
}

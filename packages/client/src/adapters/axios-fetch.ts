import { isBlob, isBytes, isWebStream, jsonOf, messageOf } from '../lib/platform.ts'
import { toJsonText } from '../protocol/json.ts'
import { onAbort } from '../lib/signal.ts'
import { MAX_BODY_SIZE, bodyTooLarge } from '../protocol/body.ts'
import { type ByteStream, textOf } from '../protocol/json-lines.ts'
import { isPassedOn, parseRequest } from '../protocol/request-path.ts'
import type { ResponseHead } from './fetch-response.ts'
import { type HttpTransport, RawResponse, type TransportRequest, rawTransport } from './http-transport.ts'
import { isNetworkFailure } from './network-error.ts'
import { isStream, toWebStream } from './streams.ts'

/** An instance of any copy of axios 1, with its ESM or CommonJS types. */
export interface AxiosLike {
  readonly defaults: {
    readonly baseURL?: string | undefined
    readonly adapter?: unknown
    readonly params?: unknown
    readonly headers?: unknown
  }
  request(config: object): Promise<unknown>
}

interface AxiosResponse extends ResponseHead {
  readonly data: unknown
}

/**
 * Returns a transport that uses an axios instance's interceptors, agents and defaults. It does not change the instance,
 * and bypasses a session attached to it.
 */
export function axiosTransport(instance: AxiosLike, baseURL: string): HttpTransport {
  const send = async (url: string, { method, headers, body, signal }: TransportRequest): Promise<RawResponse> => {
    const isStreamed = isLongRunning(method, url, baseURL)
    // axios would add a listener per request to a signal that many calls may share. A stream outlives this function.
    const own = signal && !isStreamed ? new AbortController() : undefined
    const removeAbortListener = own && onAbort(signal, () => own.abort(signal?.reason))
    const response = await requestRaw(instance, {
      ...urlConfig(instance, url),
      ...(isStreamed ? streamConfig(instance) : bufferConfig(instance)),
      method,
      headers: { ...headers },
      data: body ?? undefined,
      ...(signal && { signal: own?.signal ?? signal }),
      freshRead: false,
      'axios-retry': { retries: 0 },
    }).finally(() => {
      removeAbortListener?.()
      signal?.throwIfAborted()
    })
    return new RawResponse(headOf(response), toBody(await response.data))
  }
  return rawTransport(send, { defaultHeader: (name) => defaultHeader(instance, name) })
}

/** Returns the server's last response, even if interceptors unwrap it or replace its error with their own. */
async function requestRaw(instance: AxiosLike, config: object): Promise<AxiosResponse> {
  let last: AxiosResponse | undefined
  const transformResponse = (body: unknown, headers: AxiosResponse['headers'], status: number): unknown => {
    // An interceptor that resends the request would leave an unread stream holding its connection.
    const data = status >= 400 && isStream(body) ? textOf(body as ByteStream).catch(() => '') : body
    if (status) last = { status, headers, data }
    return jsonOf(data) ?? data
  }
  try {
    const result = (await instance.request({ ...config, transformResponse })) as AxiosResponse
    // An interceptor may have recovered from an error with a response from elsewhere.
    const isReplacement = typeof result?.status === 'number' && result.headers && result.status !== last?.status
    return isReplacement || !last ? result : last
  } catch (error) {
    if (messageOf(error) === `maxContentLength size of ${MAX_BODY_SIZE} exceeded`) throw bodyTooLarge()
    const response = last ?? (Object(error) as { response?: AxiosResponse }).response
    if (!response || response.status < 300 || isNetworkFailure(error)) throw error
    return response
  }
}

function urlConfig({ defaults }: AxiosLike, url: string): object {
  const baseURL = defaults.baseURL?.replace(/\/+$/, '')
  const target = baseURL && url.startsWith(`${baseURL}/`) ? { url: url.slice(baseURL.length) } : { url, baseURL: '' }
  return defaults.params ? { ...target, params: remainingParams(defaults.params, url) } : target
}

/** The default params, without those in the URL and those that would undo the session's choice of version. */
function remainingParams(params: object, url: string): object {
  const query = new URLSearchParams(/\?.*/.exec(url)?.[0])
  const isKept = ([name]: [string, unknown]): boolean => !query.has(name) && !/^resourceVersion(Match)?$/.test(name)
  if (Symbol.iterator in params) return new URLSearchParams([...(params as URLSearchParams)].filter(isKept))
  // axios merges a plain object with the defaults; one with another prototype replaces them.
  return Object.assign(Object.create({}) as object, Object.fromEntries(Object.entries(params).filter(isKept)))
}

function isLongRunning(method: string, url: string, baseURL: string): boolean {
  // The base may have an API path of its own.
  const request = parseRequest(method, url.replace(baseURL, 'http://server'))
  return !!request && (request.verb === 'watch' || isPassedOn(request))
}

function bufferConfig({ defaults }: AxiosLike): object {
  const { maxContentLength: limit = -1 } = defaults as { maxContentLength?: number }
  return { responseType: 'text', maxContentLength: limit < 0 ? MAX_BODY_SIZE : Math.min(limit, MAX_BODY_SIZE) }
}

/** Limits meant for ordinary responses would cut a watch short, and the xhr adapter cannot stream. */
function streamConfig({ defaults: { adapter } }: AxiosLike): object {
  const streaming = [adapter].flat().includes('xhr') && { adapter: ['http', 'fetch'] }
  return { responseType: 'stream', timeout: 0, maxContentLength: -1, ...streaming }
}

function defaultHeader({ defaults }: AxiosLike, name: string): unknown {
  const { common, ...own } = Object(defaults.headers) as { common?: object }
  return Object.entries({ ...common, ...own }).findLast(([key]) => key.toLowerCase() === name)?.[1]
}

/** A custom adapter may spell the names of headers in any case. */
function headOf({ status, statusText, headers }: AxiosResponse): ResponseHead {
  const entries = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value] as const)
  return { status, statusText, headers: Object.fromEntries(entries) }
}

/** Converts Node streams, and whatever custom adapters return. */
function toBody(data: unknown): RawResponse['body'] {
  if (isWebStream(data)) return data
  if (isStream(data)) return toWebStream(data as AsyncIterable<Uint8Array>)
  if (isBlob(data) || isBytes(data)) return new Response(data).body!
  return new TextEncoder().encode(typeof data === 'object' && data !== null ? toJsonText(data) : String(data ?? ''))
}

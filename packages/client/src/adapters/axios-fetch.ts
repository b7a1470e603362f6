import { isBlob, isBytes, isWebStream, jsonOf, messageOf } from '../lib/platform.ts'
import { toJsonText } from '../protocol/json.ts'
import { onAbort } from '../lib/signal.ts'
import { MAX_BODY_SIZE, bodyTooLarge } from '../protocol/body.ts'
import { type ByteStream, textOf } from '../protocol/json-lines.ts'
import { isPassedOn, parseRequest } from '../protocol/request-path.ts'
import { type ResponseHead, createResponse } from './fetch-response.ts'
import { describeTransport } from './fetch.ts'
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

interface RawResponse extends ResponseHead {
  readonly data: unknown
}

/**
 * Returns a `fetch` that uses an axios instance's interceptors, agents and defaults. It does not change the instance,
 * and bypasses a session attached to it.
 */
export function fetchOfAxios(instance: AxiosLike): (url: string, init: RequestInit) => Promise<Response> {
  const fetch = async (url: string, { method = 'GET', headers, body, signal }: RequestInit): Promise<Response> => {
    const isStreamed = isLongRunning(method, url)
    // axios would add a listener per request to a signal that many calls may share. A stream outlives this function.
    const own = signal && !isStreamed ? new AbortController() : undefined
    const removeAbortListener = own && onAbort(signal, () => own.abort(signal?.reason))
    const response = await requestRaw(instance, {
      ...urlConfig(instance, url),
      ...(isStreamed ? streamConfig(instance) : bufferConfig(instance)),
      method,
      headers: Object.fromEntries(new Headers(headers)),
      data: body ?? undefined,
      ...(signal && { signal: own?.signal ?? signal }),
      freshRead: false,
      'axios-retry': { retries: 0 },
    }).finally(() => {
      removeAbortListener?.()
      signal?.throwIfAborted()
    })
    return createResponse(toBody(await response.data), response)
  }
  return describeTransport(fetch, { defaultHeader: (name) => defaultHeader(instance, name) })
}

/** Returns the server's last response, even if interceptors unwrap it or replace its error with their own. */
async function requestRaw(instance: AxiosLike, config: object): Promise<RawResponse> {
  let last: RawResponse | undefined
  const transformResponse = (body: unknown, headers: RawResponse['headers'], status: number): unknown => {
    // An interceptor that resends the request would leave an unread stream holding its connection.
    const data = status >= 400 && isStream(body) ? textOf(body as ByteStream).catch(() => '') : body
    if (status) last = { status, headers, data }
    return jsonOf(data) ?? data
  }
  try {
    const result = (await instance.request({ ...config, transformResponse })) as RawResponse
    // An interceptor may have recovered from an error with a response from elsewhere.
    const isReplacement = typeof result?.status === 'number' && result.headers && result.status !== last?.status
    return isReplacement || !last ? result : last
  } catch (error) {
    if (messageOf(error) === `maxContentLength size of ${MAX_BODY_SIZE} exceeded`) throw bodyTooLarge()
    const response = last ?? (Object(error) as { response?: RawResponse }).response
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

function isLongRunning(method: string, url: string): boolean {
  const request = parseRequest(method, url)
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

/** Converts Node streams, and the parsed objects that custom adapters return. */
function toBody(data: unknown): BodyInit | null {
  if (data === undefined || data === null) return null
  if (typeof data !== 'object' || isWebStream(data) || isBlob(data) || isBytes(data)) return data as BodyInit
  return isStream(data) ? toWebStream(data as AsyncIterable<Uint8Array>) : toJsonText(data)
}

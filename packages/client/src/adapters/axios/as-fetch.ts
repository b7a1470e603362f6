import { isBlob, isBytes, isWebStream, jsonOf, messageOf } from '../../lib/platform.ts'
import { withoutCredentials } from '../../lib/without-credentials.ts'
import { toJsonText } from '../../protocol/json.ts'
import { onAbort } from '../../lib/signal.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { bodyTooLarge } from '../../protocol/body.ts'
import { type ByteStream, textOf } from '../../protocol/json-lines.ts'
import { isWrite } from '../../protocol/redirect.ts'
import { isUnstoredSubresource, parseRequest } from '../../protocol/request-path.ts'
import { cutOffError } from './cut-off.ts'
import { type Guard, lengthGuard, methodGuard } from './guards.ts'
import { skippingHttpCache } from './http-cache.ts'
import { type Agents, closeIdleSockets } from './stalled-replica.ts'
import type { ResponseHead } from '../fetch/response.ts'
import { type HttpTransport, RawResponse, type TransportRequest, rawTransport } from '../http-transport.ts'
import { isNetworkFailure, ownIfFromNetwork } from '../network-error.ts'
import { sendKeepingMethod } from '../redirected-write.ts'
import { isStream, toWebStream } from '../streams.ts'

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

/** The axios defaults that this file reads but `AxiosLike` does not declare. */
interface Defaults {
  readonly timeout?: number
  readonly maxContentLength?: number
  readonly maxRedirects?: number
  readonly fetchOptions?: { readonly redirect?: string }
  readonly transformRequest?: unknown
}

/**
 * Returns a transport that uses an axios instance's interceptors, agents and defaults. It does not change the instance,
 * and bypasses a session attached to it.
 */
export function axiosTransport(
  instance: AxiosLike,
  { baseURL, maxResponseBytes: limit }: { readonly baseURL: string; readonly maxResponseBytes: number },
): HttpTransport {
  const sendOnce = async (url: string, request: TransportRequest, followsNone = false): Promise<RawResponse> => {
    const { method, headers, body, signal, redirect, bypass } = request
    // Remove the base URL before parsing, because it may itself contain a Kubernetes API path.
    const resource = parseRequest(method, url.replace(baseURL, 'http://server'))
    const isStreamed = !!resource && (resource.verb === 'watch' || isUnstoredSubresource(resource))
    const { transformRequest = [] } = instance.defaults as Defaults
    let guard: Guard | undefined
    if (isWrite(method)) guard = methodGuard(method)
    else if (resource?.verb === 'list' && method !== 'HEAD') guard = lengthGuard(limit)
    const transforms = [guard?.transformRequest, bypass && skippingHttpCache(bypass)].filter(Boolean)
    // Give axios a new signal per request, so that its listeners do not pile up on a signal that many calls share.
    // Streams use the caller's signal directly, because they must stay abortable after this function returns.
    const own = signal && !isStreamed ? new AbortController() : undefined
    const removeAbortListener = own && onAbort(signal, () => own.abort(signal?.reason))
    const config = {
      ...urlConfig(instance, url),
      ...(isStreamed ? streamConfig(instance) : bufferConfig(instance, limit)),
      ...(transforms.length > 0 && { transformRequest: [transformRequest, transforms].flat() }),
      ...(redirect && isWrite(method) && { fetchOptions: { redirect } }),
      ...(followsNone && { maxRedirects: 0, fetchOptions: { redirect: 'manual' } }),
      method,
      headers: { ...headers },
      // axios would send the whole buffer below a view.
      data: typeof body === 'object' ? new Uint8Array(body) : body,
      ...(signal && { signal: own?.signal ?? signal }),
      freshRead: false,
      'axios-retry': { retries: 0 },
    }
    const response = await requestRaw(instance, config, limit, guard)
      .catch((error: unknown) => {
        throw ownIfFromNetwork(withoutCredentials(error, true))
      })
      .finally(() => {
        guard?.release?.()
        removeAbortListener?.()
        signal?.throwIfAborted()
      })
    return new RawResponse(headOf(response), toBody(await response.data))
  }
  const send = (url: string, request: TransportRequest): Promise<RawResponse> =>
    followsRedirects(instance) && !request.redirect
      ? sendKeepingMethod(sendOnce, url, request)
      : sendOnce(url, request, request.redirect === 'manual')
  return rawTransport(send, {
    defaultHeader: (name) => defaultHeader(instance, name),
    onSilence: (url) => closeIdleSockets(url, instance.defaults as Agents),
    hasTimeout: () => !!(instance.defaults as Defaults).timeout,
  })
}

/** Sends a request and returns the server's last response, even if interceptors have changed the result or error. */
async function requestRaw(instance: AxiosLike, config: object, limit: number, guard?: Guard): Promise<AxiosResponse> {
  let last: AxiosResponse | undefined
  const transformResponse = (body: unknown, headers: AxiosResponse['headers'], status: number): unknown => {
    // Drain a streamed error body now. An interceptor may retry without reading the body, which would leak the
    // connection.
    const data = status >= 400 && isStream(body) ? textOf(body as ByteStream, limit).catch(() => '') : body
    if (status) last = { status, headers, data }
    return jsonOf(data) ?? data
  }
  try {
    const result = (await instance.request({ ...config, transformResponse })) as AxiosResponse
    const cutOff = cutOffError(result)
    if (cutOff) throw cutOff
    // Prefer `result` if an interceptor has recovered from an error by returning a different response.
    const isReplacement = typeof result?.status === 'number' && result.headers && result.status !== last?.status
    return isReplacement || !last ? result : last
  } catch (error) {
    const outcome = guard?.outcome
    if (outcome && 'status' in outcome) return { ...outcome, data: '' }
    if (outcome) throw outcome
    guard?.restore?.(error)
    if (messageOf(error) === `maxContentLength size of ${limit} exceeded`) throw bodyTooLarge(limit)
    const response = last ?? fieldsOf(error).response
    const { status, headers } = fieldsOf(response)
    if (typeof status !== 'number' || status < 300 || !headers || isNetworkFailure(error)) throw error
    return response as AxiosResponse
  }
}

function urlConfig({ defaults }: AxiosLike, url: string): object {
  const baseURL = defaults.baseURL?.replace(/\/+$/, '')
  const target = baseURL && url.startsWith(`${baseURL}/`) ? { url: url.slice(baseURL.length) } : { url, baseURL: '' }
  return defaults.params ? { ...target, params: remainingParams(defaults.params, url) } : target
}

/**
 * Returns the instance's default params that the URL does not already have. It always omits `resourceVersion` and
 * `resourceVersionMatch`, because the session chooses them.
 */
function remainingParams(params: object, url: string): object {
  const query = new URLSearchParams(/\?.*/.exec(url)?.[0])
  const isKept = ([name]: [string, unknown]): boolean => !query.has(name) && !/^resourceVersion(Match)?$/.test(name)
  if (Symbol.iterator in params) return new URLSearchParams([...(params as URLSearchParams)].filter(isKept))
  // Use a custom prototype so that axios replaces the default params. It would merge a plain object with them.
  return Object.assign(Object.create({}) as object, Object.fromEntries(Object.entries(params).filter(isKept)))
}

function followsRedirects({ defaults }: AxiosLike): boolean {
  const { maxRedirects, fetchOptions: { redirect = 'follow' } = {} } = defaults as Defaults
  return maxRedirects !== 0 && redirect === 'follow'
}

function bufferConfig({ defaults }: AxiosLike, limit: number): object {
  const { maxContentLength: own = -1 } = defaults as Defaults
  return { responseType: 'text', maxContentLength: own < 0 ? limit : Math.min(own, limit) }
}

/** Turns off the time and size limits, which would cut a watch short. Avoids the xhr adapter, which cannot stream. */
function streamConfig({ defaults: { adapter } }: AxiosLike): object {
  const streaming = [adapter].flat().includes('xhr') && { adapter: ['http', 'fetch'] }
  return { responseType: 'stream', timeout: 0, maxContentLength: -1, ...streaming }
}

function defaultHeader({ defaults }: AxiosLike, name: string): unknown {
  const { common, ...own } = Object(defaults.headers) as { common?: object }
  return Object.entries({ ...common, ...own }).findLast(([key]) => key.toLowerCase() === name)?.[1]
}

/** Returns the status and headers. Header names are lower-cased, because a custom adapter may use any case. */
function headOf({ status, statusText, headers }: AxiosResponse): ResponseHead {
  const entries = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value] as const)
  return { status, statusText, headers: Object.fromEntries(entries) }
}

/** Converts axios' response data, such as a Node stream or a custom adapter's value, to bytes or a web stream. */
function toBody(data: unknown): RawResponse['body'] {
  if (isWebStream(data)) return data
  if (isStream(data)) return toWebStream(data as AsyncIterable<Uint8Array>)
  if (isBlob(data) || isBytes(data)) return new Response(data).body!
  return new TextEncoder().encode(typeof data === 'object' && data !== null ? toJsonText(data) : String(data ?? ''))
}

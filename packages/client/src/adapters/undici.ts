import { type ParsedUrlQueryInput, stringify } from 'node:querystring'
import { buffer } from 'node:stream/consumers'
import { abortable } from '../lib/deadline.ts'
import { parseRequest } from '../protocol/request-path.ts'
import type { Requester } from '../session/exchange.ts'
import { checkSession } from './check-session.ts'
import { isNetworkFailure } from './network-error.ts'
import { isStream } from './streams.ts'
import { CallerController, type Dispatch, type DispatchOptions, sendAttempt } from './undici-attempt.ts'
import { type UndiciResult, deliver, readBody } from './undici-response.ts'

/** An argument for undici's `dispatcher.compose()`. */
export type UndiciInterceptor = <D extends (options: never, handler: never) => boolean>(dispatch: D) => D

/** kube-apiserver rejects larger request bodies. */
const MAX_BUFFERED_BODY_BYTES = 3 * 1024 * 1024

/**
 * Returns an undici interceptor that sends Kubernetes requests through a session. Needs undici 7 or later.
 *
 * @example
 * const dispatcher = new Agent().compose(freshReadInterceptor(session))
 */
export function freshReadInterceptor(session: Requester): UndiciInterceptor {
  checkSession('freshReadInterceptor', session)
  const intercept =
    (dispatch: Dispatch): Dispatch =>
    (options, handler) => {
      if (!handler.onRequestStart && 'onConnect' in handler) {
        throw new TypeError(
          'freshReadInterceptor: needs the handler API of undici 7 or later; upgrade undici or use wrapFetch()',
        )
      }
      if (options.upgrade || !parseRequest(options.method, urlOf(options))) return dispatch(options, handler)
      const controller = new CallerController()
      handler.onRequestStart?.(controller, undefined)
      sendThroughSession(session, dispatch, options, controller.signal)
        .then((result) => deliver(result, handler, controller))
        .catch((error: Error) => {
          handler.onResponseError?.(controller, error)
          // Releases the connection if it was the handler that threw.
          controller.abort(error)
        })
      return true
    }
  return intercept as unknown as UndiciInterceptor
}

async function sendThroughSession(
  session: Requester,
  dispatch: Dispatch,
  given: DispatchOptions,
  signal: AbortSignal,
): Promise<UndiciResult> {
  const url = urlOf(given)
  const entries = headerEntries(given.headers ?? {})
  const header = (name: string): string | undefined =>
    entries.find(([key]) => key.toLowerCase() === name)?.[1]?.toString()
  // fetch passes even a string as a stream, which could not be resent after a 429.
  const isSmallStream = isStream(given.body) && Number(header('content-length')) <= MAX_BUFFERED_BODY_BYTES
  const body = isSmallStream ? await abortable(buffer(given.body as AsyncIterable<Buffer>), signal) : given.body
  const headers = Symbol.iterator in Object(given.headers) ? entries.flat() : Object.fromEntries(entries)
  const options = { ...given, headers, body, query: undefined }
  return session.request<UndiciResult>({
    method: options.method,
    url,
    headers: { get: header },
    contentType: header('content-type'),
    body,
    replayable: !isStream(body) && !('next' in Object(body)),
    signal,
    identity: !body && [dispatch, { ...options, origin: undefined, signal: undefined }],
    // Interceptors closer to the connection may add credentials.
    customTransport: true,
    async send(target) {
      const sent = await sendAttempt(dispatch, { ...options, path: target.slice(originOf(given).length) }, signal)
      return { ...sent, response: { status: sent.status, headers: { get: (name) => sent.headers[name]?.toString() } } }
    },
    read: readBody,
    heard: (result, listener) => ({ ...result, listener }),
    copy: (result) => ({ ...result, headers: { ...result.headers } }),
    isBroken: isNetworkFailure,
  })
}

function originOf({ origin = '' }: DispatchOptions): string {
  return String(origin).replace(/\/$/, '')
}

function urlOf(options: DispatchOptions): string {
  const query = stringify(options.query as ParsedUrlQueryInput)
  const separator = options.path.includes('?') ? '&' : '?'
  return originOf(options) + options.path + (query && separator + query)
}

type HeaderEntry = [name: string, value: string | string[] | undefined]

/** undici accepts an object, an iterable of pairs, or a flat array of names and values. */
function headerEntries(headers: object): HeaderEntry[] {
  if (Array.isArray(headers) && !Array.isArray(headers[0])) {
    return headers.flatMap((name, index): HeaderEntry[] => (index % 2 ? [] : [[String(name), headers[index + 1]]]))
  }
  return Symbol.iterator in headers ? [...(headers as Iterable<HeaderEntry>)] : Object.entries(headers)
}

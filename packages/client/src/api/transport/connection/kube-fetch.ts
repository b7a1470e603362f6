// `KubeClient.fetch`. A request takes the client's usual route: the deadline, the headers, the session and the transport.
import { connections } from '../../../adapters/connection.ts'
import type { Fetch } from '../../../adapters/fetch/fetch.ts'
import type { HttpTransport } from '../../../adapters/http-transport.ts'
import { isNetworkFailure } from '../../../adapters/network-error.ts'
import { ownError, withCallerStack } from '../../../lib/caller-stack.ts'
import { abortable, withDeadline } from '../../../lib/deadline.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { resolveUrl } from '../../../protocol/request-path.ts'
import type { RequestOptions } from '../../../session/index.ts'
import { checkRequestOptions } from '../../../session/internal.ts'
import { inheritHistory, rememberDoubt } from '../../../failures/write-outcome.ts'
import { createConnection } from './connection.ts'
import { withDefaultTimeout } from '../options/default-timeout.ts'
import { ObjectPlace, exchange } from '../exchange.ts'
import { toRawRequest } from './fetch-arguments.ts'
import type { KubeSender } from '../kube-request.ts'
import type { RawRequest } from './raw-request.ts'
import {
  confined,
  keepingStreamOpen,
  redirectOf,
  refuseHiddenRedirect,
  sendRawRequest,
  withRefresh,
} from './raw-request.ts'
import { fetchResultOf } from '../response/reply.ts'
import { type Reply, errorOfBuffered } from '../response/reply-content.ts'
import { type Transport, transportOf } from '../transport.ts'

export function createFetch(client: KubeSender): Fetch {
  const transport = transportOf(client)
  const fetch: Fetch = async (input, init) => {
    const { freshRead } = init ?? {}
    let request: RawRequest
    let options: RequestOptions
    try {
      transport.lifetime.throwIfClosed()
      request = toRawRequest(transport.link.publicURL, input, init)
      options = transport.withDefaults(withDefaultTimeout(client, checkRequestOptions(freshRead || {})))
    } catch (error) {
      rememberDoubt(error, false)
      throw error
    }
    try {
      return await respond(transport, request, options, freshRead === false)
    } catch (error) {
      throw withCallerStack(asFetchError(error), request.signal)
    }
  }
  connections.set(fetch, createConnection(client))
  return fetch
}

/** ky and p-retry recognize a failed connection only by the message of Node's fetch, which gives no `code`. */
function asFetchError(error: unknown): unknown {
  if (!isNetworkFailure(error) || !fieldsOf(error).code) return error
  const failure = ownError(new TypeError('fetch failed', { cause: error }))
  inheritHistory(failure, error)
  return failure
}

async function respond(
  transport: Transport,
  request: RawRequest,
  options: RequestOptions,
  bypassesSession: boolean,
): Promise<Response> {
  const { link, lifetime, session } = transport
  const { method, target, redirect } = request
  const call = lifetime.follow(request.signal)
  const bound = { ...request, signal: call.signal }
  const reading = {
    request: { method, path: target.split('?', 1)[0]! },
    isWhole: false,
    maxBytes: link.maxResponseBytes,
  }
  const send = async (): Promise<Reply> =>
    bypassesSession
      ? { ...reading, response: await sendRawRequest(transport, bound) }
      : await keepingStreamOpen(target, () => sendThroughSession(transport, bound, options, reading))
  try {
    // `abortable` enforces the deadline even if a custom fetch ignores its signal.
    const reply = await withDeadline(
      session.options.clock,
      { signal: request.signal, linkedSignal: call, timeoutMs: options.timeoutMs, isStream: true },
      (signal) => abortable(send(), signal),
      () => `${method} ${reading.request.path}`,
    )
    if (reply.response.status === 0 && redirect === 'manual') return (call.release(), reply.response as Response)
    refuseHiddenRedirect(reply.response)
    const finalTarget = redirectOf(reply.response)
    const url = resolveUrl(link.publicURL + (finalTarget ?? target)).href
    return fetchResultOf(reply, { ...call, end: call.release }, { url, redirected: finalTarget !== undefined })
  } catch (error) {
    call.release()
    throw error
  }
}

async function sendThroughSession(
  transport: Transport,
  request: RawRequest & { readonly signal: AbortSignal },
  options: RequestOptions,
  reading: Omit<Reply, 'response'>,
): Promise<Reply> {
  const { link, session } = transport
  const { method, target, body, signal, redirect } = request
  const http = confinedTransport(transport, redirect)
  const place = new ObjectPlace()
  const failed = { method, url: link.baseURL + reading.request.path, body: typeof body === 'string' ? body : undefined }
  const sendWith = (headers: Record<string, string>): Promise<Reply> => {
    const message = { method, headers, signal, ...(typeof body === 'string' && { body }) }
    return exchange(session, http, link.baseURL + target, message, {
      options,
      reading,
      place,
      ended: signal,
      errorOf: (each) => each.buffered && errorOfBuffered(each, failed),
      raw: { redirect, bytes: typeof body === 'string' ? undefined : body },
    })
  }
  // Yield as the client's other requests do, so that all of them reach the session in the order of their calls.
  await undefined
  const sent = withRefresh(transport, request, sendWith, (reply) => reply.response)
  return await abortable(sent, signal).finally(() => place.leave())
}

function confinedTransport(transport: Transport, redirect: RequestRedirect): HttpTransport {
  const { http } = transport
  return {
    ...http,
    send: confined(transport, (url, request) => http.send(url, request), redirect),
    ...(http.login && { login: async (...args) => confined(transport, await http.login!(...args), redirect) }),
  }
}

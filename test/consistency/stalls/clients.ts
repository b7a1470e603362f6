import { type Clock, type FreshReadSession, KubeClient, wrapFetch } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { freshReadHttpLibrary } from '@freshread/client/client-node'
import { connect } from '@freshread/client/node'
import { freshReadInterceptor } from '@freshread/client/undici'
import { type HttpMethod, IsomorphicFetchHttpLibrary, RequestContext } from '@kubernetes/client-node'
import { create } from 'axios'
import { Agent } from 'undici'
import { CALLER_HEADER } from './network.ts'
import type { Limit } from './program.ts'
import { type Fetch, FetchDispatcher, axiosAdapter, httpLibrary, within } from './transports.ts'

export const CLIENTS = ['fetch', 'axios', 'undici', 'client-node', 'KubeClient'] as const

export type ClientName = (typeof CLIENTS)[number]

/** How clients reach a server. */
export interface Endpoint {
  readonly baseURL: string
  readonly clock: Clock
  /** Replaces the network. Without it, each client uses its usual transport. */
  readonly fetch?: Fetch
}

export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT'
  readonly path: string
  readonly body?: string
  readonly limit?: Limit | undefined
}

/** Resolves to the body of a successful response, and rejects otherwise. */
export type Client = (request: ApiRequest) => Promise<unknown>

type Send = (request: ApiRequest, limits: { signal?: AbortSignal; timeoutMs?: number }) => Promise<unknown>

type Target = Endpoint & { readonly headers: Readonly<Record<string, string>> }

/** Without a session, a `KubeClient` is replaced by fetch. */
export function createClient(name: ClientName, endpoint: Endpoint, caller: string, session?: FreshReadSession): Client {
  const headers = { 'content-type': 'application/json', [CALLER_HEADER]: caller }
  const library = name === 'KubeClient' && !session ? 'fetch' : name
  const send = SENDERS[library]({ ...endpoint, headers }, session)
  return (request) => {
    const { limit, path } = request
    if (!limit) return send(request, {})
    const { kind, ms } = limit
    if (kind === 'server timeout')
      return send({ ...request, path: `${path}${path.includes('?') ? '&' : '?'}timeout=${ms}ms` }, {})
    if (kind === 'client option' && library !== 'fetch' && library !== 'client-node')
      return send(request, { timeoutMs: ms })
    const reason = kind === 'abort()' ? undefined : new DOMException('The operation timed out', 'TimeoutError')
    return within(endpoint.clock, { ms, reason }, (signal) => send(request, { signal }))
  }
}

const SENDERS: Readonly<Record<ClientName, (target: Target, session: FreshReadSession | undefined) => Send>> = {
  fetch({ headers, baseURL, fetch = globalThis.fetch }, session) {
    const through = session ? wrapFetch(fetch, session) : fetch
    return async ({ method, path, body = null }, { signal = null }) => {
      const response = await through(baseURL + path, { method, headers, body, signal })
      return parse(response.status, await response.text())
    }
  },

  axios({ headers, baseURL, fetch, clock }, session) {
    const instance = create({ baseURL, headers, proxy: false, adapter: fetch ? axiosAdapter(fetch, clock) : 'http' })
    if (session) attachFreshRead(instance, session)
    return async ({ method, path, body }, { signal, timeoutMs = 0 }) =>
      (
        await instance.request({
          method,
          url: path,
          data: body as unknown,
          timeout: timeoutMs,
          ...(signal && { signal }),
        })
      ).data
  },

  undici({ headers, baseURL, fetch, clock }, session) {
    const inner = fetch ? new FetchDispatcher(fetch, clock) : new Agent()
    const dispatcher = session ? inner.compose(freshReadInterceptor(session)) : inner
    return async ({ method, path, body = null }, { signal = null, timeoutMs = null }) => {
      const options = { origin: baseURL, method, path, headers, body, signal, headersTimeout: timeoutMs }
      const response = await dispatcher.request(options)
      return parse(response.statusCode, await response.body.text())
    }
  },

  'client-node'({ headers, baseURL, fetch }, session) {
    const inner = fetch ? httpLibrary(fetch) : new IsomorphicFetchHttpLibrary()
    const library = session ? freshReadHttpLibrary(session, inner) : inner
    return async ({ method, path, body }, { signal }) => {
      const request = new RequestContext(baseURL + path, method as HttpMethod)
      for (const [name, value] of Object.entries(headers)) request.setHeaderParam(name, value)
      if (body) request.setBody(body)
      if (signal) request.setSignal(signal)
      const response = await library.send(request).toPromise()
      return parse(response.httpStatusCode, await response.body.text())
    }
  },

  KubeClient({ headers, baseURL, fetch }, session) {
    const options = { session: session!, headers }
    const kube = fetch ? new KubeClient({ baseURL, fetch, ...options }) : connect({ server: baseURL, ...options })
    return ({ method, path: target, body }, limits) => {
      const [path = '', search] = target.split('?')
      return kube.request({ method, path, query: Object.fromEntries(new URLSearchParams(search)), body }, limits)
    }
  },
}

function parse(status: number, text: string): unknown {
  if (status >= 300) throw new Error(`HTTP ${status}`)
  return JSON.parse(text)
}

// Connects each of the five HTTP clients to a checker's network and session.
import { type Clock, type FreshReadSession, KubeClient, wrapFetch } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { freshReadHttpLibrary } from '@freshread/client/client-node'
import { connect } from '@freshread/client/node'
import { freshReadInterceptor } from '@freshread/client/undici'
import { type HttpLibrary, IsomorphicFetchHttpLibrary } from '@kubernetes/client-node'
import { type AxiosInstance, create } from 'axios'
import { Agent } from 'undici'
import { httpLibraryOver } from '../../../packages/client/src/adapters/client-node/fetch-library.ts'
import {
  type Send,
  axiosSender,
  clientNodeSender,
  fetchSender,
  kubeClientSender,
  undiciSender,
} from '../../../packages/client/test/support/http-clients.ts'
import { type Fetch, FetchDispatcher, axiosAdapter } from './transports.ts'

export const CLIENTS = ['fetch', 'axios', 'undici', 'client-node', 'KubeClient'] as const

export type ClientName = (typeof CLIENTS)[number]

/** How clients reach a server. */
export interface Endpoint {
  readonly baseURL: string
  readonly clock: Clock
  /** Replaces the network. Without it, each client uses its usual transport. */
  readonly fetch?: Fetch
}

export interface Wiring extends Endpoint {
  /** The session to attach. It is optional for every client except `KubeClient`. */
  readonly session?: FreshReadSession | undefined
  /** axios's agent. With `fetch`, only the session looks at it. */
  readonly httpAgent?: object
  /** Sent with every request. */
  readonly headers?: Readonly<Record<string, string>>
}

export const SENDERS: Readonly<Record<ClientName, (wiring: Wiring) => Send>> = {
  fetch: ({ baseURL, fetch = globalThis.fetch, session, headers }) =>
    withHeaders(headers, fetchSender(baseURL, session ? wrapFetch(fetch, session) : fetch)),

  axios(wiring) {
    const instance = axiosOf(wiring)
    if (wiring.session) attachFreshRead(instance, wiring.session)
    return axiosSender(instance)
  },

  undici({ baseURL, fetch, clock, session, headers }) {
    const inner = fetch ? new FetchDispatcher(fetch, clock) : new Agent()
    return withHeaders(headers, undiciSender(baseURL, session ? inner.compose(freshReadInterceptor(session)) : inner))
  },

  'client-node': (wiring) => withHeaders(wiring.headers, clientNodeSender(wiring.baseURL, httpLibraryOf(wiring))),

  KubeClient({ baseURL, fetch, session, headers = {} }) {
    const options = { session: session!, headers }
    const kube = fetch ? new KubeClient({ baseURL, fetch, ...options }) : connect({ server: baseURL, ...options })
    return kubeClientSender(kube, { queryIn: 'option' })
  },
}

/** Creates an axios instance without attaching the session. */
export function axiosOf({ baseURL, fetch, clock, headers = {}, httpAgent }: Wiring): AxiosInstance {
  return create({ baseURL, headers, httpAgent, proxy: false, adapter: fetch ? axiosAdapter(fetch, clock) : 'http' })
}

export function httpLibraryOf({ fetch, session }: Wiring): HttpLibrary {
  const inner = fetch ? httpLibraryOver(fetch) : new IsomorphicFetchHttpLibrary()
  return session ? freshReadHttpLibrary(session, inner) : inner
}

function withHeaders(headers: Wiring['headers'], send: Send): Send {
  return (request) => send({ ...request, headers: { ...headers, ...request.headers } })
}

import { createSecureContext } from 'node:tls'
import { isDeepStrictEqual } from 'node:util'
import { describeTransport } from '../adapters/fetch.ts'
import type { KubeClientOptions } from '../api/kube-client.ts'
import { type WebSocketLike, withHandshakeSignal } from '../api/websocket.ts'
import { type Clock, systemClock } from '../lib/clock.ts'
import { HttpClient, type NetworkSettings } from './http/http-client.ts'
import type { HeaderRecord } from './http/types.ts'

export type ClientOptions = Omit<KubeClientOptions, 'baseURL' | 'axios' | 'fetch'>
export type ConnectedOptions = KubeClientOptions & Required<Pick<KubeClientOptions, 'baseURL' | 'fetch'>>

/** The settings of one request. */
export interface Credentials {
  readonly headers: HeaderRecord
  readonly network: NetworkSettings
  /** Called after a 401, so that the next `load()` bypasses its caches. */
  invalidate(): void
}

export interface CredentialSource {
  readonly server: string
  /** Whether all callers get the same credentials. */
  readonly isShared: boolean
  load(signal?: AbortSignal): Promise<Credentials>
}

/** The options of a `KubeClient` that authenticates with `source`. */
export function connectedOptions(source: CredentialSource, options: ClientOptions): ConnectedOptions {
  const client = new AuthenticatedClient(source, options.session?.options?.clock ?? systemClock)
  const { headers = {} } = options
  return {
    ...options,
    baseURL: source.server,
    fetch: describeTransport(client.fetch.bind(client), { shareable: source.isShared }),
    webSocket: options.webSocket ?? withHandshakeSignal(client.webSocket.bind(client)),
    headers(context) {
      if (context.refresh) client.refresh()
      return typeof headers === 'function' ? headers(context) : headers
    },
  }
}

/** Authenticated HTTP and WebSocket access to one server. */
class AuthenticatedClient {
  readonly #source: CredentialSource
  readonly #clock: Clock
  readonly #rejected: Credentials[] = []
  #client: HttpClient | undefined

  constructor(source: CredentialSource, clock: Clock) {
    this.#source = source
    this.#clock = clock
  }

  async fetch(url: string, { method = 'GET', headers, body, signal }: RequestInit): Promise<Response> {
    const credentials = await this.#source.load(signal ?? undefined)
    const response = await this.#clientFor(credentials.network).fetch({
      url: new URL(url),
      method: method.toUpperCase(),
      headers: withCredentials(headers, credentials),
      body: (body ?? undefined) as string | undefined,
      signal: signal ?? undefined,
    })
    if (response.status === 401) this.#rejected.push(credentials)
    return response
  }

  /** Discards the credentials that got a 401. */
  refresh(): void {
    for (const credentials of this.#rejected.splice(0)) credentials.invalidate()
  }

  /** Returns a socket that is still connecting. */
  async webSocket(
    url: string,
    protocols: readonly string[],
    headers: HeadersInit,
    signal?: AbortSignal,
  ): Promise<WebSocketLike> {
    const credentials = await this.#source.load(signal)
    return this.#clientFor(credentials.network).webSocket(url, protocols, withCredentials(headers, credentials))
  }

  /** Replaces the connections when the certificates or the proxy have changed. */
  #clientFor(network: NetworkSettings): HttpClient {
    const current = this.#client
    if (current && (isDeepStrictEqual(network, current.settings) || this.#isMidRotation(network))) return current
    current?.close()
    this.#client = new HttpClient(network, this.#clock)
    return this.#client
  }

  /** A certificate and its key are separate files, so for a moment they may not match. */
  #isMidRotation({ tls }: NetworkSettings): boolean {
    if (!this.#source.isShared) return false
    try {
      createSecureContext(tls)
      return false
    } catch {
      return true
    }
  }
}

/** As in client-go, the caller's headers take precedence, and its impersonated user inherits no groups. */
function withCredentials(headers: HeadersInit | undefined, credentials: Credentials): HeaderRecord {
  const own = new Headers(headers)
  const impersonates = own.has('impersonate-user')
  const defaults = Object.entries(credentials.headers).filter(
    ([name]) => !(impersonates && name.startsWith('impersonate-')),
  )
  return Object.fromEntries([...defaults, ...own])
}

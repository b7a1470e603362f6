import { createSecureContext } from 'node:tls'
import { isDeepStrictEqual } from 'node:util'
import type { KubeConfig } from '@kubernetes/client-node'
import type { ClientOptions, WebSocket } from 'ws'
import type { Clock } from '../../lib/clock.ts'
import { abortable } from '../../lib/deadline.ts'
import { CredentialSource, type Credentials } from './credentials.ts'
import { createHttpPool } from './http-pool.ts'
import type { Pool } from './pool.ts'
import { createUndiciPool } from './undici-pool.ts'

/** Authenticated HTTP and WebSocket access to one server of a KubeConfig. */
export class Connection {
  readonly credentials: CredentialSource
  readonly #kubeConfig: KubeConfig
  readonly #clock: Clock
  #current: { readonly pool: Pool; readonly tls: Credentials['tls'] } | undefined

  constructor(kubeConfig: KubeConfig, server: string, clock: Clock) {
    this.credentials = new CredentialSource(kubeConfig, server)
    this.#kubeConfig = kubeConfig
    this.#clock = clock
  }

  async fetch(url: string, { method = 'GET', headers, body, signal }: RequestInit): Promise<Response> {
    const credentials = await abortable(this.credentials.load(), signal)
    return this.#poolFor(credentials).send(url, {
      method,
      headers: withCredentials(headers, credentials),
      body: (body ?? undefined) as string | undefined,
      signal: signal ?? undefined,
    })
  }

  /** Returns a socket that is still connecting. */
  async webSocket(url: string, protocols: readonly string[], headers: HeadersInit): Promise<WebSocket> {
    const [ws, credentials] = await Promise.all([import('ws'), this.credentials.load()])
    const { tls, proxyAgent: agent } = credentials
    // client-node 2 caches the agent along with its first certificates.
    if (agent) Object.assign(agent.options, tls)
    const options = { ...tls, agent, headers: withCredentials(headers, credentials) } as ClientOptions
    return new ws.WebSocket(url, [...protocols], options)
  }

  /** Replaces the pool when the certificates have changed. */
  #poolFor(credentials: Credentials): Pool {
    const { tls } = credentials
    const current = this.#current
    if (current && (isDeepStrictEqual(tls, current.tls) || this.#isMidRotation(tls))) return current.pool
    current?.pool.close()
    const usesUndici = 'createDispatcherOptions' in this.#kubeConfig
    const pool = usesUndici
      ? createUndiciPool(this.#kubeConfig, credentials, this.#clock)
      : createHttpPool(credentials, this.#clock)
    this.#current = { pool, tls }
    return pool
  }

  /** A certificate and its key are separate files, so for a moment they may not match. */
  #isMidRotation(tls: Credentials['tls']): boolean {
    if (this.credentials.hasCustomAuthenticator) return false
    try {
      createSecureContext(tls)
      return false
    } catch {
      return true
    }
  }
}

/** As in client-go, a header that the caller has set takes precedence. */
function withCredentials(headers: HeadersInit | undefined, credentials: Credentials): Record<string, string> {
  return Object.fromEntries([...new Headers(credentials.headers), ...new Headers(headers)])
}

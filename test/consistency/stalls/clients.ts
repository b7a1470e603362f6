import type { FreshReadSession } from '@freshread/client'
import { delay } from '../../../packages/client/src/lib/clock.ts'
import type { HttpRequest } from '../../../packages/client/test/support/http-clients.ts'
import { type ClientName, type Endpoint, SENDERS } from '../wiring/senders.ts'
import { within } from '../wiring/transports.ts'
import { CALLER_HEADER } from './network.ts'
import type { Limit } from './program.ts'

/** The default of `maxWaitMs`. */
export const MAX_WAIT_MS = 30_000

export interface ApiRequest {
  readonly method: 'GET' | 'POST' | 'PUT'
  readonly path: string
  readonly body?: string
  readonly limit?: Limit | undefined
}

/** Resolves to the body of a successful response, and rejects otherwise. */
export type Client = (request: ApiRequest) => Promise<unknown>

/** Creates a client for a library. `KubeClient` always has a session, so plain fetch replaces it if none is given. */
export function createClient(name: ClientName, endpoint: Endpoint, caller: string, session?: FreshReadSession): Client {
  const headers = { 'content-type': 'application/json', [CALLER_HEADER]: caller }
  const library = name === 'KubeClient' && !session ? 'fetch' : name
  const send = SENDERS[library]({ ...endpoint, headers, session })
  const call = async (request: HttpRequest): Promise<unknown> => {
    const response = await send(request)
    const text = await response.text()
    if (response.ok) return JSON.parse(text)
    throw response.native instanceof Error ? response.native : new Error(`HTTP ${response.status}`)
  }
  return ({ limit, ...request }) => {
    if (!limit) return call(request)
    const { path } = request
    const { kind, ms } = limit
    if (kind === 'server timeout')
      return call({ ...request, path: `${path}${path.includes('?') ? '&' : '?'}timeout=${ms}ms` })
    if (kind === 'client option' && library !== 'fetch' && library !== 'client-node')
      return call({ ...request, timeoutMs: ms })
    const reason = kind === 'abort()' ? undefined : new DOMException('The operation timed out', 'TimeoutError')
    return within(endpoint.clock, { ms, reason }, (signal) => call({ ...request, signal }))
  }
}

/** Returns the path of the same read, at `version` or later. */
export function atVersion(path: string, version: string): string {
  const url = new URL(path, 'http://server')
  url.searchParams.set('resourceVersion', version)
  if (url.searchParams.has('limit')) url.searchParams.set('resourceVersionMatch', 'NotOlderThan')
  return url.pathname + url.search
}

/** Reads as a developer would without FreshRead: it requests the last write's version, and honours Retry-After. */
export async function readByHand(endpoint: Endpoint, caller: string, path: string, version: string): Promise<unknown> {
  const { baseURL, clock, fetch = globalThis.fetch } = endpoint
  const url = new URL(atVersion(path, version), baseURL)
  const deadline = clock.now() + MAX_WAIT_MS
  for (;;) {
    const response = await fetch(url, { headers: { [CALLER_HEADER]: caller } })
    const text = await response.text()
    if (response.ok) return JSON.parse(text)
    const retryAfterMs = Number(response.headers.get('retry-after')) * 1000
    if (!retryAfterMs || clock.now() + retryAfterMs > deadline) throw new Error(`HTTP ${response.status}`)
    await delay(clock, retryAfterMs)
  }
}

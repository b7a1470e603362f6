import { attachFreshRead } from '@freshread/client/axios'
import { create, type AxiosRequestConfig } from 'axios'
import { type HttpRequest, type HttpResponse, axiosSender } from '../../../packages/client/test/support/http-clients.ts'
import { SENDERS, type Wiring } from '../wiring/senders.ts'

/** Every request of this checker has headers, and can be aborted. */
export interface ClientRequest extends HttpRequest {
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string | undefined
  readonly signal: AbortSignal
}

/** Sends a request. Rejects only if no response arrives, not for an error status. */
export type Client = (request: ClientRequest) => Promise<HttpResponse>

/** The HTTP libraries that this checker uses with a session. */
export const CLIENTS = ['fetch', 'axios', 'client-node'] as const

export type ClientName = (typeof CLIENTS)[number]

/** Creates a client that uses `wiring.session`. Without a session, it uses plain `fetch`. */
export function clientOf(name: ClientName, wiring: Wiring): Client {
  if (wiring.session === undefined) return SENDERS.fetch(wiring)
  if (name !== 'axios') return SENDERS[name](wiring)
  // Unlike `SENDERS.axios`, this covers axios's own fetch adapter, unparsed responses and queries in `params`.
  const { baseURL, fetch } = wiring
  const unparsed = { responseType: 'text', transformResponse: (text: string) => text }
  const instance = create({ baseURL, adapter: 'fetch', env: { fetch }, ...unparsed } as AxiosRequestConfig)
  attachFreshRead(instance, wiring.session)
  return axiosSender(instance, { queryIn: 'option' })
}

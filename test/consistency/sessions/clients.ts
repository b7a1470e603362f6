import { type FreshReadSession, wrapFetch } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { freshReadHttpLibrary } from '@freshread/client/client-node'
import { create, type AxiosRequestConfig } from 'axios'
import {
  type HttpRequest,
  type HttpResponse,
  axiosSender,
  clientNodeSender,
  fetchSender,
  httpLibraryOver,
} from '../../../packages/client/test/http-clients.ts'
import type { Fetch } from '../wiring/transports.ts'
import { BASE } from './network.ts'

/** Every request of this checker has headers, and can be aborted. */
export interface Asked extends HttpRequest {
  readonly headers: Readonly<Record<string, string>>
  readonly body?: string | undefined
  readonly signal: AbortSignal
}

/** Rejects only if there is no response. */
export type Client = (asked: Asked) => Promise<HttpResponse>

/** Clients that a session can be given to. */
export const CLIENTS = ['fetch', 'axios', 'client-node'] as const

export type ClientName = (typeof CLIENTS)[number]

/** A client of one session; without one, plain `fetch`. */
export function clientOf(name: ClientName, session: FreshReadSession | undefined, fetch: Fetch): Client {
  if (session === undefined) return fetchSender(BASE, fetch)
  if (name === 'fetch') return fetchSender(BASE, wrapFetch(fetch, session))
  if (name === 'client-node') return clientNodeSender(BASE, freshReadHttpLibrary(session, httpLibraryOver(fetch)))
  const unparsed = { responseType: 'text', transformResponse: (text: string) => text }
  const instance = create({ baseURL: BASE, adapter: 'fetch', env: { fetch }, ...unparsed } as AxiosRequestConfig)
  attachFreshRead(instance, session)
  return axiosSender(instance, { queryIn: 'option' })
}

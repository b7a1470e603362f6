import type { FreshReadSession } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { wrapFetch } from '@freshread/client/fetch'
import { create } from 'axios'
import type { Client } from './scenarios.ts'

export type Fetch = (input: string | URL | Request, init?: RequestInit) => Promise<Response>

/** Creates an HTTP client, with or without a session. */
type CreateClient = (fetch: Fetch, session: FreshReadSession | undefined) => unknown

/** Loads each of the lab's clients. */
export const CLIENTS: Readonly<Record<Client, () => Promise<CreateClient>>> = {
  axios: async () => (fetch, session) => {
    const axios = create({ adapter: 'fetch', env: { fetch } })
    if (session) attachFreshRead(axios, session)
    return axios
  },
  fetch: async () => (fetch, session) => (session ? wrapFetch(fetch, session) : fetch),
  'client-node': async () => (await import('./client-node.ts')).coreOver,
}

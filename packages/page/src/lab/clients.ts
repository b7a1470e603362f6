import type { FreshReadSession } from '@freshread/client'
import { attachFreshRead } from '@freshread/client/axios'
import { wrapFetch } from '@freshread/client/fetch'
import { create } from 'axios'

export type Fetch = (input: string | URL | Request, init?: RequestInit) => Promise<Response>

/** An HTTP client that the lab supports. */
interface LabClient {
  /** The client's variable name in the experiment's code. */
  readonly variable: string
  /** Creates the client, with or without a session. */
  readonly make: (fetch: Fetch, session: FreshReadSession | undefined) => unknown
}

/** The lab's clients, by package name. */
export const CLIENTS = {
  axios: {
    variable: 'axios',
    make(fetch, session) {
      const axios = create({ adapter: 'fetch', env: { fetch } })
      if (session) attachFreshRead(axios, session)
      return axios
    },
  },
  fetch: { variable: 'fetch', make: (fetch, session) => (session ? wrapFetch(fetch, session) : fetch) },
  'client-node': {
    variable: 'core',
    make: async (fetch, session) => (await import('./client-node.ts')).coreOver(fetch, session),
  },
} satisfies Readonly<Record<string, LabClient>>

export type Client = keyof typeof CLIENTS

// The production set-up, for both the page and the backend.
import { attachFreshRead, FreshReadSession } from '@freshread/client/axios'
import axios, { type AxiosInstance } from 'axios'

export function createHttp(baseURL: string): { http: AxiosInstance; session: FreshReadSession } {
  const session = new FreshReadSession({ resilient: true })
  const http = axios.create({ baseURL })
  attachFreshRead(http, session)
  return { http, session }
}

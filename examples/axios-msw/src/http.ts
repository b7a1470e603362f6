// The production set-up, for both the page and the backend.
import type { SessionOptions } from '@freshread/client'
import { attachFreshRead, FreshReadSession } from '@freshread/client/axios'
import axios, { type AxiosInstance } from 'axios'

export function createHttp(
  baseURL: string,
  options: SessionOptions = {},
): { http: AxiosInstance; session: FreshReadSession } {
  const session = new FreshReadSession(options)
  const http = axios.create({ baseURL, timeout: 10_000 })
  attachFreshRead(http, session)
  return { http, session }
}

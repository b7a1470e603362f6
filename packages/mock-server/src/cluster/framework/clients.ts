import { FreshReadSession, KubeClient, parseRequest } from '@freshread/client'
import type { Clock } from '@freshread/core'
import type { Connection } from './connection.ts'

/**
 * Returns a function that creates clients for a user agent. Their session neither pins nor retries: components read
 * from informers, and their work queues retry. It only reports writes, so that controllers wait for their informers.
 *
 * @param signal makes all later requests fail
 */
export function clientFactory(
  { baseURL, fetch, jitter }: Connection,
  clock: Clock,
  signal: AbortSignal,
): (userAgent: string) => KubeClient {
  const session = new FreshReadSession({ clock, servers: [], warn: () => {}, ...(jitter && { random: jitter }) })

  async function send(url: string, init: RequestInit): Promise<Response> {
    signal.throwIfAborted()
    try {
      return (await fetch(url, init)) as Response
    } finally {
      const request = init.method !== 'GET' && parseRequest(init.method!, url)
      if (request) session.emit('write', { request, resourceVersion: '' })
    }
  }

  return (userAgent) =>
    new KubeClient({
      baseURL,
      session,
      fetch: (url, init) => send(url, { ...init, headers: { ...(init.headers as object), 'user-agent': userAgent } }),
    })
}

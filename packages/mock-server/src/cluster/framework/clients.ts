import { FreshReadSession, KubeClient, parseRequest } from '@freshread/client'
import type { Clock } from '@freshread/core'
import type { Connection } from './connection.ts'

/**
 * Returns a function that creates a client for a user agent.
 *
 * The clients share one `FreshReadSession`, whose only purpose is to notify its `write` listeners of each write.
 * Controllers can then wait until their informers reflect those writes.
 *
 * The session adds no resourceVersion to reads, because components read from informers. It neither retries requests
 * nor waits for the server or for a late event, because the work queues retry failed reconciles. Requests have no
 * timeout, because a test may step the clock by hours while one is in flight.
 *
 * @param signal after this signal aborts, all new requests fail
 */
export function clientFactory(
  { baseURL, fetch, jitter }: Connection,
  clock: Clock,
  signal: AbortSignal,
): (userAgent: string) => KubeClient {
  const session = new FreshReadSession({
    clock,
    servers: [],
    waitForServerMs: 0,
    fallback: 'unpin',
    warn: () => {},
    ...(jitter && { random: jitter }),
  })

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
      timeoutMs: Infinity,
      fetch: (url, init) => send(url, { ...init, headers: { ...(init.headers as object), 'user-agent': userAgent } }),
    })
}

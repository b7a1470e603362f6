// Detects dead HTTP/1.1 connections with a response timeout, because HTTP/1.1 has no ping. The timeout applies only to
// reused connections. A read that was merely slow can therefore succeed when it is retried on a new connection.
import type { Clock } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { startReplyTimer } from '../../lib/reply-timer.ts'
import { parseRequest } from '../../protocol/request-path.ts'

const READ_TIMEOUT_MS = 25_000
/** The response timeout for writes. It exceeds the API server's own 34 s limit, because a write cannot be retried. */
const WRITE_TIMEOUT_MS = 40_000
/** The response timeout for deleting a collection. It exceeds the API server's own 60 s limit. */
const DELETE_COLLECTION_TIMEOUT_MS = 65_000

/** Starts a response timer that calls `onDead` when it expires. Returns a function that cancels the timer. */
export function expectResponse(clock: Clock, method: string, url: string, onDead: (error: Error) => void): () => void {
  const timeoutMs = timeoutFor(method, url)
  const onTimeout = (): void => {
    onDead(codedError('ETIMEDOUT', `No response from ${new URL(url).origin} within ${timeoutMs} ms`))
  }
  return startReplyTimer(clock, onTimeout, timeoutMs)
}

function timeoutFor(method: string, url: string): number {
  if (method === 'GET') return READ_TIMEOUT_MS
  return parseRequest(method, url)?.verb === 'deletecollection' ? DELETE_COLLECTION_TIMEOUT_MS : WRITE_TIMEOUT_MS
}

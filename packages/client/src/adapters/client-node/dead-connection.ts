// HTTP/1.1 has no ping, so a reused connection counts as dead when a request gets no response in time. New connections
// have no such limit, which lets the retry of a slow read succeed.
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import type { TLSSocket } from 'node:tls'
import { type Clock, startTimer } from '../../lib/clock.ts'
import { parseRequest } from '../../protocol/request-path.ts'

const READ_TIMEOUT_MS = 25_000
/** A write cannot be retried, so it waits for longer than the 34 seconds that the API server allows it. */
const WRITE_TIMEOUT_MS = 40_000
/** The API server allows a collection delete 60 seconds. */
const DELETE_COLLECTION_TIMEOUT_MS = 65_000

/** Calls `onDead` unless the returned function is called in time. */
export function expectResponse(clock: Clock, method: string, url: string, onDead: (error: Error) => void): () => void {
  const timeoutMs = timeoutFor(method, url)
  const onTimeout = (): void => {
    const error = new Error(`No response from ${new URL(url).origin} within ${timeoutMs} ms`)
    onDead(Object.assign(error, { code: 'ETIMEDOUT' }))
  }
  return startTimer(clock, onTimeout, timeoutMs)
}

function timeoutFor(method: string, url: string): number {
  if (method === 'GET') return READ_TIMEOUT_MS
  return parseRequest(method, url)?.verb === 'deletecollection' ? DELETE_COLLECTION_TIMEOUT_MS : WRITE_TIMEOUT_MS
}

/** undici exposes a request's socket only on this diagnostics channel. */
const SEND_HEADERS = 'undici:client:sendHeaders'

interface SendHeadersMessage {
  readonly request: { readonly origin: string; readonly method: string; readonly path: string }
  readonly socket: TLSSocket
}

/** Pairs identical concurrent requests with one socket each. */
const monitored = new WeakSet<object>()

/** {@link expectResponse} for a request that undici is about to send. Destroys its connection if that is dead. */
export function monitorUndiciRequest(clock: Clock, method: string, url: string): () => void {
  const { origin, pathname, search } = new URL(url)
  const path = pathname + search
  let cancelTimer: (() => void) | undefined
  const onSend = (message: unknown): void => {
    const { request, socket } = message as SendHeadersMessage
    if (request.path !== path || request.origin !== origin || request.method !== method || monitored.has(request))
      return
    monitored.add(request)
    unsubscribe(SEND_HEADERS, onSend)
    const { alpnProtocol, bytesRead } = socket
    if (alpnProtocol === 'h2' || bytesRead === 0) return
    cancelTimer = expectResponse(clock, method, url, (error) => {
      if (socket.bytesRead === bytesRead) socket.destroy(error)
    })
  }
  subscribe(SEND_HEADERS, onSend)
  return () => {
    unsubscribe(SEND_HEADERS, onSend)
    cancelTimer?.()
  }
}

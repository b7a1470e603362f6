import http, { type IncomingMessage } from 'node:http'
import https from 'node:https'
import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import type { Clock } from '../../lib/clock.ts'
import { createResponse } from '../fetch-response.ts'
import { toWebStream } from '../streams.ts'
import type { Credentials } from './credentials.ts'
import { expectResponse } from './dead-connection.ts'
import type { Pool, PoolRequest } from './pool.ts'

const IDLE_TIMEOUT_MS = 4000
const TCP_KEEP_ALIVE_MS = 30_000

/** Connections for client-node 1, whose own HTTP library can neither stream a response nor reuse a connection. */
export function createHttpPool({ cluster, tls, proxyAgent }: Credentials, clock: Clock): Pool {
  const protocol = cluster.server.startsWith('https:') ? https : http
  const agent = proxyAgent ?? new protocol.Agent({ keepAlive: true, timeout: IDLE_TIMEOUT_MS })
  const closeIdleConnections = (): void => {
    for (const socket of Object.values(agent.freeSockets).flat()) socket?.destroy()
  }
  const send = (url: string, { method, headers, body, signal }: PoolRequest): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      // Node sends the body of a DELETE without a length unless it is given one.
      const length = body === undefined ? {} : { 'content-length': Buffer.byteLength(body) }
      const options = { ...tls, agent, method, signal, headers: { 'accept-encoding': 'gzip', ...headers, ...length } }
      const request = protocol.request(url, options, resolve).on('error', reject)
      request.setSocketKeepAlive(true, TCP_KEEP_ALIVE_MS)
      request.end(body)
      if (!request.reusedSocket) return
      const cancelTimer = expectResponse(clock, method, url, (error) => {
        closeIdleConnections()
        request.destroy(error)
      })
      request.on('response', cancelTimer).on('close', cancelTimer)
    })
  return {
    async send(url, request) {
      const response = await send(url, request).finally(() => request.signal?.throwIfAborted())
      const { statusCode, statusMessage: statusText, headers } = response
      return createResponse(bodyOf(response, request.signal), { status: statusCode!, statusText, headers })
    },
    close: closeIdleConnections,
  }
}

function bodyOf(response: IncomingMessage, signal: AbortSignal | undefined): ReadableStream<Uint8Array> {
  const isGzip = response.headers['content-encoding'] === 'gzip'
  const body = isGzip ? pipeline(response, createGunzip(), () => {}) : response
  // As with fetch, reading fails with the signal's reason rather than with a connection reset.
  const abort = (): void => void body.destroy(signal?.reason as Error)
  signal?.addEventListener('abort', abort)
  body.on('close', () => signal?.removeEventListener('abort', abort))
  return toWebStream(body)
}

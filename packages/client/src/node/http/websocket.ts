import type { ClientRequest } from 'node:http'
import type { Socket } from 'node:net'
import type { WebSocket } from 'ws'
import { markUnsent } from '../../failures/unsent.ts'
import { dial } from './dial.ts'
import { connectionError } from './errors.ts'
import { MAX_RESPONSE_HEADER_BYTES } from './limits.ts'
import type { HeaderRecord, ReloadTls, Route } from './types.ts'

/** Returns a socket that is still connecting. */
export async function openWebSocket(
  route: Route,
  url: string,
  protocols: readonly string[],
  headers: HeaderRecord,
  reloadTls?: ReloadTls,
): Promise<WebSocket> {
  const ws = await import('ws')
  const closed = new AbortController()
  const createConnection = (_: unknown, callback: (error: Error | null, socket?: Socket) => void): void => {
    const connecting = dial(route, ['http/1.1'], closed.signal).catch((error: unknown) => {
      const tls = !closed.signal.aborted && reloadTls?.(error)
      if (!tls) throw error
      return dial({ ...route, tls }, ['http/1.1'], closed.signal)
    })
    connecting.then(
      (socket) => callback(null, socket),
      (error: unknown) => callback(markUnsent(connectionError(error, route))),
    )
  }
  const bunOptions = { tls: { allowPartialTrustChain: true, ...route.tls }, proxy: route.proxy?.href }
  const options: object = {
    headers,
    createConnection,
    maxHeaderSize: MAX_RESPONSE_HEADER_BYTES,
    finishRequest,
    ...(process.versions['bun'] && bunOptions),
  }
  return new ws.WebSocket(url, [...protocols], options).once('close', () => closed.abort())
}

/** Sends the handshake with no limit on response headers. By default, Node drops all after the first thousand. */
function finishRequest(request: ClientRequest): void {
  request.maxHeadersCount = 0
  request.end()
}

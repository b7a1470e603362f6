// An application can set a proxy, a CA or a mock for its whole process with undici's `setGlobalDispatcher()`.
import type { Readable } from 'node:stream'
import type { ConnectionOptions } from 'node:tls'
import { globalDispatcher, plainAgentOptions } from '../../adapters/undici/internals.ts'
import { type WebSocketLike, globalWebSocket } from '../../api/transport/websocket/websocket.ts'
import { BodyReader } from './body-reader.ts'
import { SAFE_SIZE, exceeds, sizeOf } from './header-size.ts'
import type { HeaderRecord, HttpResponse, Pool } from './types.ts'

interface Dispatcher {
  request(options: object): Promise<{ statusCode: number; headers: HttpResponse['headers']; body: Readable }>
}

/**
 * Returns the TLS options of undici's global dispatcher, so that our own connections can use them. Returns `undefined`
 * if the dispatcher is customized in other ways, in which case requests must go through it.
 */
export function globalTlsOptions(): ConnectionOptions | undefined {
  const dispatcher = globalDispatcher()
  if (!dispatcher) return {}
  const options = plainAgentOptions(dispatcher)
  const connect = options?.connect ?? {}
  return options && !options.factory && typeof connect === 'object' && !('socketPath' in connect) ? connect : undefined
}

/** Opens Node's built-in WebSocket, which uses undici's global dispatcher. The `ws` package does not. */
export async function openGlobalWebSocket(
  url: string,
  protocols: readonly string[],
  headers: HeaderRecord,
): Promise<WebSocketLike> {
  const entries = Object.entries(headers).map(([name, value]) => {
    if (typeof value === 'string') return [name, value] as const
    // Refuse a repeated header. Node's WebSocket would join its values, merging several impersonated groups into one.
    throw new TypeError(
      `A WebSocket cannot send several "${name}" headers through undici's global dispatcher; set "proxy-url" or "certificate-authority" in the kubeconfig`,
    )
  })
  return globalWebSocket(url, [...protocols], Object.fromEntries(entries))
}

export const globalDispatcherPool: Pool = {
  async send({ url: { origin, pathname, search }, ...request }) {
    // Send repeated headers over HTTP/1.1. Over HTTP/2, undici joins them, which would merge impersonated groups.
    const isRepeated = Object.values(request.headers).some(Array.isArray)
    const path = pathname + search
    // Large headers need HTTP/1.1, because they can make a gateway close a shared HTTP/2 connection.
    const isLarge = exceeds(sizeOf({ ...request.headers, ':path': path }), SAFE_SIZE)
    const options = { ...request, origin, path, bodyTimeout: 0, ...((isRepeated || isLarge) && { allowH2: false }) }
    const { statusCode: status, headers, body } = await (globalDispatcher() as Dispatcher).request(options)
    return { status, headers, body: new BodyReader(body, request.signal) }
  },
  // The application owns the dispatcher.
  close() {},
}

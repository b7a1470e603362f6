import { createRequire } from 'node:module'
import type { Socket } from 'node:net'
import { dirname } from 'node:path'
import type { WebSocket } from 'ws'
import { dial } from './dial.ts'
import { connectionError } from './errors.ts'
import type { HeaderRecord, Route } from './types.ts'

/** Returns a socket that is still connecting. */
export async function openWebSocket(
  route: Route,
  url: string,
  protocols: readonly string[],
  headers: HeaderRecord,
): Promise<WebSocket> {
  const ws = installedWsInBun() ?? (await import('ws'))
  const closed = new AbortController()
  const createConnection = (_: unknown, callback: (error: Error | null, socket?: Socket) => void): void => {
    dial(route, ['http/1.1'], closed.signal).then(
      (socket) => callback(null, socket),
      (error: unknown) => callback(connectionError(error, route)),
    )
  }
  const bunOptions = { tls: { allowPartialTrustChain: true, ...route.tls }, proxy: route.proxy?.href }
  const options: object = { headers, createConnection, ...(process.versions['bun'] && bunOptions) }
  return new ws.WebSocket(url, [...protocols], options).once('close', () => closed.abort())
}

/** Bun replaces `ws` with a client that joins repeated headers and has no SOCKS. A bundle has only that one. */
function installedWsInBun(): { WebSocket: typeof WebSocket } | undefined {
  if (!process.versions['bun']) return undefined
  try {
    const load = createRequire(import.meta.url)
    return load(dirname(load.resolve('ws/package.json'))) as { WebSocket: typeof WebSocket }
  } catch {
    return undefined
  }
}

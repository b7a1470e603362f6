import { type IncomingMessage, type ServerResponse, createServer } from 'node:http'
import { createSecureServer } from 'node:http2'
import type { Socket } from 'node:net'
import { Readable } from 'node:stream'
import type { ServingCertificate } from '../../../mock-server/src/hosts/node/certificate.ts'
import { listenOnLoopback } from '../../../../test/support/net/listen.ts'

type Fetch = (request: Request) => Promise<Response>

/** Serves a fetch function on a port: over HTTP/1.1, or with a certificate over HTTP/2. A rejection resets the connection. */
export async function listen(
  fetch: Fetch,
  certificate?: ServingCertificate,
): Promise<{ url: string; close: () => Promise<void> }> {
  const sockets = new Map<number | undefined, Socket>()
  const server = certificate ? createSecureServer(certificate) : createServer()
  server.on('connection', (socket: Socket) => sockets.set(socket.remotePort, socket))
  server.on('request', (incoming: IncomingMessage, outgoing: ServerResponse) => {
    const socket = sockets.get(incoming.socket.remotePort)
    respond(fetch, incoming, outgoing).catch(() => socket?.resetAndDestroy())
  })
  const port = await listenOnLoopback(server)
  return {
    url: `${certificate ? 'https' : 'http'}://127.0.0.1:${port}`,
    close: () =>
      new Promise((resolve) => {
        for (const socket of sockets.values()) socket.destroy()
        server.close(() => resolve())
      }),
  }
}

async function respond(fetch: Fetch, incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
  const gone = new AbortController()
  outgoing.on('close', () => gone.abort())
  const chunks: Uint8Array[] = []
  for await (const chunk of incoming) chunks.push(chunk as Uint8Array)
  const response = await fetch(
    new Request(`http://kube.test${incoming.url}`, {
      method: incoming.method!,
      headers: Object.entries(incoming.headers).filter(([name]) => !name.startsWith(':')) as [string, string][],
      body: chunks.length ? Buffer.concat(chunks) : null,
      signal: gone.signal,
    }),
  )
  // HTTP/2 forbids this header, and Node adds it for HTTP/1.1.
  const { 'transfer-encoding': _, ...headers } = Object.fromEntries(response.headers)
  outgoing.writeHead(response.status, headers)
  outgoing.flushHeaders()
  if (!response.body) return void outgoing.end()
  const body = Readable.fromWeb(response.body as never)
  body.on('error', () => outgoing.destroy())
  outgoing.on('close', () => body.destroy())
  body.pipe(outgoing)
}

import { createServer } from 'node:http'
import { listenOnLoopback } from '../net/listen.ts'

/** An empty page. It is not a secure context, so it lacks `crypto.subtle` and `crypto.randomUUID`. */
export const EMPTY_PAGE = 'http://page.example/'

export interface OfflineProxy {
  readonly port: number
  close(): void
}

/** An HTTP proxy that keeps a browser off the network: it serves {@link EMPTY_PAGE}, and forwards nothing. */
export async function startOfflineProxy(): Promise<OfflineProxy> {
  // HTTPS needs no handler: without a `connect` listener, Node closes the connection of a CONNECT request.
  const server = createServer((request, response) => {
    if (request.url === EMPTY_PAGE) response.setHeader('content-type', 'text/html').end('<!doctype html><body>')
    else response.destroy()
  })
  return { port: await listenOnLoopback(server), close: () => server.close().closeAllConnections() }
}

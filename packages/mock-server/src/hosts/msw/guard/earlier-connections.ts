import { connect, type Socket } from 'node:net'
import { connect as connectTls, TLSSocket } from 'node:tls'
import { subscribeAll } from '../../diagnostics.ts'
import { BlockedError } from './blocked-error.ts'
import { isForLocalApplication } from './local-applications.ts'
import { connectOptionsOf } from '../node/node-internals.ts'
import { isRetired, retireSession } from './retired-sessions.ts'
import { isTracked } from '../node/sockets.ts'
import { withoutQuery } from '../../without-query.ts'

/** The diagnostics message that undici and FreshRead's HTTP/2 client publish just before they write a request. */
interface SendHeaders {
  readonly request: {
    readonly origin: string | URL
    readonly path: string
    readonly method: string
    readonly upgrade?: string | null
  }
  readonly socket: Socket
}

const rerouted = new WeakSet<Socket>()

/**
 * Intercepts keep-alive connections that undici opened before `setupKubeServer()`, because MSW sees only new connections.
 * undici's pools cannot be enumerated, so each connection is rerouted on its next use. The connections of an `http.Agent`
 * need no rerouting, because MSW evicts the agent's idle sockets.
 *
 * This function also catches WebSockets that the user's `setupServer()` passes through to the network. MSW does not
 * intercept those connections either.
 */
export function captureEarlierConnections(matches: (url: URL) => boolean): () => void {
  const onSendHeaders = ({ request, socket }: SendHeaders): void => {
    const isHttp2 = socket instanceof TLSSocket && socket.alpnProtocol === 'h2'
    if (rerouted.has(socket) || isTracked(socket)) return
    const url = URL.parse(request.path, String(request.origin))
    if (url === null) return
    const isForCluster =
      matches(url) && !isForLocalApplication(url, { host: socket.remoteAddress, port: socket.remotePort })
    // Reroute protocol upgrades and Unix sockets only if the request is for a cluster. A Unix socket has no remote port.
    if (!isForCluster && (socket.remotePort === undefined || request.upgrade)) return
    if (!isHttp2) return reroute(socket, new URL(request.origin))
    if (!isForCluster || isRetired(socket)) return retireSession(socket)
    // MSW cannot intercept HTTP/2, so fail the request rather than let it reach a real cluster.
    const reason = 'its HTTP/2 connection was opened before setupKubeServer(). Create the client after the set-up.'
    socket.destroy(new BlockedError(`Blocked ${request.method} ${withoutQuery(url)}: ${reason}`))
  }
  return subscribeAll({ 'undici:client:sendHeaders': onSendHeaders, 'freshread:http2:sendHeaders': onSendHeaders })
}

/** Redirects all further traffic of `socket` over a new connection, which MSW intercepts. */
function reroute(socket: Socket, origin: URL): void {
  rerouted.add(socket)
  const host = origin.hostname.replace(/^\[|\]$/g, '')
  // Reuse the original TLS options, which are needed if the request is unhandled and passes through to the network.
  const { socket: _tunnel, ...tls } = connectOptionsOf(socket)
  const replacement =
    socket instanceof TLSSocket
      ? connectTls({ ...tls, host, port: Number(origin.port || 443) })
      : connect({ host, port: Number(origin.port || 80) })
  // Replace `push`, so that the socket ignores its original peer. That peer eventually closes the idle connection,
  // which would interrupt a watch. Send writes to the replacement connection.
  const push = socket.push.bind(socket)
  Object.assign(socket.unref(), {
    push: () => true,
    _writev: null,
    _write: (chunk: Buffer | string, encoding: BufferEncoding, done: () => void) =>
      replacement.write(chunk, encoding, done),
    ref: () => replacement.ref(),
    unref: () => replacement.unref(),
  })
  replacement.on('data', push)
  replacement.on('end', () => push(null))
  replacement.on('error', (error) => socket.destroy(error))
  replacement.on('close', () => replacement.readableEnded || socket.destroy())
  socket.once('close', () => replacement.destroy())
}

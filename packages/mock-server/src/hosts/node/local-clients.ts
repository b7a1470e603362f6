import type { ClientRequest } from 'node:http'
import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { connectionReset } from '../../control/faults/outage-errors.ts'
import { subscribeAll } from '../diagnostics.ts'

/**
 * Tracks the sockets with which clients in this process connect to a port, so that an outage can close them at once. A
 * keep-alive pool notices a reset only on the event loop's next I/O poll. Without this class, a request right after
 * `outage()` would therefore use a dead connection instead of being refused.
 */
export class LocalClients {
  /**
   * Maps each socket to its undici requests in flight. `disconnect()` destroys a socket with an error only if it has such
   * requests. node:http requests need no tracking, because node:http reports every close as a connection reset.
   */
  readonly #sockets = new Map<Socket, Set<object>>()
  readonly stop: () => void

  constructor(port: number) {
    const socketOf = new WeakMap<object, Socket>()
    const onRequestEnd = ({ request }: { request: object }): void => {
      const socket = socketOf.get(request)
      if (socket !== undefined) this.#sockets.get(socket)?.delete(request)
    }
    this.stop = subscribeAll({
      'http.client.response.finish': ({ request: { socket } }: { request: ClientRequest }) => {
        if (socket?.remotePort === port) this.#track(socket)
      },
      'undici:client:sendHeaders': ({ request, socket }: { request: object; socket: Socket }) => {
        // Ignore other ports. Also ignore Bun's built-in fetch, which publishes on this channel but has no real socket.
        if (socket.remotePort !== port || typeof socket.once !== 'function') return
        socketOf.set(request, socket)
        this.#track(socket).add(request)
      },
      'undici:request:trailers': onRequestEnd,
      'undici:request:error': onRequestEnd,
    })
  }

  /**
   * Closes the client end of each connection in `accepted`, which holds the server's sockets. Sockets are matched by
   * both endpoints, because a server on another host can use the same port number.
   */
  disconnect(accepted: Iterable<Socket>): void {
    const own = new Set([...accepted].map((socket) => `${remoteEnd(socket)} ${localEnd(socket)}`))
    for (const [socket, requests] of this.#sockets) {
      if (!own.has(`${localEnd(socket)} ${remoteEnd(socket)}`)) continue
      if (requests.size === 0) socket.destroy()
      else if ((socket as Partial<TLSSocket>).alpnProtocol === 'h2') socket.destroy(otherSideClosed())
      else socket.destroy(connectionReset())
    }
  }

  #track(socket: Socket): Set<object> {
    let requests = this.#sockets.get(socket)
    if (requests === undefined) {
      this.#sockets.set(socket, (requests = new Set()))
      socket.once('close', () => this.#sockets.delete(socket))
    }
    return requests
  }
}

/**
 * The error with which to destroy an HTTP/2 socket. An error is needed, or the socket's streams could appear to end
 * cleanly. It must not be `ECONNRESET`, because undici would then also fail the requests that it has not sent yet.
 */
function otherSideClosed(): Error {
  return Object.assign(new Error('other side closed'), { name: 'SocketError', code: 'UND_ERR_SOCKET' })
}

/** The address and port of a socket's peer. */
export function remoteEnd({ remoteAddress, remotePort }: Socket): string {
  return endpoint(remoteAddress, remotePort)
}

function localEnd({ localAddress, localPort }: Socket): string {
  return endpoint(localAddress, localPort)
}

/** Formats `address:port`. It removes the `::ffff:` prefix with which a server on `::` reports IPv4 addresses. */
function endpoint(address: string | undefined, port: number | undefined): string {
  return `${address?.replace(/^::ffff:/, '')}:${port}`
}

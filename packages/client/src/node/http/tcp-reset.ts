// Closes a dead connection with a TCP reset, which discards unsent data. After a normal close, the kernel keeps
// retransmitting, so an abandoned write could arrive late and overwrite a newer write. A TLS socket cannot be reset, so
// this module remembers the TCP socket below it.
import type { Socket } from 'node:net'
import tls, { type ConnectionOptions } from 'node:tls'

const transports = new WeakMap<Socket, Socket>()

/** Starts TLS on a TCP socket or a tunnel, and keeps that socket for {@link resetConnection}. */
export function startTls(transport: Socket, options: ConnectionOptions): Socket {
  try {
    const socket = tls.connect({ ...options, socket: transport })
    transports.set(socket, transport)
    return socket
  } catch (error) {
    transport.destroy()
    throw error
  }
}

/**
 * Resets the TCP connection below `socket`, which the caller must then destroy. Use it only for a dead connection, because
 * a live one would lose writes.
 */
export function resetConnection(socket: Socket): void {
  // libuv refuses a reset during a shutdown, and the socket would then stay open.
  if (socket.writableEnded && !socket.writableFinished) return
  const transport = transports.get(socket)
  if (transport) return resetConnection(transport)
  try {
    socket.resetAndDestroy()
  } catch {
    // This runtime or mocked socket can only close normally.
  }
}

import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
// Jest's jsdom environment loads the browser stub of ws. A named import would fail to link, hiding our own error message.
import * as ws from 'ws'
import { HIGH_WATER_BYTES, type WebSocketSession } from '../websocket.ts'

/** The largest message accepted by a session that ignores messages. */
const MAX_IGNORED_BYTES = 64 * 1024
/** The largest message accepted otherwise (`x/net/websocket: DefaultMaxPayloadBytes`). */
const MAX_MESSAGE_BYTES = 32 * 1024 * 1024

/** Completes the WebSocket handshake on `socket` and runs `session` over it. */
export function upgradeSocket(
  request: Pick<IncomingMessage, 'method' | 'headers'>,
  socket: Duplex,
  head: Buffer,
  session: WebSocketSession,
): void {
  if (socket.destroyed) return session.onClose()
  socket.once('close', () => session.onClose())
  const server = new ws.WebSocketServer({
    noServer: true,
    clientTracking: false,
    maxPayload: session.onMessage === undefined ? MAX_IGNORED_BYTES : MAX_MESSAGE_BYTES,
  })
  // ws must not see the offered subprotocols: it rejects the slash in kubectl's `SPDY/3.1+portforward.k8s.io`.
  const headers = { ...request.headers, 'sec-websocket-protocol': undefined }
  server.on('headers', (lines) => session.protocol && lines.push(`Sec-WebSocket-Protocol: ${session.protocol}`))
  server.handleUpgrade({ method: request.method, headers } as IncomingMessage, socket, head, (client) => {
    // ws closes the connection after an error, which ends the session.
    client.on('error', () => undefined)
    client.on('message', (data, isBinary) => session.onMessage?.(data as Buffer, isBinary ? 'binary' : 'text'))
    client.on('close', (code, reason) => session.onCloseCode?.(code, String(reason)))
    let isFull = false
    const onSent = (): void => {
      if (!isFull || client.bufferedAmount >= HIGH_WATER_BYTES) return
      isFull = false
      session.onDrain()
    }
    session.onOpen({
      send(data, type) {
        client.send(data, { binary: type === 'binary' }, onSent)
        isFull = client.bufferedAmount >= HIGH_WATER_BYTES
        return !isFull
      },
      close: (code = 1000, reason) => client.close(code, reason),
      terminate: () => client.terminate(),
    })
  })
}

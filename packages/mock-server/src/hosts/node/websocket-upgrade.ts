import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
// Use a namespace import. Jest's jsdom environment loads the browser stub of `ws`, which has no `WebSocketServer`
// export. Importing that name would throw on load, before FreshRead could tell the user to switch to another test
// environment.
import * as ws from 'ws'
import { HIGH_WATER_BYTES, type WebSocketSession } from '../websocket.ts'

/** The size limit for a client's message if the session discards incoming messages, as a watch does. */
const MAX_IGNORED_BYTES = 64 * 1024
/**
 * The size limit for a client's message if the session reads incoming messages
 * (`x/net/websocket: DefaultMaxPayloadBytes`).
 */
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
  // Hide the offered subprotocols from ws, which rejects the slash in kubectl's `SPDY/3.1+portforward.k8s.io`. The
  // `headers` listener below adds the negotiated subprotocol to the response instead.
  const headers = { ...request.headers, 'sec-websocket-protocol': undefined }
  server.on('headers', (lines) => session.protocol && lines.push(`Sec-WebSocket-Protocol: ${session.protocol}`))
  server.handleUpgrade({ method: request.method, headers } as IncomingMessage, socket, head, (client) => {
    // Ignore errors. ws closes the connection after an error, and the socket's `close` listener then ends the session.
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

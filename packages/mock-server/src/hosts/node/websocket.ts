import { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { WebSocketServer } from 'ws'
import type { BodyStream } from '../../apiserver/endpoints/wire/message.ts'

/** Text waits in a socket up to this many bytes before a watch is told to wait. */
const HIGH_WATER_BYTES = 1024 * 1024
/** A token that a browser hides among the protocols it offers (`wsstream: bearerProtocolPrefix`). */
const BEARER_PREFIX = 'base64url.bearer.authorization.k8s.io.'

const handshakes = new WebSocketServer({
  noServer: true,
  perMessageDeflate: false,
  // Nobody listens to what clients say: who says much is hung up on, before it fills the memory.
  maxPayload: 64 * 1024,
  handleProtocols: (offered) => [...offered].find((name) => !name.startsWith(BEARER_PREFIX)) ?? false,
})

/** The token that a browser has hidden, as an Authorization header has it. */
export function bearerOf(protocols = ''): string | undefined {
  const hidden = protocols.split(/,\s*/).find((name) => name.startsWith(BEARER_PREFIX))
  return hidden && `Bearer ${Buffer.from(hidden.slice(BEARER_PREFIX.length), 'base64url').toString()}`
}

/**
 * Limits the `upgrade` event to WebSockets; a request that offers h2c or SPDY is served normally, with its body. Node
 * sets and then reads `upgrade` to decide. Its `shouldUpgradeCallback` option does the same, but needs Node 22.21 or 24.9.
 */
export class WebSocketOnlyRequest extends IncomingMessage {
  // No initializer: the base constructor already calls the setter.
  declare private offersUpgrade: boolean

  get upgrade(): boolean {
    return this.offersUpgrade && this.method === 'GET' && this.headers.upgrade?.toLowerCase() === 'websocket'
  }

  set upgrade(offered: boolean) {
    this.offersUpgrade = offered
  }
}

/**
 * Sends a watch over a WebSocket, one message an event: text for JSON, binary for protobuf
 * (`pkg/endpoints/handlers/watch.go: HandleWS`). What the client sends is ignored, as upstream does.
 *
 * @param contentType of the answer, which says how events are framed in `body`
 */
export function watchOverWebSocket(
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  body: BodyStream,
  contentType: string,
): void {
  const text = contentType.startsWith('application/json')
  const frames = text ? lines : lengthPrefixed
  // Also where the handshake fails.
  socket.once('close', () => body.cancel())
  handshakes.handleUpgrade(request, socket, head, (client) => {
    client.on('error', () => undefined)
    let full = false
    const relieve = (): void => {
      if (!full || client.bufferedAmount >= HIGH_WATER_BYTES) return
      full = false
      body.drain()
    }
    body.start({
      write(chunk) {
        for (const frame of frames(chunk)) client.send(frame, { binary: !text }, relieve)
        full = client.bufferedAmount >= HIGH_WATER_BYTES
        return !full
      },
      end: () => client.close(1000),
      fail: () => client.terminate(),
    })
  })
}

/** Events of JSON, each with its newline; a chunk holds whole events. */
function* lines(chunk: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < chunk.length;) {
    const newline = chunk.indexOf(0x0a, start)
    const end = newline < 0 ? chunk.length : newline + 1
    yield chunk.subarray(start, end)
    start = end
  }
}

/** Events behind their length, which a message does not need. */
function* lengthPrefixed(chunk: Uint8Array): Generator<Uint8Array> {
  const view = new DataView(chunk.buffer, chunk.byteOffset, chunk.byteLength)
  for (let start = 0; start < chunk.length;) {
    const end = start + 4 + view.getUint32(start)
    yield chunk.subarray(start + 4, end)
    start = end
  }
}

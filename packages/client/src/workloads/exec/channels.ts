// The protocols of exec and port-forward. The first byte of each WebSocket message is a channel number.
import { delay, systemClock } from '../../lib/clock.ts'
import type { KubeSender } from '../../api/transport/kube-request.ts'
import { countInput } from '../../api/transport/websocket/pong-deadline.ts'
import { upgrade } from '../../api/transport/websocket/upgrade.ts'
import type { WebSocketConnection, WebSocketLike } from '../../api/transport/websocket/websocket.ts'

/** The channels of exec and attach. */
export const CHANNEL = { stdin: 0, stdout: 1, stderr: 2, status: 3, resize: 4, close: 255 } as const

const FRAME_BYTES = 32 * 1024
const MAX_UNSENT_BYTES = 2 ** 20
const DRAIN_POLL_MS = 10

/** @param signal also closes the open connection */
export function openChannels(
  client: KubeSender,
  path: string,
  protocols: readonly string[],
  signal: AbortSignal,
  waitForServerMs?: number,
): Promise<WebSocketConnection> {
  return upgrade(
    client,
    { request: { method: 'GET', path }, protocols, signal },
    waitForServerMs === undefined ? {} : { waitForServerMs },
  )
}

/** Sends bytes on a channel, no faster than the connection accepts them. */
export async function writeChannel(
  socket: WebSocketLike,
  channel: number,
  bytes: Uint8Array,
  signal: AbortSignal,
): Promise<void> {
  for (let offset = 0; offset < bytes.length; offset += FRAME_BYTES) {
    // Poll, because WebSocket has no drain event. Use real time, because the network ignores an injected clock.
    while (socket.bufferedAmount > MAX_UNSENT_BYTES) await delay(systemClock, DRAIN_POLL_MS, signal)
    signal.throwIfAborted()
    const payload = bytes.subarray(offset, offset + FRAME_BYTES)
    const frame = new Uint8Array(1 + payload.length)
    frame[0] = channel
    frame.set(payload, 1)
    socket.send(frame)
    countInput(socket, payload.length)
  }
}

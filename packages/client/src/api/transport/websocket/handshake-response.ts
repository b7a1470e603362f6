// The WebSocket API hides the response to a handshake, but the `ws` package exposes it.
import { startTimer, systemClock } from '../../../lib/clock.ts'
import { PROTOCOL_V4, PROTOCOL_V5 } from './subprotocols.ts'

export interface HandshakeResponse {
  readonly status: number
  readonly contentType: string
  readonly retryAfter: string | undefined
  readonly text: string
}

/** The part of Node's `IncomingMessage` that is used. */
interface Incoming extends AsyncIterable<Uint8Array> {
  readonly statusCode: number
  readonly headers: Record<string, string | undefined>
  readonly socket: object
  destroy(): void
}

interface HandshakeEvents {
  on(event: 'upgrade', listener: (response: Incoming) => void): void
  on(event: 'unexpected-response', listener: (request: unknown, response: Incoming) => void): void
}

const MAX_LENGTH = 16_384
const BODY_TIMEOUT_MS = 1000

/**
 * Passes the response of a refused handshake to `listener`, if the socket exposes it. The listener must close the
 * socket.
 */
export function onRefusal(socket: object, listener: (response: HandshakeResponse) => void): void {
  eventsOf(socket)?.on('unexpected-response', (_, response) => void read(response).then(listener))
}

export function toResponse({ status, contentType, retryAfter, text }: HandshakeResponse): Response {
  return new Response(text, {
    status,
    headers: { 'content-type': contentType, ...(retryAfter && { 'retry-after': retryAfter }) },
  })
}

/** Passes the TCP or TLS connection of an accepted handshake to `listener`, if the socket exposes it. */
export function onUpgrade(socket: object, listener: (connection: object) => void): void {
  eventsOf(socket)?.on('upgrade', (response) => listener(response.socket))
}

/**
 * Rewrites the handshake response to say v4 if the server has selected v5 or no subprotocol. `ws` would reject that
 * response when the client offered only v4, and reconnecting would run the command twice. Speaking v4 is safe, because
 * v5 only adds one message that clients can send.
 */
export function acceptAsV4(socket: object, offered: readonly string[]): void {
  if (!offered.includes(PROTOCOL_V4) || offered.includes(PROTOCOL_V5)) return
  eventsOf(socket)?.on('upgrade', ({ headers }) => {
    if ([PROTOCOL_V5, undefined].includes(headers['sec-websocket-protocol']))
      headers['sec-websocket-protocol'] = PROTOCOL_V4
  })
}

export function hidesResponse(socket: object): boolean {
  return !eventsOf(socket)
}

/**
 * Returns the socket if it emits the handshake events of the `ws` package. Bun's built-in version of `ws` lacks these
 * events, and prints a warning if you listen for them.
 */
function eventsOf(socket: object): HandshakeEvents | undefined {
  return 'on' in socket && !('Bun' in globalThis) ? (socket as HandshakeEvents) : undefined
}

async function read(response: Incoming): Promise<HandshakeResponse> {
  const decoder = new TextDecoder()
  // Use real time, because the network does not follow an injected clock.
  const cancelTimer = startTimer(systemClock, () => response.destroy(), BODY_TIMEOUT_MS)
  let text = ''
  try {
    for await (const chunk of response) {
      text += decoder.decode(chunk, { stream: true })
      if (text.length > MAX_LENGTH) break
    }
  } catch {
    // The status and a partial body still explain the refusal.
  }
  cancelTimer()
  const { 'content-type': contentType = '', 'retry-after': retryAfter } = response.headers
  return { status: response.statusCode, contentType, retryAfter, text }
}

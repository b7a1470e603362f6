import type { Fetch } from '../adapters/fetch.ts'
import type { Clock } from '../lib/clock.ts'
import { baseUrl } from '../protocol/request-path.ts'
import { HandshakeError, type WebSocketFactory, connectWebSocket } from './websocket.ts'

/** The server ignores the name for a watch, but needs one subprotocol to echo besides the bearer token's. */
const WATCH_PROTOCOLS = ['binary.k8s.io']
const NEWLINE = 0x0a

/**
 * A `fetch` that runs watches over WebSocket, so that a session observes and retries them like any other.
 *
 * @param httpFetch repeats a failed handshake as a plain request, to learn the server's status
 */
export function webSocketWatchFetch(create: WebSocketFactory, httpFetch: Fetch, clock: Clock): Fetch {
  return async (input, init = {}) => {
    const url = new URL(String(input), baseUrl())
    // kube-apiserver refuses a WebSocket watch without an Origin, which only browsers add.
    const headers = { origin: url.origin, ...Object.fromEntries(new Headers(init.headers)) }
    try {
      const { messages } = await connectWebSocket(create, {
        url,
        protocols: WATCH_PROTOCOLS,
        headers,
        signal: init.signal,
        clock,
      })
      return new Response(messages.pipeThrough(terminateLines()), { headers: { 'content-type': 'application/json' } })
    } catch (error) {
      if (!(error instanceof HandshakeError)) throw error
      const response = await httpFetch(input, { ...init, freshRead: false })
      if (!response.ok) return response
      response.body?.cancel().catch(() => {})
      throw error
    }
  }
}

function terminateLines(): TransformStream<Uint8Array, Uint8Array> {
  return new TransformStream({
    transform(message, output) {
      output.enqueue(message)
      if (message.at(-1) !== NEWLINE) output.enqueue(Uint8Array.of(NEWLINE))
    },
  })
}

// `fetch` functions that stream over WebSocket, so that a session observes and retries their requests like any other.
import type { Fetch } from '../../../adapters/fetch/fetch.ts'
import type { Clock } from '../../../lib/clock.ts'
import { fieldsOf } from '../../../lib/thrown.ts'
import { asksForStream, baseUrl } from '../../../protocol/request-path.ts'
import { toResponse } from './handshake-response.ts'
import {
  HandshakeError,
  type WebSocketConnection,
  type WebSocketFactory,
  connectWebSocket,
  failIfTruncated,
} from './websocket.ts'

/**
 * The subprotocol for receiving a log as raw bytes. Watches offer it too, because the server must select one of the
 * offered subprotocols. A bearer token may also be sent as a subprotocol, but the server never selects that.
 */
const PROTOCOLS = ['binary.k8s.io']
const NEWLINE = 0x0a

/**
 * Returns a `fetch` that runs watches over WebSocket. If the handshake fails, it repeats the request with `httpFetch`
 * to find out why.
 */
export function webSocketWatchFetch(create: WebSocketFactory, httpFetch: Fetch, clock: Clock): Fetch {
  return async (input, init = {}) => {
    // Send other requests over HTTP. A session may check the cache with a list before it sends the watch.
    if (!asksForStream(String(input))) return httpFetch(input, { ...init, freshRead: false })
    try {
      const messages = failIfTruncated(await connect(create, String(input), init, clock), 'the watch')
      return new Response(messages.pipeThrough(terminateLines()), { headers: { 'content-type': 'application/json' } })
    } catch (error) {
      if (!(error instanceof HandshakeError)) throw error
      const response = await explainHandshake(error, init.signal, () => httpFetch(input, { ...init, freshRead: false }))
      if (!response.ok) return response
      response.body?.cancel().catch(() => {})
      throw error
    }
  }
}

/** Returns a `fetch` that follows logs over WebSocket. If the socket does not open, it falls back to `httpFetch`. */
export function webSocketLogFetch(create: WebSocketFactory, httpFetch: Fetch, clock: Clock): Fetch {
  return async (input, init = {}) => {
    try {
      const connection = await connect(create, String(input), init, clock)
      return new Response(failIfTruncated(connection, 'the log'), { headers: { 'content-type': 'text/plain' } })
    } catch (error) {
      init.signal?.throwIfAborted()
      return delayingResponse(error) ?? httpFetch(input, { ...init, freshRead: false })
    }
  }
}

/**
 * Returns the response to a refused handshake if it has a Retry-After. The caller must then wait, instead of repeating
 * the request over HTTP at once.
 */
function delayingResponse(error: unknown): Response | undefined {
  const { refusal } = Object(error) as Partial<HandshakeError>
  return refusal?.retryAfter && refusal.status >= 400 && refusal.status < 600 ? toResponse(refusal) : undefined
}

/**
 * Sends a plain HTTP request to learn why a handshake failed. If that request throws an error without a `code`, the
 * handshake's error is thrown instead.
 */
export async function explainHandshake(
  error: HandshakeError,
  signal: AbortSignal | null | undefined,
  sendPlain: () => Promise<Response>,
): Promise<Response> {
  try {
    return delayingResponse(error) ?? (await sendPlain())
  } catch (failure) {
    const { code, cause } = fieldsOf(failure)
    throw signal?.aborted || typeof code === 'string' || typeof fieldsOf(cause).code === 'string' ? failure : error
  }
}

function connect(
  create: WebSocketFactory,
  target: string,
  init: RequestInit,
  clock: Clock,
): Promise<WebSocketConnection> {
  const url = new URL(target, baseUrl())
  // kube-apiserver refuses a WebSocket watch without an Origin, which only browsers add.
  const headers = { origin: url.origin, ...Object.fromEntries(new Headers(init.headers)) }
  return connectWebSocket(create, { url, protocols: PROTOCOLS, headers, signal: init.signal, clock })
}

function terminateLines(): TransformStream<Uint8Array, Uint8Array> {
  return new TransformStream({
    transform(message, output) {
      output.enqueue(message)
      if (message.at(-1) !== NEWLINE) output.enqueue(Uint8Array.of(NEWLINE))
    },
  })
}

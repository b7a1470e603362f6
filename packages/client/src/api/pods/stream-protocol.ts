/*
 * Chooses the protocol of an exec or attach.
 *
 * If a handshake offers v5, kube-apiserver translates the session for a node before 1.36, and reports success when that
 * node disconnects. With v4, the container runtime reports the result itself, so v5 is offered only if it is needed.
 */
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { HandshakeError, type WebSocketConnection } from '../transport/websocket.ts'
import { PROTOCOL_V4, PROTOCOL_V5 } from './channels.ts'

type Open = (query: URLSearchParams, protocols: readonly string[]) => Promise<WebSocketConnection>

export async function openWithBestProtocol(query: URLSearchParams, open: Open): Promise<WebSocketConnection> {
  // Only v5 can close stdin.
  if (!query.has('stdin')) {
    try {
      return await open(query, [PROTOCOL_V4])
    } catch (error) {
      if (!(await refusesV4(error, query, open))) throw error
    }
  }
  return open(query, [PROTOCOL_V5, PROTOCOL_V4])
}

/** A command must never run twice, so a handshake whose response may have been lost is not a refusal. */
async function refusesV4(error: unknown, query: URLSearchParams, open: Open): Promise<boolean> {
  const failure = handshakeFailureOf(error)
  if (!failure) return false
  if (isRefusal(failure) || !query.has('command')) return true
  // A standard WebSocket hides the response, and a gateway's 502 proves nothing. A harmless command tests the protocol.
  const harmless = new URLSearchParams(query)
  harmless.set('command', 'true')
  return open(harmless, [PROTOCOL_V4]).then(
    ({ messages }) => messages.cancel().then(() => false),
    (second: unknown) => handshakeFailureOf(second) !== undefined,
  )
}

/** Returns `undefined` if the network failed, or if the API server rejects the request in any protocol. */
function handshakeFailureOf(error: unknown): HandshakeError | undefined {
  const failure = [error, (error as Error | undefined)?.cause].find((each) => each instanceof HandshakeError)
  return failure && !failure.hasTimedOut && !isNetworkFailure(failure.cause) ? failure : undefined
}

function isRefusal({ refusal, cause }: HandshakeError): boolean {
  if (!refusal) return /subprotocol/.test(String(cause))
  return refusal.status <= 501 && ![408, 499].includes(refusal.status)
}

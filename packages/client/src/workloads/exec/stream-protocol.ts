/*
 * Chooses the protocol of an exec or attach.
 *
 * If a handshake offers v5, kube-apiserver translates the session for a node before 1.36, and reports success when that
 * node disconnects. With v4, the container runtime reports the result itself, so v5 is offered only if it is needed.
 */
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { jsonOf } from '../../lib/platform.ts'
import { asStatus } from '../../retry/classify.ts'
import { HandshakeError, type WebSocketConnection } from '../../api/transport/websocket.ts'
import { PROTOCOL_V4, PROTOCOL_V5 } from './channels.ts'

/** The statuses with which WebSocket servers reject a subprotocol. */
const REFUSALS = [400, 403, 406, 426]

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
  const { status = 0, text = '' } = failure.refusal ?? {}
  const isStatus = asStatus(jsonOf(text)) !== undefined
  if (isStatus && status !== 400 && !/protocol/i.test(text)) return false
  if (REFUSALS.includes(status) || /no subprotocol/.test(String(failure.cause))) return true
  // A standard WebSocket hides the response, and a 500 or 502 proves nothing. A harmless command compares the protocols.
  const harmless = new URLSearchParams(query)
  if (query.has('command')) harmless.set('command', 'true')
  const test = (protocol: string): Promise<'opens' | 'refused' | 'failed'> =>
    open(harmless, [protocol]).then(
      ({ messages }) => messages.cancel().then(() => 'opens'),
      (other: unknown) => (handshakeFailureOf(other) ? 'refused' : 'failed'),
    )
  return (await test(PROTOCOL_V5)) === 'opens' && (await test(PROTOCOL_V4)) === 'refused'
}

/** Returns `undefined` if the network failed, or if the API server rejects the request in any protocol. */
function handshakeFailureOf(error: unknown): HandshakeError | undefined {
  const failure = [error, (error as Error | undefined)?.cause].find((each) => each instanceof HandshakeError)
  return failure && !failure.hasTimedOut && !isNetworkFailure(failure.cause) ? failure : undefined
}

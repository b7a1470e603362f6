/*
 * Chooses the protocol of an exec or attach.
 *
 * The client offers v5 only when it must, because v5 can hide a failure. For a node before 1.36, kube-apiserver
 * translates a v5 session, and reports success if the node disconnects. With v4, the container runtime reports the
 * result itself.
 */
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { jsonOf } from '../../lib/platform.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { asStatus } from '../../failures/classify.ts'
import type { HandshakeResponse } from '../../api/transport/websocket/handshake-response.ts'
import { HandshakeError, type WebSocketConnection } from '../../api/transport/websocket/websocket.ts'
import { PROTOCOL_V4, PROTOCOL_V5 } from '../../api/transport/websocket/subprotocols.ts'

/** The statuses with which WebSocket servers reject a subprotocol. */
const REFUSALS = [400, 403, 406, 426]
/**
 * HTTP statuses for authentication failures, throttling and gateway timeouts. They never cause a retry with another
 * subprotocol. After a timeout, such a retry could run the command twice.
 */
const UNRELATED = [401, 407, 408, 429, 499]

type Open = (query: URLSearchParams, protocols: readonly string[]) => Promise<WebSocketConnection>

export async function openWithBestProtocol(query: URLSearchParams, open: Open): Promise<WebSocketConnection> {
  // Without stdin, try protocol v4 first. v5 is needed only to close stdin.
  if (!query.has('stdin')) {
    try {
      return await open(query, [PROTOCOL_V4])
    } catch (error) {
      if (!(await refusesV4(error, query, open))) throw error
    }
  }
  return open(query, [PROTOCOL_V5, PROTOCOL_V4])
}

/**
 * Whether the server refused protocol v4. Returns false if the response was lost, because the command may have started,
 * and a retry with v5 would run it twice.
 */
async function refusesV4(error: unknown, query: URLSearchParams, open: Open): Promise<boolean> {
  const failure = handshakeFailureOf(error)
  if (failure?.refusal) return refusesProtocol(failure.refusal)
  return failure?.hidesResponse ? probe(query, open) : false
}

/**
 * Whether a failed handshake means that the server rejects the subprotocol. If the body is a Kubernetes Status, it must
 * mention the protocol. For other bodies, most 4xx codes count as a rejection, because WebSocket servers often give no
 * reason.
 */
function refusesProtocol({ status, text }: HandshakeResponse): boolean {
  // Exclude statuses above 500, because the server behind a gateway may have started the command.
  if (status <= 500 && /subprotocol|requested protocol/i.test(text)) return true
  if (asStatus(jsonOf(text))) return REFUSALS.includes(status) && /protocols?(?![\w-])|channel\.k8s\.io/i.test(text)
  // Exclude the kubelet's 404 for a missing pod, which is plain text instead of a Status.
  return status >= 400 && status < 500 && !UNRELATED.includes(status) && !text.includes('pod does not exist')
}

/**
 * Checks whether the server accepts v5 but refuses v4, by running the command `true` with each protocol. This is needed
 * because a standard WebSocket does not report why its handshake failed.
 */
async function probe(query: URLSearchParams, open: Open): Promise<boolean> {
  const harmless = new URLSearchParams(query)
  if (query.has('command')) harmless.set('command', 'true')
  const test = (protocol: string): Promise<'opens' | 'refused' | 'failed'> =>
    open(harmless, [protocol]).then(
      ({ messages }) => messages.cancel().then(() => 'opens'),
      (other: unknown) => (handshakeFailureOf(other) ? 'refused' : 'failed'),
    )
  return (await test(PROTOCOL_V5)) === 'opens' && (await test(PROTOCOL_V4)) === 'refused'
}

/** Finds the HandshakeError in `error`. Ignores network failures, timeouts and rejections unrelated to the protocol. */
function handshakeFailureOf(error: unknown): HandshakeError | undefined {
  const failure = [error, fieldsOf(error).cause].find((each) => each instanceof HandshakeError)
  return failure && !failure.hasTimedOut && !isNetworkFailure(failure.cause) ? failure : undefined
}

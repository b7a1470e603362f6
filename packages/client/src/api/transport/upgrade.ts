// Opens the WebSocket of an exec, attach or port-forward.
import { withCallerStack } from '../../lib/caller-stack.ts'
import { abortable } from '../../lib/deadline.ts'
import { isNetworkFailure } from '../../adapters/network-error.ts'
import { jsonOf } from '../../lib/platform.ts'
import { baseUrl } from '../../protocol/request-path.ts'
import { asStatus } from '../../retry/classify.ts'
import type { AttemptResult } from '../../retry/loop.ts'
import { wasUnsent } from '../../retry/unsent.ts'
import { type RequestOptions, overrideSettings } from '../../session/options.ts'
import { retryGet } from '../../session/passed-through.ts'
import { withOutageRemedy } from '../explain/outage.ts'
import { responseError } from '../kube-error.ts'
import { withSender } from './error-sender.ts'
import type { KubeRequest, KubeSender } from './kube-request.ts'
import { OPTIONAL_ACCEPT } from './optional-read.ts'
import { requestTarget } from './paths.ts'
import { isStarting } from './readiness.ts'
import { failedAttempt } from './transient-errors.ts'
import { type Transport, transportOf } from './transport.ts'
import { explainHandshake } from './websocket-fetch.ts'
import { HandshakeError, type WebSocketConnection, connectWebSocket } from './websocket.ts'

interface Upgrade {
  readonly request: KubeRequest
  readonly protocols: readonly string[]
  /** Also closes the open connection. */
  readonly signal: AbortSignal | undefined
}

interface Result extends AttemptResult {
  readonly connection?: WebSocketConnection
  readonly error?: unknown
}

/** The API server's response to a request that passed its checks, but has no upgrade headers. */
const NOT_UPGRADED = /upgrade request required/i

export async function upgrade(
  client: KubeSender,
  given: Upgrade,
  options: RequestOptions,
): Promise<WebSocketConnection> {
  const transport = transportOf(client)
  const { session } = transport
  const settings = overrideSettings(session.options, transport.withDefaults(options))
  const { signal, release } = transport.lifetime.follow(given.signal)
  const open = (): Promise<Result> => openOnce(transport, { ...given, signal })
  // A failed handshake rarely proves that no command has started, so a harmless request tests the server first.
  const openIfAvailable = async (): Promise<Result> => {
    const failure = await transport
      .request({ method: 'GET', path: '/version', accept: OPTIONAL_ACCEPT }, { signal })
      .then(
        () => undefined,
        (error: unknown) => failedAttempt(error, settings.clock.now()),
      )
    return failure && (failure.outcome.kind === 'unavailable' || failure.status === 403) ? failure : open()
  }
  const openWhenAvailable = async (): Promise<Result> => {
    const { server, cluster } = client
    const result = await retryGet(
      { session, settings, server, cluster, path: '/version', signal, isStarting: () => isStarting(client, signal) },
      openIfAvailable,
    )
    // The loop has waited for a server that was starting, so this 403 is only about `/version`.
    return result.status === 403 ? open() : result
  }
  try {
    const waits = settings.waitForServerMs > 0
    const { connection, error, outcome } = await (waits ? openWhenAvailable() : open())
    if (!connection) throw !waits && outcome.kind === 'unavailable' ? withOutageRemedy(error) : error
    connection.socket.addEventListener('close', release)
    return connection
  } catch (error) {
    release()
    throw withCallerStack(error, given.signal)
  }
}

/** The outcome is `unavailable` only if the handshake was never sent. */
function openOnce(transport: Transport, { request, protocols, signal }: Upgrade): Promise<Result> {
  const { fetch, link, session } = transport
  const { clock } = session.options
  const url = link.baseURL + requestTarget(request)
  let isUnsent = false
  const connect = async (headers: Record<string, string>): Promise<WebSocketConnection> => {
    try {
      return await connectWebSocket(link.webSocket, { url: new URL(url, baseUrl()), protocols, headers, signal, clock })
    } catch (error) {
      if (!(error instanceof HandshakeError)) throw error
      isUnsent = isNetworkFailure(error.cause) && wasUnsent(error)
      // Without the upgrade the server runs nothing, but makes the same checks and reports their result.
      const plain = fetch(url, { method: 'GET', headers, freshRead: false, signal: signal ?? null })
      // A custom fetch may ignore its signal.
      const response = await abortable(explainHandshake(error, signal, plain), signal)
      const target = { method: 'GET', url: link.baseURL + request.path }
      const refusal = await responseError(response, target)
      if (!response.ok && !NOT_UPGRADED.test(refusal.message)) throw withSender(refusal, transport)
      const fromNode = nodeResponse(error)
      if (!fromNode) throw error
      throw Object.assign(withSender(await responseError(fromNode, target), transport), { cause: error })
    }
  }
  return transport.withHeaders(signal, connect).then(
    (connection) => ({ status: 101, outcome: { kind: 'ok' }, connection }),
    (error: unknown) => ({
      status: 0,
      outcome: { kind: isUnsent && !signal?.aborted ? 'unavailable' : 'failed' },
      error,
    }),
  )
}

/**
 * Only a real handshake reaches the node. The API server passes on a kubelet's refusal as plain text, and reports an
 * unreachable node in a Status. Other responses come from a proxy.
 */
function nodeResponse({ refusal }: HandshakeError): Response | undefined {
  if (!refusal || NOT_UPGRADED.test(refusal.text)) return undefined
  const { status, contentType, text } = refusal
  const isKubeletText =
    [404, 500].includes(status) && /\b(pod|container|rpc error)\b/.test(text) && !/html/i.test(contentType)
  const isStatus = status >= 400 && status < 600 && asStatus(jsonOf(text)) !== undefined
  return isKubeletText || isStatus
    ? new Response(text, { status, headers: { 'content-type': contentType } })
    : undefined
}

import { jsonOf } from '../../lib/platform.ts'
import { standardSignal } from '../../lib/signal.ts'
import { parseRequest } from '../../protocol/request-path.ts'
import { classify } from '../../retry/classify.ts'
import type { Answered, Exchange, Requester } from '../../session/exchange.ts'
import type { ResolvedOptions } from '../../session/options.ts'
import { type Result, retryAttempts } from '../../session/retry-attempts.ts'
import type { SessionEmitter } from '../../session/session-events.ts'

/** The server, and the path of its version or of a discovery document. */
const DISCOVERY_URL = /^([^?#]+?)(\/(?:version|api(?:\/[^/?#]+)?|apis(?:\/[^/?#]+){0,2}))\/?(?:[?#]|$)/

/**
 * Sends a request through a session, and retries it here if it is for discovery. The session passes those URLs through,
 * because it cannot distinguish them from those of other software. client-node talks only to Kubernetes.
 */
export async function requestWithDiscovery<A extends Answered>(
  session: Requester & Partial<SessionEmitter> & { readonly options?: ResolvedOptions },
  exchange: Exchange<A>,
): Promise<A> {
  const { method, url } = exchange
  const { options } = session
  const [, server, path] = (method === 'GET' && !parseRequest(method, url) && DISCOVERY_URL.exec(url)) || []
  // The option `servers` may exclude the server.
  const listed = server && parseRequest('GET', `${server}/api/v1/pods`, undefined, options?.servers)
  if (!options || !listed || !path) return session.request(exchange)

  const signal = standardSignal(exchange.signal)
  const attempt = async (): Promise<Result & { readonly reply?: A }> => {
    try {
      const reply = await session.request(exchange)
      const { status, headers } = reply.response
      const body = status < 400 ? undefined : jsonOf(await exchange.read(reply))
      return { status, headers, reply, body, outcome: classify(status, headers, body, options.clock.now()) }
    } catch (error) {
      const isNetworkFailure = !signal?.aborted && exchange.isBroken(error)
      return { status: 0, error, outcome: { kind: isNetworkFailure ? 'unavailable' : 'failed' } }
    }
  }
  const { reply, error } = await retryAttempts({
    session,
    settings: options,
    server: listed.server,
    path,
    signal,
    attempt,
  })
  if (!reply) throw error
  return reply
}

// A session assumes that a server's base URL ends where the first API path begins. That is wrong for a server behind
// another API server's proxy, such as `…/clusters/m1/proxy`, so a client that knows its base URL registers it here. The
// whole session then uses that base, so that a write through `session.fetch` also pins a `KubeClient`'s reads.
import { LruMap } from '../lib/lru-map.ts'
import { sharedState } from '../lib/shared-state.ts'
import { type KnownServers, serverBehindProxy } from './request-path.ts'

const MAX_SERVERS = 10_000

const bySession = sharedState('knownServers', () => new WeakMap<object, LruMap<true>>())

/**
 * Registers a client's base URL as an API server, if the session would otherwise infer a different server.
 *
 * @param url a request below `baseURL`, which may also include the start of the API path
 */
export function rememberServer(session: object, baseURL: string, url: string = `${baseURL}/api/v1/pods`): void {
  const server = serverBehindProxy(baseURL, url)
  if (!server) return
  const servers = bySession.getOrInsertComputed(session, () => new LruMap<true>(MAX_SERVERS))
  servers.set(server, true)
}

export function knownServersOf(session: object, servers: KnownServers['servers']): KnownServers {
  return { servers, proxied: bySession.get(session) }
}

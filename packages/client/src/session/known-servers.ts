// A session finds the API server in a URL by looking for the first API path. That is wrong for a server behind another
// one's proxy, such as `…/clusters/m1/proxy`. A client that knows its base URL says so here. The whole session then uses
// that base, because a write through `session.fetch` must move the pin of a read through a `KubeClient`.
import { LruMap } from '../lib/lru-map.ts'
import { sharedState } from '../lib/shared-state.ts'
import { type KnownServers, serverBehindProxy } from '../protocol/request-path.ts'

const MAX_SERVERS = 10_000

const bySession = sharedState('knownServers', () => new WeakMap<object, LruMap<true>>())

/**
 * Records the server of a client's base URL, if the session would guess another one.
 *
 * @param url a request below `baseURL`, which may also include the start of the API path
 */
export function rememberServer(session: object, baseURL: string, url: string = `${baseURL}/api/v1/pods`): void {
  const server = serverBehindProxy(baseURL, url)
  if (!server) return
  const servers = bySession.get(session) ?? new LruMap<true>(MAX_SERVERS)
  bySession.set(session, servers)
  servers.set(server, true)
}

export function knownServersOf(session: object, servers: KnownServers['servers']): KnownServers {
  return { servers, proxied: bySession.get(session) }
}

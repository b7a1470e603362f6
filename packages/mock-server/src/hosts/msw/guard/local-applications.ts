import { servedPorts } from '../../served-ports.ts'
import { isNonResourcePath } from '../match.ts'
import type { SocketAddress } from '../node/http-clients.ts'
import { isOwnServer } from './own-servers.ts'

/**
 * Whether a request is for the user's own server in this process. This is checked only for paths that both that server
 * and the mock server could serve, such as `/healthz`.
 */
export function isForLocalApplication(url: URL, address: SocketAddress): boolean {
  return isNonResourcePath(url.pathname) && !servedPorts.has(Number(address.port)) && isOwnServer(address)
}

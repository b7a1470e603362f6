import { AdminToken } from './admin-token.ts'
import { Cluster, type Fetch } from './cluster.ts'
import { pathPrefix } from './path-prefix.ts'
import { openSocket } from './socket-messages.ts'
import { Watchdog } from './watchdog.ts'

/**
 * Connects to the server that serves this page. It asks for an admin token when the server requires one, and sends the
 * token from then on.
 */
export function connectOverNetwork(): Cluster {
  const token = new AdminToken()
  const watchdog = new Watchdog((signal) => fetch(`${pathPrefix}/_freshread/`, { method: 'HEAD', signal }))
  const fetchWithToken: Fetch = async (path, init) => {
    for (;;) {
      const sent = token.value
      const headers = new Headers(init?.headers)
      if (sent) headers.set('authorization', `Bearer ${sent}`)
      const response = await fetch(pathPrefix + path, { ...init, headers, signal: watchdog.guard(init?.signal) })
      watchdog.reset()
      // An error from the API itself may be an injected fault.
      const isControl = /^\/_freshread\/(?!dashboard\/admin\/)/.test(path)
      // Without a token, a 403 is about the origin or address, which no token can fix.
      const isRejected = response.status === 401 || (response.status === 403 && sent !== '')
      if (!isRejected || !isControl || token.isSignedOut.peek()) return response
      if (token.value === sent) token.replace()
    }
  }
  return new Cluster(
    fetchWithToken,
    (path, signal) => openSocket(new URL(pathPrefix + path, location.href), token.value, watchdog.guard(signal)),
    token,
  )
}

import { Cluster, type Fetch } from './cluster.ts'
import { pathPrefix } from './path-prefix.ts'
import { openSocket } from './socket-messages.ts'
import { Watchdog } from './watchdog.ts'

/**
 * Connects to the server that serves this page. It asks for an admin token when the server requires one, and sends the
 * token from then on. The token is kept in memory only.
 */
export function connectOverNetwork(): Cluster {
  /** `null` after the user has canceled the prompt. */
  let token: string | null = ''
  const watchdog = new Watchdog((signal) => fetch(`${pathPrefix}/_freshread/`, { method: 'HEAD', signal }))
  const fetchWithToken: Fetch = async (path, init) => {
    for (;;) {
      const sent = token
      const headers = new Headers(init?.headers)
      if (sent) headers.set('authorization', `Bearer ${sent}`)
      const response = await fetch(pathPrefix + path, { ...init, headers, signal: watchdog.guard(init?.signal) })
      watchdog.reset()
      // An error from the API itself may be an injected fault.
      const isControl = /^\/_freshread\/(?!dashboard\/admin\/)/.test(path)
      // Without a token, a 403 is about the origin or address, which no token can fix.
      const isRejected = response.status === 401 || (response.status === 403 && sent !== '')
      if (!isRejected || !isControl || token === null) return response
      if (token === sent) token = askForToken(sent === '' ? '' : 'That is not an admin token. ')
    }
  }
  return new Cluster(fetchWithToken, (path, signal) =>
    openSocket(new URL(pathPrefix + path, location.href), token ?? '', watchdog.guard(signal)),
  )
}

function askForToken(problem: string): string | null {
  const token = prompt(`${problem}Enter an admin token, such as the one in the server's kubeconfig:`)?.trim() ?? null
  // Headers throws on most other characters, which would fail every later request.
  return token === null || /^[ -~]*$/.test(token) ? token : askForToken('A token has only ASCII characters. ')
}

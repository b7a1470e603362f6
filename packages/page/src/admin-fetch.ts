import type { Fetch } from './cluster.ts'

/** Asks for an admin token when the server returns 401, and sends it from then on. The token is kept in memory only. */
export function withAdminToken(fetch: Fetch): Fetch {
  /** `null` after the user has canceled the prompt. */
  let token: string | null = ''
  return async (path, init) => {
    for (;;) {
      const sent = token
      const headers = new Headers(init?.headers)
      if (sent) headers.set('authorization', `Bearer ${sent}`)
      const response = await fetch(path, { ...init, headers })
      // A 401 from the API itself may be an injected fault.
      const isControl = path.startsWith('/_freshread/') && !path.startsWith('/_freshread/replica/')
      if (response.status !== 401 || !isControl || token === null) return response
      if (token === sent) token = prompt("Enter an admin token, such as the one in the server's kubeconfig:")
    }
  }
}

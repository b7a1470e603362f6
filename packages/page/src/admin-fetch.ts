import type { Fetch } from './cluster.ts'

/** Asks for an admin token when the server requires one, and sends it from then on. The token is kept in memory only. */
export function withAdminToken(fetch: Fetch): Fetch {
  /** `null` after the user has canceled the prompt. */
  let token: string | null = ''
  return async (path, init) => {
    for (;;) {
      const sent = token
      const headers = new Headers(init?.headers)
      if (sent) headers.set('authorization', `Bearer ${sent}`)
      const response = await fetch(path, { ...init, headers })
      // An error from the API itself may be an injected fault.
      const isControl = /^\/_freshread\/(?!replica\/|dashboard\/admin\/)/.test(path)
      // Without a token, a 403 is about the origin or address, which no token can fix.
      const isRejected = response.status === 401 || (response.status === 403 && sent !== '')
      if (!isRejected || !isControl || token === null) return response
      if (token === sent) token = askForToken(sent === '' ? '' : 'That is not an admin token. ')
    }
  }
}

function askForToken(problem: string): string | null {
  const token = prompt(`${problem}Enter an admin token, such as the one in the server's kubeconfig:`)?.trim() ?? null
  // Headers throws on most other characters, which would fail every later request.
  return token === null || /^[ -~]*$/.test(token) ? token : askForToken('A token has only ASCII characters. ')
}

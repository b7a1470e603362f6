import type { FreshReadSession } from '@freshread/client'
import type { Asked, Client } from './clients.ts'
import type { Guarantee } from './promise.ts'

/**
 * Wraps a client to break one guarantee, to show that the checker detects it. Depending on the guarantee, the wrapper
 * repeats writes after a 5xx, adds `resourceVersion=0` to consistent reads, or clears the session after a response.
 */
export function without(guarantee: Guarantee, session: FreshReadSession, client: Client): Client {
  if (guarantee === 'monotonic writes') return repeating(client)
  if (guarantee === 'never staler than without a session') return (asked) => client(stale(asked))
  return async (asked) => {
    const given = await client(asked)
    return {
      ...given,
      text: async () => {
        const text = await given.text()
        if (guaranteeOf(asked, given.status) === guarantee) session.clear()
        return text
      },
    }
  }
}

/** Returns the guarantee that depends on the session remembering this response. */
function guaranteeOf({ method }: Asked, status: number): Guarantee {
  if (method === 'GET') return 'monotonic reads'
  return status < 400 ? 'read your writes' : 'writes follow reads'
}

function repeating(client: Client): Client {
  return async (asked) => {
    const given = await client(asked)
    return asked.method !== 'GET' && given.status >= 500 ? client(asked) : given
  }
}

function stale(asked: Asked): Asked {
  const [path, query] = asked.path.split('?')
  const parameters = new URLSearchParams(query)
  if (asked.method !== 'GET' || ['resourceVersion', 'continue', 'watch'].some((name) => parameters.has(name)))
    return asked
  parameters.set('resourceVersion', '0')
  return { ...asked, path: `${path}?${parameters}` }
}

import type { FreshReadSession } from '@freshread/client'
import type { Asked, Client } from './clients.ts'
import type { Guarantee } from './promise.ts'

/**
 * A client whose session lacks one guarantee: it forgets all when it hears what that guarantee is made of, repeats writes that
 * may have happened, or reads from the cache what its caller meant to be fresh. Shows that the judge sees it.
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

/** Which guarantee lives by an answer. */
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

import type { FreshReadSession } from '@freshread/client'
import type { ClientRequest, Client } from './clients.ts'
import type { Guarantee } from './guarantees.ts'

/**
 * Wraps a client to break one guarantee, to show that the checker detects it. Depending on the guarantee, the wrapper
 * repeats writes after a 5xx, adds `resourceVersion=0` to consistent reads, or clears the session after a response.
 */
export function without(guarantee: Guarantee, session: FreshReadSession, client: Client): Client {
  if (guarantee === 'monotonic writes') return repeating(client)
  if (guarantee === 'never staler than without a session') return (request) => client(stale(request))
  return async (request) => {
    const response = await client(request)
    return {
      ...response,
      text: async () => {
        const text = await response.text()
        if (guaranteeOf(request, response.status) === guarantee) session.clear()
        return text
      },
    }
  }
}

/** Returns the guarantee that depends on the session remembering this response. */
function guaranteeOf({ method }: ClientRequest, status: number): Guarantee {
  if (method === 'GET') return 'monotonic reads'
  return status < 400 ? 'read your writes' : 'writes follow reads'
}

function repeating(client: Client): Client {
  return async (request) => {
    const response = await client(request)
    return request.method !== 'GET' && response.status >= 500 ? client(request) : response
  }
}

function stale(request: ClientRequest): ClientRequest {
  const [path, query] = request.path.split('?')
  const parameters = new URLSearchParams(query)
  if (request.method !== 'GET' || ['resourceVersion', 'continue', 'watch'].some((name) => parameters.has(name)))
    return request
  parameters.set('resourceVersion', '0')
  return { ...request, path: `${path}?${parameters}` }
}

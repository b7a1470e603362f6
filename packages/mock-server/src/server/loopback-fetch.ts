import type { KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'
import type { Connection } from '../cluster/framework/connection.ts'
import { unlessLost } from '../control/faults/lost-response.ts'
import { unlessOutage } from '../control/faults/outage-errors.ts'
import { readableBody } from '../hosts/readable-body.ts'

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/**
 * Implements the subset of `fetch` that a `KubeClient` uses. It uses plain objects, because creating the platform's
 * Request and Response would take longer than handling a typical write.
 */
export function loopbackFetch(handle: (request: KubeRequest) => Promise<KubeResponse>): Connection['fetch'] {
  return async (url, init) => {
    const { pathname, search } = new URL(url)
    const request: KubeRequest = {
      method: init.method ?? 'GET',
      path: pathname,
      query: search.slice(1),
      headers: init.headers as Record<string, string>,
      body: typeof init.body === 'string' ? encoder.encode(init.body) : undefined,
      signal: init.signal ?? new AbortController().signal,
      local: true,
    }
    // Yield before handling the request. The caller may be inside a storage commit, which must finish before the server runs.
    await Promise.resolve()
    const { status, headers, body = new Uint8Array() } = unlessLost(unlessOutage(await handle(request), url))
    const isComplete = ArrayBuffer.isView(body)
    return {
      status,
      ok: status < 300,
      headers: { get: (name) => headers[name]?.toString() ?? null },
      body: isComplete ? completeBody(body, request) : readableBody(body, request),
      text: async () => (isComplete ? decoder.decode(body) : ''),
    }
  }
}

/**
 * Wraps a complete body in a stream, but only for a GET, because the client reads only GET responses as streams. For
 * other methods it returns null, and the client calls `text()` instead.
 */
function completeBody(bytes: Uint8Array, { method }: KubeRequest): Response['body'] {
  if (method !== 'GET') return null
  return new ReadableStream({
    start(controller) {
      controller.enqueue(bytes as Uint8Array<ArrayBuffer>)
      controller.close()
    },
  })
}

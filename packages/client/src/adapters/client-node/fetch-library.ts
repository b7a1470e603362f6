import * as clientNode from '@kubernetes/client-node'
import type { HttpLibrary } from '@kubernetes/client-node'

/** Returns an HTTP library for client-node that sends through `fetch`. It ignores a request's agent. */
export function httpLibraryOver(fetch: (url: string, init: RequestInit) => Promise<Response>): HttpLibrary {
  return clientNode.wrapHttpLibrary({
    async send(request) {
      const response = await fetch(request.getUrl(), {
        method: request.getHttpMethod(),
        headers: request.getHeaders(),
        body: (request.getBody() as string | undefined) ?? null,
        // Early client-node 1.x releases lack `getSignal`.
        signal: request.getSignal?.() ?? null,
      })
      return new clientNode.ResponseContext(response.status, Object.fromEntries(response.headers), {
        text: () => response.text(),
        binary: async () => Buffer.from(await response.arrayBuffer()),
        stream: () => response.body,
      })
    },
  })
}

// MSW transfers a response's stream to its service worker. WebKit cannot, so there MSW first reads the stream to its end.
import { printWarning } from '../../lib/terminal.ts'
import type { RequestHandler } from '../fetch.ts'

/** Requests of the page's patched fetch and XMLHttpRequest, which no service worker carries. */
export const patchedRequests: WeakSet<Request> = new WeakSet()

let hasWarned = false

/** Wraps a server, so that it warns of the first watch or followed log that the service worker holds back. */
export function warningOfBuffering(server: RequestHandler, request: Request): RequestHandler {
  if (!globalThis.navigator?.serviceWorker?.controller || patchedRequests.has(request)) return server
  return {
    handleControl: (message) => server.handleControl(message),
    async handle(message) {
      const response = await server.handle(message)
      if ((response.isWatch || response.isFollowed) && !hasWarned && !canTransferStreams()) {
        hasWarned = true
        printWarning(
          `FreshRead: in this browser, MSW's service worker delivers nothing of ${request.url} until it ends. ` +
            "Give the client watchTransport: 'websocket', or use setupKubeBrowser({ via: 'page' }).",
        )
      }
      return response
    },
  }
}

function canTransferStreams(): boolean {
  const stream = new ReadableStream()
  try {
    structuredClone(stream, { transfer: [stream] })
    return true
  } catch {
    return false
  }
}

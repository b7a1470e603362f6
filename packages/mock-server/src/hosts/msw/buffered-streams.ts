// MSW normally transfers a response's body stream from the page to the service worker. WebKit cannot transfer streams,
// so in WebKit MSW buffers the whole response, and a watch delivers nothing until it ends. This file warns about that
// case.
import { printWarning } from '../../lib/terminal.ts'
import type { RequestHandler } from '../fetch.ts'

/** Requests intercepted by the page's patched fetch and XMLHttpRequest. They do not pass through a service worker. */
export const patchedRequests: WeakSet<Request> = new WeakSet()

let hasWarned = false

/** Wraps a server to warn once if the service worker will buffer a watch or a followed log. */
export function withBufferingWarning(server: RequestHandler, request: Request): RequestHandler {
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

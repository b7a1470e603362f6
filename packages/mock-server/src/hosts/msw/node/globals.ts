import { FetchInterceptor } from '@mswjs/interceptors/fetch'
import { isWebSocketIntercepted } from '../socket-guard.ts'
import { toHttpUrl } from '../../websocket.ts'

/**
 * After an abort, Node 22's fetch reconnects before it has a request to send. MSW passes such an idle connection to the
 * network, unless MSW's fetch wrapper opened it. This function therefore installs that wrapper, but disposes of its
 * interceptor so that a later `setupServer()` can still apply its own.
 */
export function markFetchConnections(): () => void {
  const interceptor = new FetchInterceptor()
  try {
    interceptor.apply()
  } catch {
    // A listening setupServer() has applied it already.
    return () => undefined
  }
  const wrapper = globalThis.fetch
  interceptor.dispose()
  return replaceGlobal('fetch', wrapper)
}

/**
 * A listening `setupServer()` replaces `WebSocket`, and connects unhandled sockets straight to the network. This function
 * uses the native class for cluster URLs instead, because its connections are intercepted at the socket level.
 */
export function reclaimWebSockets(matches: (url: URL) => boolean): () => void {
  if (!isWebSocketIntercepted()) return () => undefined
  const proxy = new Proxy(WebSocket, {
    construct(Replaced, args: [string | URL], newTarget) {
      const isForCluster = URL.canParse(args[0]) && matches(toHttpUrl(args[0]))
      return Reflect.construct(isForCluster ? Replaced.prototype.constructor : Replaced, args, newTarget) as WebSocket
    },
  })
  return replaceGlobal('WebSocket', proxy)
}

function replaceGlobal(name: 'fetch' | 'WebSocket', value: unknown): () => void {
  const original = Object.getOwnPropertyDescriptor(globalThis, name)
  if (original === undefined) return () => undefined
  Object.defineProperty(globalThis, name, { value, configurable: true, writable: true })
  return () => {
    if (globalThis[name] === value) Object.defineProperty(globalThis, name, original)
  }
}

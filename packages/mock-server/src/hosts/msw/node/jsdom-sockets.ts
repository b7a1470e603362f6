import { runInThisContext } from 'node:vm'
import { WebSocket as NodeWebSocket } from 'ws'
import { toHttpUrl } from '../../websocket.ts'
import { isRealWebSocket } from '../socket-guard.ts'
import { replaceGlobal } from './globals.ts'

/** From this version, jsdom opens its sockets with undici. */
const FIRST_WITH_UNDICI = 28

/** The second argument of `new WebSocket()`. Only Node's class accepts the object. */
type Init = string | string[] | { readonly protocols?: string[]; readonly headers?: Record<string, string> }

/**
 * Opens a mocked socket with the `ws` package where jsdom's class would fail. The interception still decides where that
 * socket goes. Returns a function that undoes the change.
 *
 * jsdom refuses Node's options, which the client passes because jsdom leaves Node's `fetch` in place. And undici cannot
 * fire `open` once vitest has replaced Node's own `Event` class with jsdom's.
 */
export function repairJsdomSockets(isMocked: (url: URL) => boolean): () => void {
  const version = Number(/jsdom\/(\d+)/.exec(globalThis.navigator?.userAgent ?? '')?.[1])
  // A subclass inherits the tag. It belongs to the test, which expects it to be called.
  if (!version || !isRealWebSocket() || !Object.hasOwn(WebSocket.prototype, Symbol.toStringTag)) return () => undefined
  const neverOpens = version >= FIRST_WITH_UNDICI && runInThisContext('Event') === Event
  const proxy = new Proxy(WebSocket, {
    construct(Original, args: [string | URL, Init?], newTarget) {
      const [url, init = []] = args
      const hasOptions = typeof init === 'object' && init !== null && !Array.isArray(init)
      const isSubclass = newTarget.prototype !== Original.prototype
      if ((hasOptions || neverOpens) && !isSubclass && URL.canParse(url) && isMocked(toHttpUrl(url)))
        return openSocket(url, init)
      return Reflect.construct(Original, args, newTarget) as object
    },
  })
  return replaceGlobal('WebSocket', proxy)
}

function openSocket(url: string | URL, init: Init): NodeWebSocket {
  const { protocols, headers } =
    typeof init === 'string' || Array.isArray(init) ? { protocols: init, headers: {} } : init
  const socket = new NodeWebSocket(String(url), protocols, { headers: { origin: location.origin, ...headers } })
  // A standard socket does not throw if it has no listener for errors.
  socket.on('error', () => undefined)
  return Object.assign(socket, { binaryType: 'blob' })
}

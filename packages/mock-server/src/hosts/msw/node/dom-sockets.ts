import { AsyncLocalStorage } from 'node:async_hooks'
import { createRequire } from 'node:module'
import type * as Ws from 'ws'
import { toHttpUrl } from '../../websocket.ts'
import { isRealWebSocket } from '../guard/websocket-guard.ts'
import { replaceGlobal } from './globals.ts'

/** The second argument that only Node's `WebSocket` accepts. */
interface NodeOptions {
  readonly protocols?: string[]
  readonly headers?: Record<string, string>
}

/**
 * Makes a simulated DOM's sockets for mocked URLs reach the interception, which decides where they go. Returns a function
 * that undoes the change.
 *
 * jsdom leaves Node's `fetch` in place, so the client passes Node's options to its class, which refuses them. The `ws`
 * package opens such a socket instead.
 */
export function repairDomSockets(isMocked: (url: URL) => boolean): () => void {
  const userAgent = globalThis.navigator?.userAgent ?? ''
  const isJsdom = userAgent.includes('jsdom') && isJsdomClass()
  if (!isJsdom && !(userAgent.includes('HappyDOM') && isHappyDomClass())) return () => undefined
  // A later `setupServer()` opens each unhandled socket in an async context that exempts it from all interception.
  const inThisContext = AsyncLocalStorage.snapshot()
  const proxy = new Proxy(WebSocket, {
    construct(Original, args: [string | URL, unknown?], newTarget) {
      const [url, options] = args
      const construct = (): object => Reflect.construct(Original, args, newTarget) as object
      if (!URL.canParse(url) || !isMocked(toHttpUrl(url))) return construct()
      return inThisContext(isJsdom && isNodeOptions(options) ? () => openSocket(url, options) : construct)
    },
  })
  return replaceGlobal('WebSocket', proxy)
}

/** A test's fake or subclass lacks a tag of its own, and must stay in place. */
function isJsdomClass(): boolean {
  return isRealWebSocket() && Object.hasOwn(WebSocket.prototype, Symbol.toStringTag)
}

/** happy-dom gives each window a subclass of its implementation, and no tag. */
function isHappyDomClass(): boolean {
  const own = globalThis.WebSocket as typeof WebSocket | undefined
  return own?.name === 'WebSocket' && (Object.getPrototypeOf(own) as typeof WebSocket).name === 'WebSocket'
}

function isNodeOptions(value: unknown): value is NodeOptions {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

function openSocket(url: string | URL, { protocols, headers }: NodeOptions): Ws.WebSocket {
  // Few test files need this package, and loading it is slow.
  const { WebSocket: NodeWebSocket } = createRequire(import.meta.url)('ws') as typeof Ws
  const socket = new NodeWebSocket(String(url), protocols, { headers: { origin: location.origin, ...headers } })
  // A standard socket does not throw if it has no listener for errors.
  socket.on('error', () => undefined)
  return Object.assign(socket, { binaryType: 'blob' })
}

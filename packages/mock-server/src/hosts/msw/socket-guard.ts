/*
 * Keeps a page's WebSockets from a real cluster. A socket can reach the network in two ways:
 *
 * - MSW passes it through. The mock server's handler sees every connection, and guards that step.
 * - No such handler sees it. The native class is wrapped for that case, beneath the class that MSW installs later.
 */
import type { WebSocketHandler } from 'msw'
import { printError } from '../../lib/terminal.ts'
import { ABNORMAL_CLOSURE, toHttpUrl } from '../websocket.ts'
import { isAllowedCluster } from './allowed-clusters.ts'
import { isClusterOnlyPath } from './match.ts'

/** MSW's two ends of an intercepted socket. */
export type SocketConnection = Parameters<WebSocketHandler['run']>[0]
type Client = SocketConnection['client']

/** Sockets that the user's policy sends to the network on purpose. */
export const bypassedSockets: WeakSet<Client> = new WeakSet()

const guards = new Set<symbol>()
let wrapped: { readonly wrapper: typeof WebSocket; readonly original: typeof WebSocket } | undefined
/** True while MSW connects a socket that has passed the guard already. */
let isChecked = false

/** Blocks Kubernetes sockets that no handler serves. Returns an idempotent function that undoes it. */
export function guardSockets(): () => void {
  const guard = Symbol('guard')
  guards.add(guard)
  updateWebSocketClass()
  return () => {
    guards.delete(guard)
    updateWebSocketClass()
  }
}

/** Whether an MSW set-up has replaced the global WebSocket class with its proxy. */
export function isWebSocketIntercepted(): boolean {
  if (typeof WebSocket !== 'function' || WebSocket === wrapped?.wrapper) return false
  return WebSocket.prototype?.constructor !== WebSocket
}

/** Wraps or restores the native class. That is impossible while MSW's class hides it, so call this after MSW stops too. */
export function updateWebSocketClass(): void {
  if (typeof WebSocket !== 'function' || isWebSocketIntercepted()) return
  const original = WebSocket === wrapped?.wrapper ? wrapped.original : WebSocket
  wrapped = guards.size === 0 ? undefined : { original, wrapper: guardedClass(original) }
  globalThis.WebSocket = wrapped?.wrapper ?? original
}

function guardedClass(original: typeof WebSocket): typeof WebSocket {
  return new Proxy(original, {
    construct(target, args: [string | URL], newTarget) {
      const url = URL.parse(args[0], globalThis.document?.baseURI ?? globalThis.location?.href)
      // The native class reports an invalid URL.
      const error = url === null || isChecked ? undefined : blockedError(url)
      if (error !== undefined) throw error
      return Reflect.construct(target, args, newTarget) as WebSocket
    },
  })
}

/** Applies the guard if MSW or a handler connects this socket to the network. */
export function guardPassthrough({ client, server }: SocketConnection): void {
  if (guards.size === 0) return
  const connect = server.connect.bind(server)
  server.connect = () => {
    const error = bypassedSockets.has(client) ? undefined : blockedError(client.url)
    if (error !== undefined) return failSocket(client, error)
    isChecked = true
    try {
      connect()
    } finally {
      isChecked = false
    }
  }
}

/** Fails a socket that is still connecting. The error is logged too, because a page expects no reason in the event. */
export function failSocket(client: Client, error: Error): void {
  printError(`FreshRead: ${error.message}`)
  socketOf(client).dispatchEvent(Object.assign(new Event('error'), { error, message: error.message }))
  client.close(ABNORMAL_CLOSURE)
}

/** The socket that the application holds. */
export function socketOf(client: Client): WebSocket {
  return (client as Client & { readonly socket: WebSocket }).socket
}

function blockedError(url: URL): Error | undefined {
  if (guards.size === 0 || !isClusterOnlyPath(url.pathname) || isAllowedCluster(toHttpUrl(url))) return undefined
  return new TypeError(
    `Blocked WebSocket ${url.href}: no mock server serves this address, so it could reach a real cluster. ` +
      "Start the mock server first, and set baseUrl to the cluster's URL, including any path prefix. " +
      "To use that server on purpose, return 'bypass' from onUnhandledRequest.",
  )
}

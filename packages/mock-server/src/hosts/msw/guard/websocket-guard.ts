/*
 * Stops a page's WebSockets from reaching a real cluster. This file wraps the global WebSocket class before MSW
 * replaces that class, so the wrapper sees exactly the sockets that leave for the network.
 *
 * If other code, such as the user's MSW worker, replaced the class first, the wrapper cannot know which sockets are
 * mocked. In that case, only the mock server's MSW handler can block a socket. The wrapper just warns if a Kubernetes
 * socket never reaches that handler.
 */
import type { WebSocketHandler } from 'msw'
import { printError, printWarning } from '../../../lib/terminal.ts'
import { ABNORMAL_CLOSURE, toHttpUrl } from '../../websocket.ts'
import { isAllowedCluster } from './allowed-clusters.ts'
import { BlockedError } from './blocked-error.ts'
import { isClusterSocket } from '../match.ts'
import { withoutQuery } from '../../without-query.ts'

/** MSW's two ends of an intercepted socket. */
export type SocketConnection = Parameters<WebSocketHandler['run']>[0]
type Client = SocketConnection['client']

/**
 * How a caller of `useWrapper` wants unmocked Kubernetes sockets to be treated.
 *
 * - `block`: fail them.
 * - `warn`: let them pass, and print a warning.
 * - `wait`: let them pass, but keep the wrapper installed in case a later caller asks for `block` or `warn`.
 */
type Need = 'block' | 'warn' | 'wait'

/** Sockets for which the user's unhandled-request policy returned `bypass`. The guard does not block them. */
export const bypassedSockets: WeakSet<Client> = new WeakSet()

/** Marks a wrapped class. `WRAPPED in WebSocket` stays true when other code later proxies or subclasses the wrapper. */
const WRAPPED = Symbol('wrapped')
const originals = new WeakMap<typeof WebSocket, typeof WebSocket>()
const users = new Set<{ readonly need: Need }>()
/**
 * Sockets that reached the mock server's handler before they connected. The handler guards them, so they cause no
 * warning.
 */
const seenSockets = new WeakSet<WebSocket>()
/**
 * True while MSW opens the real connection for a socket that `guardPassthrough` has already allowed. The WebSocket
 * wrapper then does not check the socket again.
 */
let isChecked = false
let hasWarned = false
/** The check of page-guard.ts, which throws for a socket that must not open. */
let checkSocket: ((url: URL) => void) | undefined

/** Blocks Kubernetes sockets that no handler serves. Returns an idempotent function that stops the blocking. */
export function guardSockets(): () => void {
  return useWrapper('block')
}

/** Calls `check` for each socket that reaches the wrapper, which then stays for the life of the page. */
export function addSocketCheck(check: (url: URL) => void): void {
  if (checkSocket === undefined) users.add({ need: 'wait' })
  checkSocket = check
  updateWebSocketClass()
}

/** Whether the global WebSocket class is the wrapper of the native class, with nothing above or below it. */
export function isWrapperOutermost(): boolean {
  return originals.has(globalThis.WebSocket) && !isWebSocketIntercepted()
}

/** Whether an MSW set-up has replaced the global WebSocket class. MSW's replacement is recognized by being a Proxy. */
export function isWebSocketIntercepted(): boolean {
  return typeof WebSocket === 'function' && isProxy(originals.get(WebSocket) ?? WebSocket)
}

/**
 * Whether the global WebSocket class is the native one or derives from it. Any other class is a test's fake, which
 * cannot reach a cluster and needs no guard.
 */
export function isRealWebSocket(): boolean {
  return typeof WebSocket === 'function' && Object.prototype.toString.call(WebSocket.prototype) === '[object WebSocket]'
}

function isProxy(socketClass: typeof WebSocket): boolean {
  return socketClass.prototype?.constructor !== socketClass
}

function isNeeded(need: Need): boolean {
  return [...users].some((user) => user.need === need)
}

/**
 * Wraps the global WebSocket class to guard Kubernetes sockets. All callers share one wrapper. Returns an idempotent
 * release function. The original class is restored once every caller has called its release function.
 */
export function useWrapper(need: Need): () => void {
  const user = { need }
  users.add(user)
  updateWebSocketClass()
  return () => {
    users.delete(user)
    updateWebSocketClass()
  }
}

function updateWebSocketClass(): void {
  if (!isRealWebSocket()) return
  if (users.size > 0 && !(WRAPPED in WebSocket)) Reflect.set(globalThis, 'WebSocket', wrap(WebSocket))
  if (users.size === 0 && originals.has(WebSocket)) Reflect.set(globalThis, 'WebSocket', originals.get(WebSocket))
}

function wrap(original: typeof WebSocket): typeof WebSocket {
  const wrapper = new Proxy(original, {
    has: (target, key) => key === WRAPPED || key in target,
    construct(target, args: [string | URL], newTarget) {
      // When the user's MSW worker stops, it restores this wrapper as the global class, even if no caller needs the
      // wrapper any more. In that case, remove the wrapper again.
      if (users.size === 0) updateWebSocketClass()
      const create = (): WebSocket => Reflect.construct(target, args, newTarget) as WebSocket
      const base = globalThis.document?.baseURI ?? globalThis.location?.href
      // An invalid URL is passed on to the native class, which throws the usual error.
      const url = URL.canParse(args[0], base) ? new URL(args[0], base) : undefined
      if (url !== undefined) checkSocket?.(url)
      if (url === undefined || isChecked || !isGuarded(url)) return create()
      if (isNeeded('block') && !isProxy(target)) throw blockedError(url)
      const socket = create()
      if (isNeeded('block') || isNeeded('warn')) warnUnlessSeen(socket)
      return socket
    },
  })
  originals.set(wrapper, original)
  return wrapper
}

/**
 * Warns if a socket never reached the mock server's handler. The check runs on the socket's first event, because by
 * then MSW has run all handlers.
 */
function warnUnlessSeen(socket: WebSocket): void {
  const warn = (): void => {
    if (hasWarned || seenSockets.has(socket)) return
    hasWarned = true
    printWarning(
      `FreshRead: WebSocket ${withoutQuery(socket.url)} is not guarded, so it could reach a real cluster. ` +
        'Call blockRealClusters() before MSW or any other code replaces the WebSocket class.',
    )
  }
  for (const type of ['open', 'error', 'close']) socket.addEventListener(type, warn)
}

/**
 * MSW or a later handler calls `server.connect()` to pass a socket through to the network. This function patches that
 * method to fail the socket if it could reach a real cluster.
 */
export function guardPassthrough({ client, server }: SocketConnection): void {
  if (users.size === 0 || !isRealWebSocket() || isConnected(server)) return
  seenSockets.add(socketOf(client))
  if (!isNeeded('block')) return
  const connect = server.connect.bind(server)
  server.connect = () => {
    if (!bypassedSockets.has(client) && isGuarded(client.url)) return failSocket(client, blockedError(client.url))
    isChecked = true
    try {
      connect()
    } finally {
      isChecked = false
    }
  }
}

/** Whether a handler has connected the socket to the network. Until then, MSW's `socket` getter throws. */
function isConnected(server: SocketConnection['server']): boolean {
  try {
    return Reflect.get(server, 'socket') !== undefined
  } catch {
    return false
  }
}

/**
 * Fails a socket that is still connecting. The error is also logged, because a browser's `error` event normally has no
 * message, so applications do not look for one.
 */
export function failSocket(client: Client, error: Error): void {
  printError(`FreshRead: ${error.message}`)
  socketOf(client).dispatchEvent(Object.assign(new Event('error'), { error, message: error.message }))
  client.close(ABNORMAL_CLOSURE)
}

/** Returns the application's WebSocket object for one of MSW's client connections. */
export function socketOf(client: Client): WebSocket {
  return (client as Client & { readonly socket: WebSocket }).socket
}

function isGuarded(url: URL): boolean {
  return isClusterSocket(url) && !isAllowedCluster(toHttpUrl(url))
}

function blockedError(url: URL): Error {
  return new BlockedError(
    `Blocked WebSocket ${withoutQuery(url)}: no mock server serves this address, so it could reach a real cluster. ` +
      "Start the mock server first, and set baseUrl to the cluster's URL, including any path prefix. " +
      'To use that server on purpose, first call the function that blockRealClusters() returned. ' +
      "If you run no worker of your own and no ws.link() matches, onUnhandledRequest can return 'bypass' instead.",
  )
}

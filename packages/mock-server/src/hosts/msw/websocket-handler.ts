import type { AnyHandler, WebSocketHandler } from 'msw'
// With an old msw, a named import would throw on load, before `kubeHandlers()` could name the required version.
import * as msw from 'msw'
import { serverBehind, type KubeServer } from '../../server/kube-server.ts'
import {
  ABNORMAL_CLOSURE,
  messageData,
  sendHandshake,
  toHttpUrl,
  type WebSocketPeer,
  type WebSocketSession,
} from '../websocket.ts'
import { earlierLinks, observeLinks, type EarlierLinks } from './earlier-links.ts'
import type { Diagnose } from './setup-warnings.ts'
import type { UrlMatcher } from './match.ts'
import { guardPassthrough, socketOf, type SocketConnection as Connection } from './guard/websocket-guard.ts'

type Client = Connection['client']
type Serve = (connection: Connection, path: string) => Promise<void>

/**
 * These handshake statuses mean that the mock server has no stream at the path, so the user's handlers may serve the
 * socket. Any other status is an injected fault or an access denial, and fails the socket even if a user's handler
 * matches.
 */
const NO_STREAM: ReadonlySet<number> = new Set([200, 400, 404, 405, 501])

/** The request headers of each connection that had a real HTTP handshake. Sockets of MSW's WebSocket class have none. */
export const handshakeHeaders: WeakMap<Client, Record<string, string>> = new WeakMap()

/**
 * The WebSocket handlers of all mock servers. Each handler tracks which connections the user's `ws.link()` handlers match
 * (see earlier-links.ts). The map's value is the function that stops this tracking.
 */
const kubeHandlers = new WeakMap<AnyHandler, () => void>()

/**
 * Connections that a mock server has claimed. MSW runs every matching WebSocket handler, but only the first server may
 * respond.
 */
const servedClients = new WeakSet<Client>()

/** Whether a handler belongs to a mock server rather than to the user. */
export function isKubeHandler(handler: WebSocketHandler): boolean {
  return kubeHandlers.has(handler)
}

/**
 * Stops the given mock server handlers from tracking which connections the user's `ws.link()` handlers match. Closing a
 * server also stops the tracking, so this call matters only for a server that keeps running.
 */
export function releaseHandlers(handlers: readonly AnyHandler[]): void {
  for (const handler of handlers) kubeHandlers.get(handler)?.()
}

/** Creates the MSW handler that connects sockets of the global `WebSocket` class to the mock server. */
export function webSocketHandler(server: KubeServer, match: UrlMatcher, diagnose: Diagnose): WebSocketHandler {
  const prototype: WebSocketHandler = msw.WebSocketHandler.prototype
  const stopObserving = observeLinks(prototype, isKubeHandler)
  const unsubscribe = serverBehind(server)?.onClose(stopObserving)
  const serve: Serve = async (connection, path) => {
    if (servedClients.has(connection.client)) return
    servedClients.add(connection.client)
    const links = await earlierLinks(connection.client)
    if (links === undefined) await diagnose(toHttpUrl(connection.client.url), path, connect(server, connection, path))
    else if (!links.hasSent) await connect(server, connection, path, links)
  }
  const handler = runningHandler(serve, match)
  kubeHandlers.set(handler, () => {
    unsubscribe?.()
    stopObserving()
  })
  return handler
}

function runningHandler(serve: Serve, match: UrlMatcher): WebSocketHandler {
  const handler = new msw.WebSocketHandler(/.*/)
  handler.predicate = ({ url }) => match(toHttpUrl(url)) !== undefined
  const run = handler.run.bind(handler)
  handler.run = async (connection, context) => {
    // Ignore HTTP requests, which have no `client`. msw's getResponse() passes them to every handler, including this
    // one.
    if (connection.client === undefined) return null
    guardPassthrough(connection)
    const path = match(toHttpUrl(connection.client.url))
    if (path === undefined) return null
    // MSW opens the socket once run() resolves. Await the handshake first, so that a rejected socket never emits `open`.
    await serve(connection, path)
    return run(connection, context)
  }
  return handler
}

/**
 * Sends the handshake to the server, and connects the socket to the resulting stream. If the path has no stream and the
 * user's handlers (`links`) match the connection, the socket stays open for those handlers.
 */
async function connect(
  server: KubeServer,
  { client, info }: Connection,
  path: string,
  links?: EarlierLinks,
): Promise<void> {
  const closed = new AbortController()
  client.addEventListener('close', () => closed.abort())
  const forwardTo = forwardEvents(client, closed.signal)
  const init = toInit(info.protocols)
  const result = await sendHandshake(server, {
    path,
    query: client.url.search.slice(1),
    protocols: [init.protocols ?? []].flat(),
    headers: [...Object.entries(handshakeHeaders.get(client) ?? {}), ...new Headers(init.headers)],
    signal: closed.signal,
  }).catch((error: unknown) => {
    if (!closed.signal.aborted) throw error
  })
  if (result === undefined) return
  const { response, session } = result
  const peer = peerOf(client)
  if (session === undefined) return links !== undefined && NO_STREAM.has(response.status) ? undefined : peer.terminate()
  const socket = socketOf(client)
  if (closed.signal.aborted || socket.readyState > socket.OPEN) return session.onClose()
  // Report the negotiated subprotocol. MSW would report the first one offered, which may be the bearer token.
  Object.defineProperty(socket, 'protocol', { get: () => session.protocol ?? '', set() {} })
  // Start the session once the socket is open. It may be open already, because msw 2 does not wait for the handler.
  if (socket.readyState === socket.OPEN) session.onOpen(peer)
  else socket.addEventListener('open', () => closed.signal.aborted || session.onOpen(peer), { once: true })
  forwardTo(session)
}

interface WebSocketInit {
  readonly protocols?: string | string[] | undefined
  readonly headers?: Record<string, string>
}

/**
 * Normalizes the second argument of `new WebSocket()`, which MSW reports as `protocols`. In Node, that argument can
 * also be an object with `protocols` and `headers`.
 */
function toInit(argument: WebSocketInit | WebSocketInit['protocols']): WebSocketInit {
  return typeof argument === 'object' && !Array.isArray(argument) ? argument : { protocols: argument }
}

/** Starts queueing the client's events. Call the returned function with a session to deliver them to that session. */
function forwardEvents(client: Client, closed: AbortSignal): (session: WebSocketSession) => void {
  let forwardTo!: (session: WebSocketSession) => void
  // Reading a Blob is asynchronous, so a promise chain keeps the events in order.
  let received = new Promise<WebSocketSession>((resolve) => (forwardTo = resolve))
  client.addEventListener('message', ({ data }) => {
    if (closed.aborted) return
    const message = new Blob([data as BlobPart])
    received = received.then(async (session) => {
      session.onMessage?.(new Uint8Array(await message.arrayBuffer()))
      return session
    })
  })
  closed.addEventListener('abort', () => void received.then((session) => session.onClose()))
  return forwardTo
}

function peerOf(client: Client): WebSocketPeer {
  const socket = socketOf(client)
  // Defer closing, because MSW delivers each message in a microtask, and drops it if the socket is closing by then.
  const afterDelivery = (callback: () => void): void => queueMicrotask(callback)
  return {
    send(data, type) {
      client.send(messageData(data, type, socket.binaryType))
      return true
    },
    close: () => afterDelivery(() => client.close(1000)),
    terminate: () =>
      afterDelivery(() => {
        socket.dispatchEvent(new Event('error'))
        client.close(ABNORMAL_CLOSURE)
      }),
  }
}

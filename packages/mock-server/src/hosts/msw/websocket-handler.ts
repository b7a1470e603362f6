import type { AnyHandler, WebSocketHandler } from 'msw'
// A named import would fail to link with older versions.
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
import { guardPassthrough, socketOf, type SocketConnection as Connection } from './socket-guard.ts'

type Client = Connection['client']
type Serve = (connection: Connection, path: string) => Promise<void>

/** Any other status is an injected fault or a denial, which a handler that only listens must not hide. */
const NO_STREAM: ReadonlySet<number> = new Set([200, 400, 404, 405, 501])

/** Known only for a connection that has a real handshake. */
export const handshakeHeaders: WeakMap<Client, Record<string, string>> = new WeakMap()

/** Each has the function that ends its observation of the user's handlers. */
const kubeHandlers = new WeakMap<AnyHandler, () => void>()

/** MSW runs every WebSocket handler that matches. As with HTTP, only the first mock server must respond. */
const servedClients = new WeakSet<Client>()

/** Whether a handler is a mock server's, and not the user's. */
export function isKubeHandler(handler: WebSocketHandler): boolean {
  return kubeHandlers.has(handler)
}

/** Releases handlers whose server outlives them. Other handlers are released when their server closes. */
export function releaseHandlers(handlers: readonly AnyHandler[]): void {
  for (const handler of handlers) kubeHandlers.get(handler)?.()
}

/** Serves connections of the global `WebSocket` class, which MSW replaces with its own. */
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
  const handler = prototype.run === undefined ? listeningHandler(serve, match) : runningHandler(serve, match)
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
    // msw's getResponse() passes HTTP requests to every handler in a list.
    if (connection.client === undefined) return null
    guardPassthrough(connection)
    const path = match(toHttpUrl(connection.client.url))
    if (path === undefined) return null
    // MSW opens the socket once this resolves, so a rejected request never sees `open`.
    await serve(connection, path)
    return run(connection, context)
  }
  return handler
}

/** Shared, because each link adds a permanent listener, and Node warns of the eleventh. */
let anyUrl: msw.WebSocketLink | undefined

/** For the versions of msw 2 whose handlers have no `run()`. They pass an event to the predicate. */
function listeningHandler(serve: Serve, match: UrlMatcher): WebSocketHandler {
  const pathOf = ({ client }: Connection): string | undefined => match(toHttpUrl(client.url))
  anyUrl ??= msw.ws.link(/.*/)
  const handler = anyUrl.addEventListener(
    'connection',
    (connection) => void serve(connection as Connection, pathOf(connection as Connection)!),
  )
  const predicate = ({ event }: { event: MessageEvent<Connection> }): boolean => {
    guardPassthrough(event.data)
    return pathOf(event.data) !== undefined
  }
  return Object.assign(handler, { predicate })
}

/** If `links` match the connection too, and the server has no stream at this path, the socket stays open for them. */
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
  // MSW would report the first offered subprotocol, which may be the token.
  Object.defineProperty(socket, 'protocol', { get: () => session.protocol ?? '', set() {} })
  // Older versions of msw 2 open the socket without waiting for the handler.
  if (socket.readyState === socket.OPEN) session.onOpen(peer)
  else socket.addEventListener('open', () => closed.signal.aborted || session.onOpen(peer), { once: true })
  forwardTo(session)
}

interface WebSocketInit {
  readonly protocols?: string | string[] | undefined
  readonly headers?: Record<string, string>
}

/** Node's WebSocket also accepts an object with headers, which MSW reports as the protocols. */
function toInit(argument: WebSocketInit | WebSocketInit['protocols']): WebSocketInit {
  return typeof argument === 'object' && !Array.isArray(argument) ? argument : { protocols: argument }
}

/** Queues the client's events at once. The returned function names the session that receives them. */
function forwardEvents(client: Client, closed: AbortSignal): (session: WebSocketSession) => void {
  let forwardTo!: (session: WebSocketSession) => void
  // Reading a Blob is asynchronous, so a chain keeps the events in order.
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
  // MSW delivers each message in a microtask, and drops it if the socket is closing by then.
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

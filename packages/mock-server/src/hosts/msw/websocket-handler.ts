import type { WebSocketHandler } from 'msw'
// A named import would fail to link with older versions.
import * as msw from 'msw'
import type { KubeServer } from '../../server/kube-server.ts'
import { webSocketSession, withProtocolToken, type WebSocketPeer, type WebSocketSession } from '../websocket.ts'
import { toHttpUrl, type UrlMatcher } from './match.ts'

type Connection = Parameters<WebSocketHandler['run']>[0]
type Client = Connection['client']

const ABNORMAL_CLOSURE = 1006

/** Serves connections of the global `WebSocket` class, which MSW replaces with its own. */
export function webSocketHandler(server: KubeServer, match: UrlMatcher): WebSocketHandler {
  if (msw.WebSocketHandler.prototype.run === undefined) return listeningHandler(server, match)
  const handler = new msw.WebSocketHandler(/.*/)
  handler.predicate = ({ url }) => match(toHttpUrl(url)) !== undefined
  const run = handler.run.bind(handler)
  handler.run = async (connection, context) => {
    // msw's getResponse() passes HTTP requests to every handler in a list.
    if (connection.client === undefined) return null
    const path = match(toHttpUrl(connection.client.url))
    if (path === undefined) return null
    // MSW opens the socket once this resolves, so a rejected request never sees `open`.
    await connect(server, connection, path)
    return run(connection, context)
  }
  return handler
}

/** For the versions of msw 2 whose handlers have no `run()`. They pass an event to the predicate. */
function listeningHandler(server: KubeServer, match: UrlMatcher): WebSocketHandler {
  const pathOf = ({ client }: Connection): string | undefined => match(toHttpUrl(client.url))
  const handler = msw.ws
    .link(/.*/)
    .addEventListener(
      'connection',
      (connection) => void connect(server, connection as Connection, pathOf(connection as Connection)!),
    )
  const predicate = ({ event }: { event: MessageEvent<Connection> }): boolean => pathOf(event.data) !== undefined
  return Object.assign(handler, { predicate })
}

async function connect(server: KubeServer, { client, info }: Connection, path: string): Promise<void> {
  const closed = new AbortController()
  client.addEventListener('close', () => closed.abort())
  const forwardTo = forwardEvents(client)
  const init = toInit(info.protocols)
  const headers = withProtocolToken({
    ...Object.fromEntries(new Headers(init.headers)),
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-protocol': [init.protocols ?? []].flat().join(', '),
  })
  const query = client.url.search.slice(1)
  const response = await server.handle({ method: 'GET', path, query, headers, signal: closed.signal, local: true })
  const session = webSocketSession(headers, response)
  if (session === undefined) return peerOf(client).terminate()
  const socket = socketOf(client)
  if (socket.readyState > socket.OPEN) return session.onClose()
  // MSW would report the first offered subprotocol, which may be the token.
  Object.defineProperty(socket, 'protocol', { get: () => session.protocol ?? '', set() {} })
  // Older versions of msw 2 open the socket without waiting for the handler.
  if (socket.readyState === socket.OPEN) session.onOpen(peerOf(client))
  else socket.addEventListener('open', () => session.onOpen(peerOf(client)), { once: true })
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
function forwardEvents(client: Client): (session: WebSocketSession) => void {
  let forwardTo!: (session: WebSocketSession) => void
  // Reading a Blob is asynchronous, so a chain keeps the events in order.
  let received = new Promise<WebSocketSession>((resolve) => (forwardTo = resolve))
  client.addEventListener('message', ({ data }) => {
    const message = new Blob([data as BlobPart])
    received = received.then(async (session) => {
      session.onMessage?.(new Uint8Array(await message.arrayBuffer()))
      return session
    })
  })
  client.addEventListener('close', () => void received.then((session) => session.onClose()))
  return forwardTo
}

function peerOf(client: Client): WebSocketPeer {
  const socket = socketOf(client)
  const decoder = new TextDecoder()
  // MSW delivers each message in a microtask, and drops it if the socket is closing by then.
  const afterDelivery = (callback: () => void): void => queueMicrotask(callback)
  return {
    send(data, type) {
      if (type === 'text') client.send(decoder.decode(data))
      else {
        const { buffer } = new Uint8Array(data)
        client.send(socket.binaryType === 'blob' ? new Blob([buffer]) : buffer)
      }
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

function socketOf(client: Client): WebSocket {
  return (client as Client & { readonly socket: WebSocket }).socket
}

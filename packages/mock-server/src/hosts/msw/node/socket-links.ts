/*
 * Runs the user's `ws.link()` handlers on an intercepted socket. MSW itself runs such handlers only if it has replaced
 * the global WebSocket class. `setupKubeServer()` does not replace the class, because the user's own `setupServer()`
 * may need to.
 */
import {
  CloseEvent,
  WebSocketClientConnection,
  WebSocketServerConnection,
  type WebSocketData,
  type WebSocketTransport,
} from '@mswjs/interceptors/WebSocket'
import type { AnyHandler, WebSocketHandler } from 'msw'
import { messageOf } from '@freshread/core/apiserver'
import { offeredProtocols } from '../../../apiserver/wire/subprotocols.ts'
import { printWarning } from '../../../lib/terminal.ts'
import { ABNORMAL_CLOSURE, type WebSocketPeer, type WebSocketSession } from '../../websocket.ts'
import { connections } from '../connection.ts'
import { handshakeHeaders, isKubeHandler } from '../websocket-handler.ts'

/** Whether one of the user's WebSocket handlers matches a URL. */
export function hasLink(handlers: readonly AnyHandler[], url: string): boolean {
  return webSocketHandlers(handlers).some((handler) => !isKubeHandler(handler) && handler.test(url))
}

/**
 * If one of the user's WebSocket handlers matches the request, accepts the handshake and runs the handlers on the
 * socket. It then resolves to true when the socket has closed. For any other request, it resolves to false at once.
 */
export async function serveLinks(request: Request, handlers: readonly AnyHandler[]): Promise<boolean> {
  const connection = connections.get(request)
  if (connection === undefined || !hasLink(handlers, request.url)) return false
  const headers = Object.fromEntries(request.headers)
  const protocols = [...offeredProtocols(headers)]
  const socket = new LinkedSocket(request.url.replace(/^http/, 'ws'), protocols[0])
  const client = new WebSocketClientConnection(socket as unknown as WebSocket, socket as WebSocketTransport)
  const server = new WebSocketServerConnection(socket as never, socket as never, () => {
    throw new Error("a handler cannot call server.connect() under setupKubeServer(). Use msw's setupServer().")
  })
  handshakeHeaders.set(client, headers)
  for (const handler of webSocketHandlers(handlers)) {
    await handler.run({ client, server, info: { protocols } }).catch((error: unknown) => {
      // Log a user handler's error, because the client sees only a failed handshake. An error from the mock server's
      // handler is an injected fault, and needs no warning.
      if (!isKubeHandler(handler))
        printWarning(`FreshRead: the ws.link() handler for ${socket.url} failed: ${messageOf(error)}`)
      throw error
    })
  }
  await connection.upgrade(headers, socket)
  return true
}

function webSocketHandlers(handlers: readonly AnyHandler[]): WebSocketHandler[] {
  return handlers.filter(({ kind }) => kind === 'websocket') as WebSocketHandler[]
}

/** A WebSocketSession that also acts as the socket and the transport that MSW's connection objects require. */
class LinkedSocket extends EventTarget implements WebSocketSession {
  readonly url: string
  readonly protocol: string | undefined
  readonly OPEN = 1
  readyState = 0
  #open!: (peer: WebSocketPeer) => void
  /**
   * Resolves to the peer once the socket is open and all earlier sends have finished. This promise chain keeps messages
   * in order even though handlers can send before the handshake and reading a Blob is asynchronous.
   */
  #peer = new Promise<WebSocketPeer>((resolve) => (this.#open = resolve))

  constructor(url: string, protocol: string | undefined) {
    super()
    this.url = url
    this.protocol = protocol
  }

  send(data: WebSocketData): void {
    const type = typeof data === 'string' ? 'text' : 'binary'
    const bytes = new Response(data).arrayBuffer()
    this.#enqueue(async (peer) => peer.send(new Uint8Array(await bytes), type))
  }

  close(code?: number, reason?: string): void {
    this.#enqueue((peer) => (code === ABNORMAL_CLOSURE ? peer.terminate() : peer.close(code, reason)))
  }

  onOpen(peer: WebSocketPeer): void {
    this.readyState = this.OPEN
    this.#open(peer)
    this.dispatchEvent(new Event('open'))
  }

  onMessage(bytes: Uint8Array, type?: 'text' | 'binary'): void {
    const data = type === 'text' ? new TextDecoder().decode(bytes) : new Uint8Array(bytes)
    this.dispatchEvent(new MessageEvent('outgoing', { data, origin: this.url }))
  }

  onDrain(): void {}

  onClose(): void {
    if (this.readyState < this.OPEN) this.onCloseCode(ABNORMAL_CLOSURE, '')
  }

  onCloseCode(code: number, reason: string): void {
    this.readyState = CLOSED
    this.dispatchEvent(new CloseEvent('close', { code, reason, wasClean: code !== ABNORMAL_CLOSURE }))
  }

  #enqueue(action: (peer: WebSocketPeer) => unknown): void {
    this.#peer = this.#peer.then(async (peer) => {
      await action(peer)
      return peer
    })
  }
}

const CLOSED = 3

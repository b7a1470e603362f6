import { newBadRequest, toError } from '@freshread/core/apiserver'
import type { KubeRequest, KubeResponse } from '../../wire/message.ts'
import { offeredProtocols } from '../../wire/subprotocols.ts'
import { ProducedBody, type Output } from './produced-body.ts'

/** The server's side of a WebSocket. */
export interface Conversation {
  /** Sends the server's messages. Each `output.write` is one message. The socket closes when the promise resolves. */
  run(output: Output): Promise<void>
  /** Handles a message from the client. If this method throws, the connection is dropped. */
  receive(message: Uint8Array): void
}

export function isWebSocketRequest({ method, headers }: KubeRequest): boolean {
  const { upgrade = '', connection = '' } = headers
  return method === 'GET' && upgrade.toLowerCase() === 'websocket' && /\bupgrade\b/i.test(connection)
}

/**
 * Returns the first of the client's subprotocols that is supported, or `''` if the client offers none. Throws a 400 if
 * the request is not a WebSocket handshake, or if no offered subprotocol is supported.
 */
export function negotiateProtocol(request: KubeRequest, supported: readonly string[]): string {
  if (!isWebSocketRequest(request)) {
    const isSpdy = /^spdy/i.test(request.headers['upgrade'] ?? '')
    throw newBadRequest(
      isSpdy ? 'SPDY upgrades are not supported: use WebSockets (kubectl 1.31 or later)' : 'Upgrade request required',
    )
  }
  const offered = offeredProtocols(request.headers)
  const protocol = offered.length === 0 ? '' : offered.find((name) => supported.includes(name))
  if (protocol !== undefined) return protocol
  throw newBadRequest(
    `requested protocol(s) are not supported: [${offered.join(' ')}]; supports [${supported.join(' ')}]`,
  )
}

export function isBase64(protocol: string): boolean {
  return protocol.includes('base64.')
}

/** Accepts a WebSocket handshake. `over` is aborted when the socket closes. */
export function upgrade(protocol: string, conversation: Conversation, over?: AbortController): KubeResponse {
  const body = new ProducedBody((output) => conversation.run(output), over)
  const receive = (message: Uint8Array): void => {
    try {
      conversation.receive(message)
    } catch (error) {
      body.fail(toError(error))
    }
  }
  const messageType = isBase64(protocol) ? 'text' : 'binary'
  return { status: 101, headers: {}, body, webSocket: { protocol: protocol || undefined, messageType, receive } }
}

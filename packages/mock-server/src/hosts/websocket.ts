import type { BodyStream, KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'
import { offeredProtocols, offeredToken } from '../apiserver/wire/subprotocols.ts'
import type { RequestHandler } from './fetch.ts'

/** The close code of a connection that ended without a close frame. */
export const ABNORMAL_CLOSURE = 1006

/** The number of unsent bytes at which a socket applies backpressure to its session. */
export const HIGH_WATER_BYTES: number = 1024 * 1024

/** The server's end of an open WebSocket. Each host implements it over its own transport. */
export interface WebSocketPeer {
  /** Sends one message. Returns false if the sender should wait for `onDrain`. */
  send(data: Uint8Array, type: 'text' | 'binary'): boolean
  /** Sends a close frame, by default that of a normal closure. */
  close(code?: number, reason?: string): void
  /** Drops the connection without a close frame. */
  terminate(): void
}

/** The server's side of one WebSocket conversation, independent of the host. */
export interface WebSocketSession {
  /** The negotiated subprotocol. */
  readonly protocol: string | undefined
  onOpen(peer: WebSocketPeer): void
  /** Text messages arrive as UTF-8. */
  onMessage?(data: Uint8Array, type?: 'text' | 'binary'): void
  onDrain(): void
  /** Also called if the handshake fails. Idempotent. */
  onClose(): void
  /** Reports how an open connection ended, on hosts that have a socket. */
  onCloseCode?(code: number, reason: string): void
}

type RequestHeaders = KubeRequest['headers']

/** The handshake of a socket that has no network connection. */
interface Handshake extends Pick<KubeRequest, 'path' | 'query' | 'signal'> {
  readonly protocols: readonly string[]
  readonly headers: Iterable<readonly [name: string, value: string]>
}

/** Sends a handshake to a server in this process. `session` is undefined if the server refused the upgrade. */
export async function sendHandshake(
  server: Pick<RequestHandler, 'handle'>,
  { protocols, headers: given, ...target }: Handshake,
): Promise<{ response: KubeResponse; session: WebSocketSession | undefined }> {
  const headers = withProtocolToken({
    ...Object.fromEntries(given),
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-protocol': protocols.join(', '),
  })
  const response = await server.handle({ ...target, method: 'GET', headers, local: true })
  return { response, session: webSocketSession(headers, response) }
}

/**
 * kube-apiserver rejects a WebSocket watch that has no Origin header with 403 (`golang.org/x/net/websocket:
 * checkOrigin`).
 */
export function lacksOrigin(origin: string | null | undefined, response: KubeResponse): boolean {
  return response.isWatch === true && typeof origin !== 'string'
}

/** The `data` of a message event, for a socket with this `binaryType`. */
export function messageData(
  bytes: Uint8Array,
  type: 'text' | 'binary',
  binaryType: string,
): string | Blob | ArrayBuffer {
  if (type === 'text') return new TextDecoder().decode(bytes)
  const { buffer } = new Uint8Array(bytes)
  return binaryType === 'blob' ? new Blob([buffer]) : buffer
}

/** The URL of a WebSocket's handshake. */
export function toHttpUrl(url: string | URL): URL {
  return new URL(String(url).replace(/^ws/, 'http'))
}

/** Moves a bearer token from the offered subprotocols to the Authorization header. */
export function withProtocolToken(headers: RequestHeaders): RequestHeaders {
  const encoded = offeredToken(headers)
  return encoded === undefined ? headers : { authorization: `Bearer ${decodeToken(encoded)}`, ...headers }
}

function decodeToken(base64url: string): string {
  try {
    return atob(base64url.replaceAll('-', '+').replaceAll('_', '/'))
  } catch {
    // Pass an undecodable token on unchanged, so that authentication treats it like any other unknown token.
    return base64url
  }
}

/** Returns the session that continues `response` over a WebSocket, or undefined if it is a plain HTTP response. */
export function webSocketSession(headers: RequestHeaders, response: KubeResponse): WebSocketSession | undefined {
  const { body, webSocket } = response
  if (body === undefined || ArrayBuffer.isView(body)) return undefined
  if (webSocket !== undefined) {
    const { protocol, messageType, receive } = webSocket
    return { protocol, onMessage: receive, ...sendBody(body, messageType, (chunk) => [chunk]) }
  }
  if (response.isWatch !== true) return undefined
  // One message per event (`pkg/endpoints/handlers/watch.go: HandleWS`).
  const isJson = String(response.headers['content-type']).startsWith('application/json')
  const events = isJson ? sendBody(body, 'text', splitLines) : sendBody(body, 'binary', splitLengthPrefixed)
  return { protocol: offeredProtocols(headers)[0], ...events }
}

function sendBody(
  body: BodyStream,
  type: 'text' | 'binary',
  split: (chunk: Uint8Array) => Iterable<Uint8Array>,
): Omit<WebSocketSession, 'protocol'> {
  return {
    onOpen: (peer) =>
      body.start({
        write(chunk) {
          let hasRoom = true
          for (const message of split(chunk)) hasRoom = peer.send(message, type)
          return hasRoom
        },
        end: () => peer.close(),
        fail: () => peer.terminate(),
      }),
    onDrain: () => body.drain(),
    onClose: () => body.cancel(),
  }
}

/** Splits a chunk, which always holds whole events, into lines. Each keeps its newline, as kube-apiserver's messages do. */
function* splitLines(chunk: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < chunk.length;) {
    const newline = chunk.indexOf(0x0a, start)
    const end = newline < 0 ? chunk.length : newline + 1
    yield chunk.subarray(start, end)
    start = end
  }
}

function* splitLengthPrefixed(chunk: Uint8Array): Generator<Uint8Array> {
  const view = new DataView(chunk.buffer, chunk.byteOffset, chunk.byteLength)
  for (let start = 0; start < chunk.length;) {
    const end = start + 4 + view.getUint32(start)
    yield chunk.subarray(start + 4, end)
    start = end
  }
}

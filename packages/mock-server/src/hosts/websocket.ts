import type { BodyStream, KubeRequest, KubeResponse } from '../apiserver/wire/message.ts'
import { offeredProtocols, offeredToken } from '../apiserver/wire/subprotocols.ts'
import type { RequestHandler } from './fetch.ts'

/** The close code of a connection that ended without a close frame. */
export const ABNORMAL_CLOSURE = 1006

/** Once a socket has this many unsent bytes, it applies backpressure to its session. */
export const HIGH_WATER_BYTES: number = 1024 * 1024

/** The server's end of an open WebSocket. Each transport (a port, MSW or an in-process socket) implements it. */
export interface WebSocketPeer {
  /** Sends one message. Returns false if the sender should wait for `onDrain`. */
  send(data: Uint8Array, type: 'text' | 'binary'): boolean
  /** Sends a close frame. The default code is 1000 (normal closure). */
  close(code?: number, reason?: string): void
  /** Drops the connection without a close frame. */
  terminate(): void
}

/** The server's event handlers for one WebSocket connection, independent of the transport. */
export interface WebSocketSession {
  /** The negotiated subprotocol. */
  readonly protocol: string | undefined
  onOpen(peer: WebSocketPeer): void
  /** Called with each message from the client. A text message is passed as its UTF-8 bytes. */
  onMessage?(data: Uint8Array, type?: 'text' | 'binary'): void
  onDrain(): void
  /** Called when the connection closes or the handshake fails. Idempotent. */
  onClose(): void
  /** Called with the close code and reason when an open connection ends, but only if it runs over a Node socket. */
  onCloseCode?(code: number, reason: string): void
}

type RequestHeaders = KubeRequest['headers']

/** The handshake request of an in-process WebSocket, which has no network connection. */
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
 * Whether this is a WebSocket watch without an Origin header. kube-apiserver rejects such a watch with 403
 * (`golang.org/x/net/websocket: checkOrigin`).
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

/** Converts a `ws:` or `wss:` URL to the `http:` or `https:` URL of its handshake. */
export function toHttpUrl(url: string | URL): URL {
  return new URL(String(url).replace(/^ws/, 'http'))
}

/** Copies a bearer token from the offered subprotocols to the Authorization header, unless that header is already set. */
export function withProtocolToken(headers: RequestHeaders): RequestHeaders {
  const encoded = offeredToken(headers)
  return encoded === undefined ? headers : { authorization: `Bearer ${decodeToken(encoded)}`, ...headers }
}

function decodeToken(base64url: string): string {
  try {
    return new TextDecoder().decode(Uint8Array.fromBase64(base64url, { alphabet: 'base64url' }))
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
  // Send each watch event as one WebSocket message (`pkg/endpoints/handlers/watch.go: HandleWS`).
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

/**
 * Splits a chunk of a JSON watch into its events, one per line. A chunk never ends inside an event. Each line keeps its
 * newline, as in kube-apiserver's messages.
 */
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

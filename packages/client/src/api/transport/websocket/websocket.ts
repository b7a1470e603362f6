import { ownError } from '../../../lib/caller-stack.ts'
import { findTcpSocket } from '../../../adapters/undici/internals.ts'
import type { Clock } from '../../../lib/clock.ts'
import { abortable } from '../../../lib/deadline.ts'
import { isBrowserFetch, jsonOf } from '../../../lib/platform.ts'
import { startReplyTimer } from '../../../lib/reply-timer.ts'
import { asStatus } from '../../../failures/classify.ts'
import { type HandshakeResponse, acceptAsV4, hidesResponse, onRefusal, onUpgrade } from './handshake-response.ts'
import { MessageReceiver, type WebSocketLike } from './messages.ts'
import { deferWriteErrors } from './write-errors.ts'

export type { WebSocketLike }

/** Creates a WebSocket that is still connecting. `url` starts with `ws:` or `wss:`. */
export type WebSocketFactory = (
  url: string,
  protocols: string[],
  headers: Record<string, string>,
) => WebSocketLike | Promise<WebSocketLike>

/** An open WebSocket. */
export interface WebSocketConnection {
  readonly socket: WebSocketLike
  /** One chunk per message. Cancelling the stream closes the socket. */
  readonly messages: ReadableStream<Uint8Array>
}

/** Limits the handshake, because a proxy that does not forward upgrades may never respond. */
const HANDSHAKE_TIMEOUT_MS = 30_000

/** The close codes of a complete stream: "normal closure" and "no status received". */
const NORMAL_CLOSE_CODES = [1000, 1005]

/** Headers that are safe to drop if a browser's WebSocket cannot send them. */
const OPTIONAL_HEADERS = ['accept', 'origin']

/**
 * Creates a socket with the global `WebSocket`. Browsers cannot set its headers, so a bearer token is sent as a
 * subprotocol.
 */
export const globalWebSocket: WebSocketFactory = (url, protocols, headers) => {
  if (typeof WebSocket === 'undefined') {
    throw ownError(new TypeError('KubeClient: this runtime has no global WebSocket; pass the "webSocket" option'))
  }
  const token = /^Bearer +(.+)$/i.exec(headers['authorization'] ?? '')?.[1]
  const others = Object.keys(headers).filter((name) => !(token && name === 'authorization'))
  // Node, Bun and Deno accept headers in a non-standard second argument.
  if (others.length && !isBrowserFetch()) return new WebSocket(url, { protocols, headers } as never)
  // Throw for a header that cannot be sent. Without it, the request could reach another cluster or act as another user.
  const required = others.find((name) => !OPTIONAL_HEADERS.includes(name))
  if (required) {
    throw ownError(
      new TypeError(
        `KubeClient: a browser cannot send the header "${required}" on a WebSocket; pass a "webSocket" option that handles it`,
      ),
    )
  }
  return new WebSocket(url, token ? [...protocols, bearerProtocol(token)] : protocols)
}

function bearerProtocol(token: string): string {
  return `base64url.bearer.authorization.k8s.io.${new TextEncoder().encode(token).toBase64({ alphabet: 'base64url', omitPadding: true })}`
}

/** The connection failed before it opened. */
export class HandshakeError extends Error {
  override readonly name = 'HandshakeError'
  /** The server's response, if the socket exposes it. */
  declare readonly refusal?: HandshakeResponse
  /** Whether the socket never exposes a response, like a standard WebSocket. */
  declare readonly hidesResponse?: boolean
  declare readonly hasTimedOut?: boolean
}

type AbortableFactory = (
  ...args: [...Parameters<WebSocketFactory>, signal?: AbortSignal]
) => ReturnType<WebSocketFactory>

const abortableFactories = new WeakSet<WebSocketFactory>()

/** Marks a factory as accepting the caller's signal as a fourth argument. An application's factory gets no signal. */
export function withHandshakeSignal(create: AbortableFactory): WebSocketFactory {
  abortableFactories.add(create)
  return create
}

const bypassingFactories = new WeakSet<WebSocketFactory>()

/** Records that a default WebSocket factory bypasses the application's `fetch`, so that handshake errors can say so. */
export function markBypassesFetch(create: WebSocketFactory): void {
  bypassingFactories.add(create)
}

interface Handshake {
  /** An `http:` or `https:` URL. */
  readonly url: URL
  readonly protocols: readonly string[]
  readonly headers: Record<string, string>
  /** Closes the connection, also after it has opened. */
  readonly signal: AbortSignal | null | undefined
  readonly clock: Clock
}

/** Resolves when the connection is open. Rejects with a {@link HandshakeError} or the signal's reason. */
export async function connectWebSocket(create: AbortableFactory, handshake: Handshake): Promise<WebSocketConnection> {
  const { url, protocols, headers, signal, clock } = handshake
  signal?.throwIfAborted()
  const connect = async (): Promise<WebSocketConnection> => {
    const args: Parameters<WebSocketFactory> = [url.href.replace(/^http/, 'ws'), [...protocols], headers]
    const socket = await (signal && abortableFactories.has(create) ? create(...args, signal) : create(...args))
    if (typeof socket?.addEventListener !== 'function') {
      throw ownError(new TypeError('KubeClient: option webSocket must return a WebSocket, with addEventListener()'))
    }
    socket.binaryType = 'arraybuffer'
    const opened = whenOpen(socket, url, clock, bypassingFactories.has(create))
    const receiver = new MessageReceiver(socket, signal ?? undefined, clock)
    acceptAsV4(socket, protocols)
    onUpgrade(socket, deferWriteErrors)
    const tcp = await findTcpSocket(socket, opened)
    if (tcp) {
      receiver.useTcpSocket(tcp)
      deferWriteErrors(tcp)
    }
    return { socket, messages: receiver.messages }
  }
  return abortable(connect(), signal)
}

/** Returns a connection's messages. If the connection was lost, the stream fails after the last message, as over HTTP. */
export function failIfTruncated(
  { socket, messages }: WebSocketConnection,
  subject: string,
): ReadableStream<Uint8Array> {
  let code: number | undefined
  socket.addEventListener('close', (event: { code?: number }) => (code = event.code))
  const flush = (): void => {
    if (!code || NORMAL_CLOSE_CODES.includes(code)) return
    const message = `The connection was lost before ${subject} ended (WebSocket close code ${code})`
    throw Object.assign(ownError(new TypeError(message)), { code: 'ECONNRESET' })
  }
  return messages.pipeThrough(new TransformStream({ flush }))
}

/** Whether the API server caused the refusal. A 400 does not count, as a proxy may have removed the upgrade headers. */
function isFromApiServer(refusal: HandshakeResponse | undefined): boolean {
  return refusal !== undefined && refusal.status !== 400 && asStatus(jsonOf(refusal.text)) !== undefined
}

function whenOpen(
  socket: WebSocketLike,
  { origin, pathname }: URL,
  clock: Clock,
  bypassesFetch: boolean,
): Promise<unknown> {
  let cancelTimer: () => void
  return new Promise((resolve, reject) => {
    const fail = (
      { message, error }: { message?: string; error?: unknown },
      details?: Partial<HandshakeError>,
    ): void => {
      const problem = `WebSocket connection to ${origin}${pathname} failed${message ? ` (${message})` : ''}`
      const option = bypassesFetch ? 'sockets do not use the "fetch" option, so pass "webSocket" too, or ' : ''
      const remedy = isFromApiServer(details?.refusal)
        ? ''
        : `; ${option}check that every proxy forwards WebSocket upgrades`
      reject(Object.assign(ownError(new HandshakeError(problem + remedy, { cause: error })), details))
    }
    const onTimeout = (): void => {
      fail({ message: `no response within ${HANDSHAKE_TIMEOUT_MS} ms` }, { hasTimedOut: true })
      socket.close()
    }
    cancelTimer = startReplyTimer(clock, onTimeout, HANDSHAKE_TIMEOUT_MS)
    onRefusal(socket, (refusal) => {
      const error = new Error(`Unexpected server response: ${refusal.status}`)
      fail({ message: error.message, error }, { refusal })
      socket.close()
    })
    const onFailure = (event: Parameters<typeof fail>[0]): void => fail(event, { hidesResponse: hidesResponse(socket) })
    socket.addEventListener('open', resolve)
    socket.addEventListener('error', onFailure)
    socket.addEventListener('close', onFailure)
  }).finally(() => cancelTimer())
}

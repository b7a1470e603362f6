import { ownError } from '../../../lib/caller-stack.ts'
import type { TcpSocket } from '../../../adapters/undici/internals.ts'
import { type Clock, startTimer, systemClock } from '../../../lib/clock.ts'
import { onAbort } from '../../../lib/signal.ts'
import { PongDeadline } from './pong-deadline.ts'
import { PROTOCOL_V4 } from './subprotocols.ts'

/** The part of the WebSocket API that the client uses. The standard WebSocket, undici and `ws` all implement it. */
export interface WebSocketLike {
  binaryType: string
  readonly protocol: string
  readonly bufferedAmount: number
  // The parameter's type equals `Uint8Array<ArrayBuffer>`, but that syntax needs TypeScript 5.7.
  send(data: ReturnType<typeof Uint8Array.of>): void
  close(): void
  addEventListener(type: 'open' | 'message' | 'error' | 'close', listener: (event: object) => void): void
}

/** Methods of the `ws` package that the standard WebSocket lacks. */
interface FlowControl {
  ping?(): void
  pause?(): void
  resume?(): void
  terminate?(): void
}

const PAUSE_AT_BYTES = 2 ** 20
/** The stream fails above this many unread bytes. This bounds sockets that cannot pause, such as a browser's. */
const MAX_UNREAD_BYTES = 64 * 2 ** 20
/** The ping interval that `kubectl exec` uses. */
const PING_INTERVAL_MS = 5000
/** How long the server has to acknowledge a close. On a dead connection, `ws` would wait 30 s and undici forever. */
const CLOSE_TIMEOUT_MS = 250
/** kube-apiserver and the kubelet ignore an empty message in these protocols. */
const IGNORES_EMPTY_MESSAGES = /(channel|binary)\.k8s\.io$/

/** Receives a WebSocket's messages at the reader's pace, keeps the connection alive, and releases it afterwards. */
export class MessageReceiver {
  readonly messages: ReadableStream<Uint8Array>
  readonly #socket: WebSocketLike
  readonly #clock: Clock
  readonly #encoder = new TextEncoder()
  readonly #pongDeadline: PongDeadline | undefined
  #control: FlowControl
  /** `undefined` once the stream has ended. */
  #queue: ReadableStreamDefaultController<Uint8Array> | undefined
  #isPaused = false
  #isIdle = true
  #cancelTimer: (() => void) | undefined
  readonly #removeAbortListener: (() => void) | undefined

  constructor(socket: WebSocketLike, signal: AbortSignal | undefined, clock: Clock) {
    this.#socket = socket
    this.#control = socket as FlowControl
    this.#pongDeadline = PongDeadline.of(this.#control)
    this.#clock = clock
    this.messages = new ReadableStream<Uint8Array>(
      { start: (queue) => void (this.#queue = queue), pull: () => this.#resume(), cancel: () => this.#close() },
      { highWaterMark: PAUSE_AT_BYTES, size: (message) => message.byteLength },
    )
    socket.addEventListener('open', () => this.#schedulePing())
    socket.addEventListener('message', (event) => this.#receive((event as { data: string | ArrayBuffer }).data))
    socket.addEventListener('close', () => {
      this.#queue?.close()
      this.#end()
    })
    this.#removeAbortListener = onAbort(signal, () => this.#fail(signal?.reason))
  }

  /** Pauses, resumes and terminates Node's own WebSocket through its TCP socket, because it lacks those methods. */
  useTcpSocket(tcp: TcpSocket): void {
    this.#control = { pause: () => tcp.pause(), resume: () => tcp.resume(), terminate: () => tcp.destroy() }
    // Pause again if needed, because undici resumes the socket whenever its parser has caught up.
    tcp.on('resume', () => this.#isPaused && tcp.pause())
  }

  #receive(data: string | ArrayBuffer): void {
    const queue = this.#queue
    if (!queue) return
    this.#isIdle = false
    this.#pongDeadline?.cancel()
    queue.enqueue(typeof data === 'string' ? this.#encoder.encode(data) : new Uint8Array(data))
    const unreadBytes = PAUSE_AT_BYTES - queue.desiredSize!
    if (unreadBytes > MAX_UNREAD_BYTES) {
      this.#fail(ownError(new RangeError('Over 64 MiB of WebSocket messages are unread; consume them faster')))
    } else if (unreadBytes >= PAUSE_AT_BYTES && this.#control.pause) {
      this.#isPaused = true
      this.#control.pause()
    }
  }

  #resume(): void {
    if (!this.#isPaused) return
    this.#isPaused = false
    this.#control.resume?.()
  }

  #schedulePing(): void {
    if (this.#queue) this.#cancelTimer = startTimer(this.#clock, () => this.#ping(), PING_INTERVAL_MS)
  }

  #ping(): void {
    // Ping only while idle. A server that has already closed would respond with a reset, which discards unread data.
    if (this.#isIdle && !this.#isPaused) {
      if (this.#pongDeadline) this.#pongDeadline.ping()
      else if (this.#control.ping) this.#control.ping()
      // Send an empty message if the socket cannot ping, or if it uses v4. With v4, the peer is the container runtime,
      // and pings do not reset its idle timeout.
      const needsMessage = !this.#control.ping || this.#socket.protocol === PROTOCOL_V4
      if (needsMessage && IGNORES_EMPTY_MESSAGES.test(this.#socket.protocol)) this.#socket.send(new Uint8Array(0))
    }
    this.#isIdle = true
    this.#schedulePing()
  }

  #fail(reason: unknown): void {
    this.#queue?.error(reason)
    this.#close()
  }

  #close(): void {
    if (!this.#queue) return
    this.#end()
    this.#resume()
    // Use real time, because the network does not follow an injected clock.
    if (this.#control.terminate)
      this.#cancelTimer = startTimer(systemClock, () => this.#control.terminate?.(), CLOSE_TIMEOUT_MS)
    this.#socket.close()
  }

  #end(): void {
    this.#queue = undefined
    this.#cancelTimer?.()
    this.#pongDeadline?.cancel()
    this.#removeAbortListener?.()
  }
}

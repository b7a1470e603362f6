// Detects a dead WebSocket by its missing pongs.
//
// Kubernetes reads a WebSocket's frames in order, and stops reading while the pod leaves its input unread. A ping that
// is queued behind that input gets no pong, even on a healthy connection. Such pings therefore have no deadline.
//
// Each ping carries the number of input bytes sent so far. Its pong confirms that the server has read those bytes.
import { systemClock } from '../../../lib/clock.ts'
import { startReplyTimer } from '../../../lib/reply-timer.ts'

/** Methods of the `ws` package that the standard WebSocket lacks. */
export interface PingableSocket {
  ping(payload?: string): void
  on(event: 'pong', listener: (payload: unknown) => void): void
  terminate(): void
}

/** How long a ping may go without a reply. client-go allows about as long for exec. */
const PONG_TIMEOUT_MS = 60_000
/** This much input fits in the buffers between the server and a pod that reads none of it. */
const BUFFERED_INPUT_BYTES = 32 * 1024

const inputBytes = new WeakMap<object, number>()

/** Records bytes that were sent to a pod. */
export function countInput(socket: object, bytes: number): void {
  inputBytes.set(socket, (inputBytes.get(socket) ?? 0) + bytes)
}

/** Sends pings, and drops the connection if one gets no reply. The stream then ends like any lost connection. */
export class PongDeadline {
  readonly #socket: PingableSocket
  #acknowledgedBytes = 0
  #cancelTimer: (() => void) | undefined

  /** Returns `undefined` for a socket that cannot report pongs. */
  static of(socket: Partial<PingableSocket>): PongDeadline | undefined {
    return socket.ping && socket.on && socket.terminate ? new PongDeadline(socket as PingableSocket) : undefined
  }

  private constructor(socket: PingableSocket) {
    this.#socket = socket
    socket.on('pong', (payload) => {
      this.#acknowledgedBytes = Number(String(payload))
      this.cancel()
    })
  }

  ping(): void {
    const sentBytes = inputBytes.get(this.#socket) ?? 0
    this.#socket.ping(sentBytes > 0 ? String(sentBytes) : undefined)
    if (sentBytes > BUFFERED_INPUT_BYTES && sentBytes !== this.#acknowledgedBytes) return
    // Use real time, because the network does not follow an injected clock.
    this.#cancelTimer ??= startReplyTimer(systemClock, () => this.#socket.terminate(), PONG_TIMEOUT_MS)
  }

  /** Stops waiting for the replies to the pings so far. */
  cancel(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
  }
}

import type { ClientHttp2Session, ClientHttp2Stream } from 'node:http2'
import type { Socket } from 'node:net'
import { startTimer } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { elapsedMs, instantNow } from '../../lib/instant.ts'
import { networkClock } from './event-loop.ts'
import { resetConnection } from './tcp-reset.ts'

/** Silence is counted in timer ticks, not elapsed time, because a paused or blocked process cannot read a reply. */
const TICK_MS = 1000
/** A gap this long between ticks means that the process was paused. A gateway may have dropped the connection since. */
const MIN_PAUSE_MS = 4000
/**
 * The interval between pings, and the deadline for a reply. Detecting a dead connection takes up to twice this time,
 * which leaves room for a retry before the call's deadline.
 */
const PING_INTERVAL_TICKS = 12
/** If a request and a ping are pending and no data arrives for this many ticks, new requests avoid the connection. */
const SUSPECT_AFTER_TICKS = 2
/** How long a request waits for a silent connection to reply to a ping, before it opens a new connection. */
const VERIFY_WAIT_MS = 500

/** A period without incoming data: the socket's `bytesRead` when the period began, and its length in timer ticks. */
interface Silence {
  readonly bytesRead: number
  ticks: number
}

/**
 * The connection's health. In every state except `healthy`, one ping is in flight. The ping's reply changes `paused` to
 * `resuming`, and any other state to `healthy`.
 */
type State =
  | { readonly kind: 'healthy' | 'pinging' }
  /** The connection is suspect until the socket has read more than `bytesRead`. */
  | { readonly kind: 'silent'; readonly bytesRead: number }
  /** The process was paused with a ping in flight. Its reply may predate the pause, so a second ping must follow. */
  | { readonly kind: 'paused' }
  /** The connection is suspect until the server replies to a ping that was sent after the process resumed. */
  | { readonly kind: 'resuming' }

/**
 * Checks an HTTP/2 connection with pings. A silent connection first becomes suspect: it gets no new requests until it
 * responds. If it stays silent until a ping's deadline, it is reset.
 */
export class Http2Health {
  readonly #session: ClientHttp2Session
  readonly #socket: Socket
  /** The requests without response headers. */
  readonly #waiting = new Set<ClientHttp2Stream>()
  /** How long the connection has been silent while requests wait. Unset if no request was waiting at the last tick. */
  #waitingSilence: Silence | undefined
  /**
   * Whether a request has started since the last ping. This flag keeps one slow request from triggering repeated pings,
   * because servers disconnect a client that pings too often.
   */
  #hasRequestSincePing = false
  #state: State = { kind: 'healthy' }
  /** How long the connection has been silent during the current ping. Unset if that ping has no deadline. */
  #pingSilence: Silence | undefined
  #checkedAt = instantNow(networkClock)
  #verification: { readonly ended: Promise<void>; readonly end: () => void } | undefined

  /** @param onInterval is called before each periodic ping */
  constructor(session: ClientHttp2Session, socket: Socket, onInterval: () => void) {
    this.#session = session
    this.#socket = socket
    let ticks = 0
    const timer = setInterval(() => {
      this.verifyIfPaused()
      this.#checkRequests()
      this.#checkReply()
      if (++ticks % PING_INTERVAL_TICKS !== 0) return
      onInterval()
      this.#pingWithDeadline()
    }, TICK_MS)
    // In jsdom, a timer is a number.
    timer.unref?.()
    session.on('close', () => {
      clearInterval(timer)
      this.#verification?.end()
    })
  }

  /** Whether new requests should avoid the connection, because it is silent or is unverified since a process pause. */
  get isSuspect(): boolean {
    const state = this.#state
    if (state.kind === 'silent') return state.bytesRead === this.#socket.bytesRead
    return state.kind === 'paused' || state.kind === 'resuming'
  }

  /** Resolves when a suspect connection replies to its ping, or after a short wait. Unset if no check is pending. */
  get verification(): Promise<void> | undefined {
    return this.#verification?.ended
  }

  startWaiting(stream: ClientHttp2Stream): void {
    this.#waiting.add(stream)
    this.#hasRequestSincePing = true
  }

  stopWaiting(stream: ClientHttp2Stream): void {
    this.#waiting.delete(stream)
  }

  /** Pings the connection, and keeps new requests off it until it receives data. */
  verify(): void {
    if (this.#session.destroyed) return
    if (this.isSuspect) this.#pingWithDeadline()
    else this.#startVerification({ kind: 'silent', bytesRead: this.#socket.bytesRead })
  }

  /**
   * Pings the connection if the process has been paused. Call it before each request, because a request can start
   * before the timer has noticed the pause.
   */
  verifyIfPaused(): void {
    const previous = this.#checkedAt
    this.#checkedAt = instantNow(networkClock)
    if (elapsedMs(previous, this.#checkedAt) < MIN_PAUSE_MS || this.#session.destroyed) return
    this.#startVerification({ kind: this.#state.kind === 'healthy' ? 'resuming' : 'paused' })
  }

  #startVerification(suspect: State): void {
    this.#pingWithDeadline()
    this.#state = suspect
    if (this.#verification) return
    let resolve: () => void
    const end = (): void => {
      cancelTimer()
      this.#verification = undefined
      resolve()
    }
    const cancelTimer = startTimer(networkClock, end, VERIFY_WAIT_MS)
    this.#verification = { ended: new Promise((settle) => (resolve = settle)), end }
  }

  #pingWithDeadline(): void {
    if (this.#session.destroyed) return
    this.#pingSilence ??= { bytesRead: this.#socket.bytesRead, ticks: 0 }
    this.#sendPing()
  }

  #sendPing(): void {
    if (this.#state.kind !== 'healthy' || this.#session.destroyed) return
    this.#state = { kind: 'pinging' }
    this.#hasRequestSincePing = false
    const onReply = (): void => {
      const { kind } = this.#state
      this.#state = { kind: 'healthy' }
      this.#pingSilence = undefined
      if (kind !== 'paused') return this.#verification?.end()
      this.#pingWithDeadline()
      this.#state = { kind: 'resuming' }
    }
    // After a GOAWAY, Node cancels every ping. Send an empty SETTINGS frame instead, which the server must acknowledge.
    if (this.#session.closed) this.#session.settings({}, onReply)
    else this.#session.ping(onReply)
  }

  /** Pings if requests are waiting and no data arrives. If the silence continues, marks the connection `silent`. */
  #checkRequests(): void {
    const { bytesRead } = this.#socket
    const mayFallSilent = this.#state.kind === 'pinging' || this.#state.kind === 'silent'
    if (this.#waiting.size === 0) this.#waitingSilence = undefined
    else if (this.#waitingSilence?.bytesRead !== bytesRead) this.#waitingSilence = { bytesRead, ticks: 0 }
    else if (++this.#waitingSilence.ticks >= SUSPECT_AFTER_TICKS && mayFallSilent)
      this.#state = { kind: 'silent', bytesRead }
    // Ping without a deadline, so that a short server hang does not reset the connection and fail its requests.
    else if (this.#hasRequestSincePing) this.#sendPing()
  }

  #checkReply(): void {
    const { bytesRead } = this.#socket
    if (!this.#pingSilence) return
    // Any received data restarts the deadline, because on a slow link the ping's reply queues behind that data.
    if (this.#pingSilence.bytesRead !== bytesRead) this.#pingSilence = { bytesRead, ticks: 0 }
    if (++this.#pingSilence.ticks < PING_INTERVAL_TICKS) return
    const timeoutMs = PING_INTERVAL_TICKS * TICK_MS
    resetConnection(this.#socket)
    this.#session.destroy(codedError('ETIMEDOUT', `no reply to an HTTP/2 ping within ${timeoutMs} ms`))
    this.#socket.destroy()
  }
}

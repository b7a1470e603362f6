import type { ClientHttp2Session, ClientHttp2Stream } from 'node:http2'
import type { Socket } from 'node:net'
import { startTimer } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { elapsedMs, instantNow } from '../../lib/instant.ts'
import { networkClock } from './event-loop.ts'

/** Silence is counted in ticks, because a paused process or a blocked event loop cannot read a reply. */
const TICK_MS = 1000
/** A longer time without a tick is a pause, during which a gateway may have dropped the connection. */
const MIN_PAUSE_MS = 4000
/** Finding a dead connection takes up to twice this time, which leaves room for a retry within `maxWaitMs`. */
const PING_INTERVAL_TICKS = 12
/** A request causes a ping after one tick of silence, and the reply gets another. */
const SUSPECT_AFTER_TICKS = 2
/** How long requests wait for a suspect connection before they open another. */
const VERIFY_WAIT_MS = 500

/** The socket's `bytesRead` at the last sign of life, and the ticks since then. */
interface Silence {
  readonly bytesRead: number
  ticks: number
}

/**
 * Pings an HTTP/2 connection. A silent one first becomes suspect, which only keeps new requests away and ends when it
 * responds. It is destroyed if it stays silent until a ping's deadline.
 */
export class Http2Health {
  readonly #session: ClientHttp2Session
  readonly #socket: Socket
  /** The requests without response headers. */
  readonly #waiting = new Set<ClientHttp2Stream>()
  /** Defined if a request was waiting at the last tick. */
  #waitingSilence: Silence | undefined
  /** Servers close a connection that sends too many pings, so a slow request causes only one. */
  #hasRequestSincePing = false
  #isPinging = false
  /** Defined if the ping in flight has a deadline. */
  #pingSilence: Silence | undefined
  /** The socket's `bytesRead` when the connection became suspect. */
  #suspectAt: number | undefined
  #checkedAt = instantNow(networkClock)
  #pauses = 0
  /** The pauses before the last acknowledged ping was sent. Other data proves nothing, as it may predate a pause. */
  #survivedPauses = 0
  #verification: Promise<void> | undefined
  #endVerification: (() => void) | undefined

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
      this.#endVerification?.()
    })
  }

  /** Whether nothing has been received since the connection became suspect, or no ping has succeeded since a pause. */
  get isSuspect(): boolean {
    return this.#suspectAt === this.#socket.bytesRead || this.#survivedPauses < this.#pauses
  }

  /** Defined while a reply to `verify()` is worth waiting for. */
  get verification(): Promise<void> | undefined {
    return this.#verification
  }

  startWaiting(stream: ClientHttp2Stream): void {
    this.#waiting.add(stream)
    this.#hasRequestSincePing = true
  }

  stopWaiting(stream: ClientHttp2Stream): void {
    this.#waiting.delete(stream)
  }

  /** Makes the connection suspect until it shows a sign of life. */
  verify(): void {
    if (this.#session.destroyed) return
    if (this.isSuspect) return this.#pingWithDeadline()
    this.#suspectAt = this.#socket.bytesRead
    this.#startVerification()
  }

  /** Call this before each request, because after a pause a request can come before the next tick. */
  verifyIfPaused(): void {
    const previous = this.#checkedAt
    this.#checkedAt = instantNow(networkClock)
    if (elapsedMs(previous, this.#checkedAt) < MIN_PAUSE_MS || this.#session.destroyed) return
    this.#pauses++
    this.#startVerification()
  }

  #startVerification(): void {
    this.#verification ??= new Promise((resolve) => {
      const cancelTimer = startTimer(networkClock, () => this.#endVerification?.(), VERIFY_WAIT_MS)
      this.#endVerification = () => {
        cancelTimer()
        this.#verification = this.#endVerification = undefined
        resolve()
      }
    })
    this.#pingWithDeadline()
  }

  #pingWithDeadline(): void {
    if (this.#session.destroyed) return
    this.#pingSilence ??= { bytesRead: this.#socket.bytesRead, ticks: 0 }
    this.#sendPing()
  }

  #sendPing(): void {
    if (this.#isPinging || this.#session.destroyed) return
    this.#isPinging = true
    this.#hasRequestSincePing = false
    const pauses = this.#pauses
    const onReply = (): void => {
      this.#isPinging = false
      this.#pingSilence = this.#suspectAt = undefined
      this.#survivedPauses = pauses
      if (this.isSuspect) this.#pingWithDeadline()
      else this.#endVerification?.()
    }
    // After a GOAWAY, Node cancels every ping. The server must acknowledge an empty SETTINGS frame too.
    if (this.#session.closed) this.#session.settings({}, onReply)
    else this.#session.ping(onReply)
  }

  /** Distinguishes a slow request from a silent connection. */
  #checkRequests(): void {
    const { bytesRead } = this.#socket
    if (this.#waiting.size === 0) this.#waitingSilence = undefined
    else if (this.#waitingSilence?.bytesRead !== bytesRead) this.#waitingSilence = { bytesRead, ticks: 0 }
    else if (++this.#waitingSilence.ticks >= SUSPECT_AFTER_TICKS && this.#isPinging) this.#suspectAt = bytesRead
    // This ping has no deadline, because the server may still respond to the requests after a short hang.
    else if (this.#hasRequestSincePing) this.#sendPing()
  }

  #checkReply(): void {
    const { bytesRead } = this.#socket
    if (!this.#pingSilence) return
    // On a slow link the reply waits behind data, which is a sign of life too.
    if (this.#pingSilence.bytesRead !== bytesRead) this.#pingSilence = { bytesRead, ticks: 0 }
    if (++this.#pingSilence.ticks < PING_INTERVAL_TICKS) return
    const timeoutMs = PING_INTERVAL_TICKS * TICK_MS
    this.#session.destroy(codedError('ETIMEDOUT', `no reply to an HTTP/2 ping within ${timeoutMs} ms`))
    this.#socket.destroy()
  }
}

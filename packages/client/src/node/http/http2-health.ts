import type { ClientHttp2Session } from 'node:http2'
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
/** How long requests wait for a suspect connection before they open another. */
const VERIFY_WAIT_MS = 500

/** Pings an HTTP/2 connection, and destroys it if it stays silent. */
export class Http2Health {
  readonly #session: ClientHttp2Session
  readonly #socket: Socket
  /** The unanswered ping, with the socket's `bytesRead` at the last sign of life and the ticks since then. */
  #ping: { bytesRead: number; silentTicks: number } | undefined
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
      this.#checkReply()
      if (++ticks % PING_INTERVAL_TICKS !== 0) return
      onInterval()
      this.#sendPing()
    }, TICK_MS)
    // In jsdom, a timer is a number.
    timer.unref?.()
    session.on('close', () => {
      clearInterval(timer)
      this.#endVerification?.()
    })
  }

  /** Whether nothing has been received since `verify()`, or no ping has succeeded since a pause. */
  get isSuspect(): boolean {
    return this.#suspectAt === this.#socket.bytesRead || this.#survivedPauses < this.#pauses
  }

  /** Defined while a reply to `verify()` is worth waiting for. */
  get verification(): Promise<void> | undefined {
    return this.#verification
  }

  /** Makes the connection suspect until it shows a sign of life. */
  verify(): void {
    if (this.isSuspect || this.#session.destroyed) return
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
    this.#sendPing()
  }

  #sendPing(): void {
    if (this.#ping || this.#session.destroyed) return
    this.#ping = { bytesRead: this.#socket.bytesRead, silentTicks: 0 }
    const pauses = this.#pauses
    const onReply = (): void => {
      this.#ping = this.#suspectAt = undefined
      this.#survivedPauses = pauses
      if (this.isSuspect) this.#sendPing()
      else this.#endVerification?.()
    }
    // After a GOAWAY, Node cancels every ping. The server must acknowledge an empty SETTINGS frame too.
    if (this.#session.closed) this.#session.settings({}, onReply)
    else this.#session.ping(onReply)
  }

  #checkReply(): void {
    const { bytesRead } = this.#socket
    if (!this.#ping) return
    // On a slow link the reply waits behind data, which is a sign of life too.
    if (this.#ping.bytesRead !== bytesRead) this.#ping = { bytesRead, silentTicks: 0 }
    if (++this.#ping.silentTicks < PING_INTERVAL_TICKS) return
    const timeoutMs = PING_INTERVAL_TICKS * TICK_MS
    this.#session.destroy(codedError('ETIMEDOUT', `no reply to an HTTP/2 ping within ${timeoutMs} ms`))
    this.#socket.destroy()
  }
}

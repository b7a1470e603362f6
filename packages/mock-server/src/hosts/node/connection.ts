import type { Socket } from 'node:net'
import { readPlainHead, type PlainHead } from './plain-request.ts'
import { PlainReply } from './plain-reply.ts'
import type { Arrival, Reply } from './reply.ts'

/** Milliseconds after which a connection ends that nobody uses (`pkg/server/secure_serving.go: IdleTimeout`). */
export const IDLE_MS = 90_000

/** Milliseconds after which a request is slow: Node knows how long one may take. */
const SLOW_MS = 1_000

/** A request whose body is still coming. */
interface Incoming {
  readonly since: number
  readonly chunks: Buffer[]
  missing: number
}

/**
 * A connection over which HTTP/1 is spoken. It reads requests that have nothing special about them by itself, which
 * takes half of the time that Node takes for them. With the first that has, the connection becomes Node's for good.
 */
export class Connection {
  readonly socket: Socket
  readonly #onRequest: (arrival: Arrival, reply: Reply) => void
  readonly #leave: (socket: Socket) => void
  readonly #listeners: Readonly<Record<string, (chunk: Buffer) => void>>
  #incoming: Incoming | undefined
  #reply: PlainReply | undefined
  /** What has come behind a request that is being answered; no more is read meanwhile. */
  #held: Buffer | undefined
  #isNodes = false
  /** The client sends nothing more, and may wait for answers. */
  #hasEnded = false
  /** It ends with the next answer. */
  #isLast = false

  /** @param leave gives the socket to Node */
  constructor(socket: Socket, onRequest: (arrival: Arrival, reply: Reply) => void, leave: (socket: Socket) => void) {
    this.socket = socket
    this.#onRequest = onRequest
    this.#leave = leave
    this.#listeners = {
      data: (chunk) => this.#receive(chunk),
      drain: () => this.#drain(),
      timeout: () => {
        if (this.#incoming !== undefined) this.#leaveToNode(Buffer.concat(this.#incoming.chunks))
        else if (this.#reply === undefined) socket.destroy()
      },
      end: () => {
        this.#hasEnded = true
        if (this.#held === undefined) this.#finishEnded()
        this.#reply?.gone(true)
      },
      close: () => this.#reply?.gone(false),
      // A broken connection is the client's affair; without a listener it would end the process.
      error: () => undefined,
    }
    for (const [event, listener] of Object.entries(this.#listeners)) socket.on(event, listener)
    socket.setTimeout(IDLE_MS)
  }

  /** Whether Node answers what comes. */
  get isNodes(): boolean {
    return this.#isNodes
  }

  /** Ends the connection as a server does that shuts down: at once, or after the answer that is under way. */
  finish(): void {
    this.#isLast = true
    if (this.#reply !== undefined) this.#reply.isLast = true
    else if (this.#incoming === undefined) {
      // At once: who then hears of a restart may not take this connection for one that is open.
      if (this.socket.writableLength === 0) this.socket.destroy()
      else this.socket.destroySoon()
    }
  }

  #finishEnded(): void {
    this.#incoming = undefined
    this.finish()
  }

  #receive(chunk: Buffer): void {
    if (this.#reply !== undefined) return this.#hold(chunk)
    if (this.#incoming !== undefined) return this.#collect(this.#incoming, chunk)
    const head = readPlainHead(chunk)
    if (head === undefined) return this.#leaveToNode(chunk)
    const end = head.bodyStart + head.bodyLength
    if (end > chunk.length) this.#incoming = { since: Date.now(), chunks: [chunk], missing: end - chunk.length }
    else {
      if (end < chunk.length) this.#hold(chunk.subarray(end))
      this.#serve(head, chunk.subarray(head.bodyStart, end))
    }
  }

  /** Keeps what comes from who does not wait for answers: one request is answered after the other. */
  #hold(chunk: Buffer): void {
    this.#held = chunk
    this.socket.pause()
  }

  #collect(incoming: Incoming, chunk: Buffer): void {
    incoming.chunks.push(chunk)
    incoming.missing -= chunk.length
    const isWhole = incoming.missing <= 0
    if (!isWhole && Date.now() - incoming.since < SLOW_MS) return
    this.#incoming = undefined
    const all = Buffer.concat(incoming.chunks)
    if (isWhole) this.#receive(all)
    else this.#leaveToNode(all)
  }

  #serve({ method, target, headers }: PlainHead, bytes: Buffer): void {
    const { socket } = this
    const body = headers['content-length'] === undefined ? undefined : bytes
    const reply = new PlainReply(socket, () => this.#answered())
    reply.isLast = this.#isLast
    this.#reply = reply
    this.#onRequest({ method, target, headers, socket, readBody: () => body }, reply)
  }

  #answered(): void {
    this.#reply = undefined
    if (this.#isLast) return this.socket.destroySoon()
    // Who does not read answers may not ask for more.
    if (this.socket.writableNeedDrain) this.socket.pause()
    else this.#goOn()
  }

  #drain(): void {
    if (this.#reply === undefined) this.#goOn()
    else this.#reply.drain()
  }

  #goOn(): void {
    const { socket } = this
    const held = this.#held
    if (held === undefined) return void (socket.isPaused() && socket.resume())
    // Others have their turn between two requests of one client, however many it sends at once.
    setImmediate(() => {
      if (!socket.writable) return
      this.#held = undefined
      this.#receive(held)
      if (this.#held !== undefined || this.#isNodes) return
      if (this.#hasEnded) this.#finishEnded()
      else if (!socket.writableNeedDrain) socket.resume()
    })
  }

  #leaveToNode(bytes: Buffer): void {
    const { socket } = this
    this.#isNodes = true
    for (const [event, listener] of Object.entries(this.#listeners)) socket.off(event, listener)
    socket.setTimeout(0)
    this.#leave(socket)
    socket.resume()
    // To Node it is as if this came only now.
    socket.emit('data', bytes)
    if (this.#hasEnded) socket.emit('end')
  }
}

/*
 * The socket that `server.webSocket` returns. As with a network socket, events arrive in a later turn of the event
 * loop. A caller can therefore add listeners first, and an endless stream cannot starve timers. Fake timers do not
 * affect delivery.
 */
import type { WebSocketLike } from '@freshread/client'
import { toError, yieldMacrotask } from '@freshread/core/apiserver'
import type { KubeResponse } from '../apiserver/wire/message.ts'
import { unlessLost } from '../control/faults/lost-response.ts'
import { unlessOutage } from '../control/faults/outage-errors.ts'
import { iterateStream } from '../lib/iterate-stream.ts'
import type { RequestHandler } from './fetch.ts'
import { pacedBody } from './readable-body.ts'
import {
  ABNORMAL_CLOSURE,
  HIGH_WATER_BYTES,
  lacksOrigin,
  messageData,
  sendHandshake,
  toHttpUrl,
  type WebSocketPeer,
  type WebSocketSession,
} from './websocket.ts'

/** The part of Node's `IncomingMessage` that describes a refused handshake. */
interface Refusal extends AsyncIterable<Uint8Array> {
  readonly statusCode: number
  readonly headers: KubeResponse['headers']
  destroy(): void
}

type RefusalListener = (request: undefined, response: Refusal) => void
type EventHandler = ((event: Event) => void) | null

const EVENTS = ['open', 'message', 'error', 'close'] as const

/**
 * A WebSocket to a server in this process. Like the `ws` package, it has `pause()`, `resume()` and the
 * `unexpected-response` event.
 */
export class InProcessSocket extends EventTarget implements WebSocketLike {
  readonly CONNECTING = 0
  readonly OPEN = 1
  readonly CLOSING = 2
  readonly CLOSED = 3
  binaryType = 'blob'
  protocol = ''
  bufferedAmount = 0
  onopen: EventHandler = null
  onmessage: EventHandler = null
  onerror: EventHandler = null
  onclose: EventHandler = null
  readonly #closed = new AbortController()
  readonly #refusalListeners: RefusalListener[] = []
  /** Callbacks that deliver the server's messages and the final close to the client, in order. */
  readonly #incoming: (() => void)[] = []
  readonly #outgoing: (() => void)[] = []
  #session: WebSocketSession | undefined
  #readyState: number = this.CONNECTING
  #unreadBytes = 0
  #needsDrain = false
  #isPaused = false
  #isScheduled = false

  /** @throws TypeError if the URL or a header is invalid */
  constructor(
    server: Pick<RequestHandler, 'handle'>,
    url: string | URL,
    protocols: string | readonly string[] = [],
    headers: Readonly<Record<string, string>> = {},
  ) {
    super()
    for (const type of EVENTS) this.addEventListener(type, (event) => this[`on${type}`]?.(event))
    const given = new Headers(headers)
    const target = toHttpUrl(new URL(url, 'ws://kubernetes.default.svc'))
    const handshake = sendHandshake(server, {
      path: target.pathname,
      query: target.search.slice(1),
      protocols: [protocols].flat(),
      headers: given,
      signal: this.#closed.signal,
    })
    handshake
      .finally(yieldMacrotask)
      .then(({ response, session }) => {
        unlessLost(unlessOutage(response, target.href))
        if (session === undefined) return this.#refuse(response)
        if (!lacksOrigin(given.get('origin'), response)) return this.#open(session)
        session.onClose()
        this.#refuse({ status: 403, headers: {} })
      })
      .catch((error: unknown) => this.#fail(toError(error)))
  }

  get readyState(): number {
    return this.#readyState
  }

  /** A caller that tracks the state itself keeps its own value. */
  set readyState(value: number) {
    Object.defineProperty(this, 'readyState', { value, writable: true, enumerable: true, configurable: true })
  }

  /** @throws Error if the socket is still connecting */
  send(data: Uint8Array | string): void {
    if (this.#closed.signal.aborted) return
    const session = this.#session
    if (session === undefined) throw new Error('Cannot send on a WebSocket that is still connecting; wait for "open"')
    const message = typeof data === 'string' ? new TextEncoder().encode(data) : new Uint8Array(data)
    this.bufferedAmount += message.length
    this.#outgoing.push(() => {
      this.bufferedAmount -= message.length
      session.onMessage?.(message)
    })
    this.#schedule()
  }

  close(): void {
    this.#deliverOutgoing()
    this.#end(this.#session === undefined ? ABNORMAL_CLOSURE : 1000)
  }

  pause(): void {
    this.#isPaused = true
  }

  resume(): void {
    this.#isPaused = false
    this.#schedule()
  }

  /**
   * Emulates the `on()` method of the `ws` package, for the `unexpected-response` event only. The listener must close
   * the socket.
   */
  on(event: string, listener: RefusalListener): this {
    if (EVENTS.some((type) => type === event)) {
      throw new TypeError(
        `server.webSocket: on("${event}") is not supported; use addEventListener("${event}", listener)`,
      )
    }
    if (event === 'unexpected-response') this.#refusalListeners.push(listener)
    return this
  }

  #open(session: WebSocketSession): void {
    if (this.#closed.signal.aborted) return session.onClose()
    this.#session = session
    this.protocol = session.protocol ?? ''
    this.#readyState = this.OPEN
    session.onOpen(this.#peer())
    this.#emit('open')
  }

  #refuse({ status, headers, body }: KubeResponse): void {
    const { signal } = this.#closed
    const stream = body === undefined || ArrayBuffer.isView(body) ? undefined : pacedBody(body, { signal })
    if (signal.aborted) return
    if (this.#refusalListeners.length === 0) return this.#fail(new Error(`Unexpected server response: ${status}`))
    const refusal: Refusal = {
      statusCode: status,
      headers,
      destroy: () => this.close(),
      async *[Symbol.asyncIterator]() {
        if (stream !== undefined) yield* iterateStream(stream)
        else if (ArrayBuffer.isView(body)) yield body
      },
    }
    for (const listener of this.#refusalListeners) listener(undefined, refusal)
  }

  #peer(): WebSocketPeer {
    const enqueue = (deliver: () => void): void => {
      this.#incoming.push(deliver)
      this.#schedule()
    }
    return {
      send: (bytes, type) => {
        const { length } = bytes
        this.#unreadBytes += length
        enqueue(() => {
          this.#unreadBytes -= length
          this.#emit('message', { data: messageData(bytes, type, this.binaryType) })
        })
        this.#needsDrain = this.#unreadBytes >= HIGH_WATER_BYTES
        return !this.#needsDrain
      },
      close: (code = 1000, reason) => enqueue(() => this.#end(code, reason)),
      terminate: () => enqueue(() => this.#end(ABNORMAL_CLOSURE)),
    }
  }

  #schedule(): void {
    if (this.#isScheduled) return
    this.#isScheduled = true
    void yieldMacrotask().then(() => {
      this.#isScheduled = false
      this.#deliverOutgoing()
      this.#deliverIncoming()
    })
  }

  #deliverOutgoing(): void {
    for (const deliver of this.#outgoing.splice(0)) deliver()
  }

  #deliverIncoming(): void {
    const canDeliver = (): boolean => !this.#isPaused && !this.#closed.signal.aborted
    // A listener can pause the socket. Messages that arrive meanwhile wait for the next turn.
    const { length } = this.#incoming
    let delivered = 0
    while (delivered < length && canDeliver()) this.#incoming[delivered++]!()
    this.#incoming.splice(0, this.#closed.signal.aborted ? Infinity : delivered)
    if (!this.#needsDrain || !canDeliver()) return
    this.#needsDrain = false
    this.#session?.onDrain()
  }

  /**
   * Emits `error` and closes the socket. Like the `ws` package, it reports the underlying connection error rather than
   * the `fetch` error that wraps it.
   */
  #fail(failure: Error): void {
    if (this.#closed.signal.aborted) return
    const error = toError(failure.cause ?? failure)
    this.#readyState = this.CLOSED
    this.#emit('error', { error, message: error.message })
    this.#end(ABNORMAL_CLOSURE)
  }

  #end(code: number, reason = ''): void {
    if (this.#closed.signal.aborted) return
    if (this.#readyState !== this.CLOSED) this.#readyState = this.CLOSING
    this.#closed.abort()
    this.#session?.onClose()
    void Promise.resolve().then(() => {
      this.#readyState = this.CLOSED
      this.#emit('close', { code, reason, wasClean: code !== ABNORMAL_CLOSURE })
    })
  }

  /** Emits a plain Event with the fields of a `MessageEvent`, `CloseEvent` or `ErrorEvent`. */
  #emit(type: string, fields: object = {}): void {
    this.dispatchEvent(Object.assign(new Event(type), fields))
  }
}

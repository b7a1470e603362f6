import http2, { type ClientHttp2Session, type ClientHttp2Stream } from 'node:http2'
import type { Socket } from 'node:net'
import { ownError } from '../../lib/caller-stack.ts'
import { codedError } from '../../lib/coded-error.ts'
import { copyError } from '../../lib/copy-error.ts'
import { abortable } from '../../lib/deadline.ts'
import { startReplyTimer } from '../../lib/reply-timer.ts'
import { onAbort } from '../../lib/signal.ts'
import { isWrite } from '../../protocol/redirect.ts'
import { asksForStream } from '../../protocol/request-path.ts'
import { SLOW_READ_MS } from '../../failures/time-left.ts'
import { markUnsent } from '../../failures/unsent.ts'
import { BodyReader, closedEarly } from './body-reader.ts'
import { networkClock } from './event-loop.ts'
import { HEADER_OVERHEAD_BYTES, type HeaderSize, SAFE_SIZE, exceeds, raiseLimit, sizeOf } from './header-size.ts'
import { Http2Health } from './http2-health.ts'
import { announceHttp2Request } from './interception.ts'
import { MAX_REQUEST_HEADER_BYTES, MAX_RESPONSE_HEADER_BYTES, READ_AHEAD_BYTES } from './limits.ts'
import type { HeaderRecord, HttpRequest, HttpResponse } from './types.ts'

const { NGHTTP2_CANCEL, NGHTTP2_REFUSED_STREAM, NGHTTP2_STREAM_STATE_IDLE } = http2.constants
const { NGHTTP2_COMPRESSION_ERROR, NGHTTP2_ENHANCE_YOUR_CALM } = http2.constants

/** The GOAWAY codes and HTTP statuses that servers use to reject an oversized URL or headers. */
const TOO_LARGE = { codes: [NGHTTP2_ENHANCE_YOUR_CALM, NGHTTP2_COMPRESSION_ERROR], statuses: [400, 414, 431] }

/** The flow-control window that Go uses. With HTTP/2's default of 64 KiB, a large list needs many round trips. */
const CONNECTION_WINDOW_BYTES = 2 ** 30

/**
 * The memory limit of an HTTP/2 session, above which Node resets new streams. Node's default has room for only three
 * large Kubernetes objects.
 */
const MAX_SESSION_MEMORY_MB = 4096

/**
 * An empty frame that was in flight when we reset its stream counts as invalid, so many aborts would end the connection.
 * A client accepts this option too, although Node's types have it only for servers.
 */
const ANY_INVALID_FRAMES = { maxSessionInvalidFrames: 2 ** 32 - 1 }

/** Node reports this value for a server that announces no limit for headers. */
const NO_LIMIT = 2 ** 32 - 1

/** A client's stream identifiers are odd, have 31 bits and cannot be reused. */
const LAST_STREAM_ID = 2 ** 31 - 1

const HTTP1_HEADERS = new Set(['connection', 'host', 'keep-alive', 'proxy-connection', 'transfer-encoding', 'upgrade'])

interface ConnectionListener {
  /** A caller has given up on a response, possibly because the connection is dead. */
  onAbandoned(): void
  /**
   * A GET is still waiting for its headers, possibly because this replica of the server has stalled. `ended` aborts when
   * that wait ends.
   */
  onSlowRead(request: HttpRequest, ended: AbortSignal): void
  onClose(): void
}

/** One HTTP/2 connection. It keeps the process alive only while it has requests other than checks. */
export class Http2Connection {
  readonly health: Http2Health
  /** Resolves when the server has sent a stream limit above zero. */
  readonly ready: Promise<void>
  readonly #socket: Socket
  readonly #session: ClientHttp2Session
  readonly #listener: ConnectionListener
  readonly #streams = new Set<ClientHttp2Stream>()
  /** How many of those streams are checks. */
  #checks = 0
  readonly #closing = new AbortController()
  /**
   * The server's limit on concurrent streams. It is 0 until the server's SETTINGS frame arrives, so only the request
   * that opened the connection can be sent before then.
   */
  #maxStreams = 0
  #lastStreamId = 0
  #maxHeaderBytes = MAX_REQUEST_HEADER_BYTES
  /** Headers above this size might make a gateway close the connection. Unset if the server announces its limit. */
  #safeSize: HeaderSize | undefined = SAFE_SIZE
  /** The size of a request that exceeds `#safeSize`. No other request is sent until the server has accepted it. */
  #reservation: HeaderSize | undefined
  #goaway: { readonly code: number; readonly lastStreamId: number } | undefined
  #hasWaitingWrite = false
  #wasUsedSinceCheck = false

  constructor(origin: URL, socket: Socket, listener: ConnectionListener) {
    this.#listener = listener
    this.#socket = socket
    const session = http2.connect(origin, {
      createConnection: () => socket,
      maxSessionMemory: MAX_SESSION_MEMORY_MB,
      ...ANY_INVALID_FRAMES,
      maxSendHeaderBlockLength: MAX_REQUEST_HEADER_BYTES,
      maxHeaderListPairs: MAX_RESPONSE_HEADER_BYTES / HEADER_OVERHEAD_BYTES,
      settings: {
        enablePush: false,
        initialWindowSize: READ_AHEAD_BYTES,
        maxHeaderListSize: MAX_RESPONSE_HEADER_BYTES,
      },
    })
    this.#session = session
    this.health = new Http2Health(session, socket, () => this.#closeIfIdle())
    session.unref()
    session.on('connect', () => session.destroyed || session.setLocalWindowSize(CONNECTION_WINDOW_BYTES))
    session.on('remoteSettings', ({ maxConcurrentStreams = Infinity, maxHeaderListSize = NO_LIMIT }) => {
      this.#maxStreams = maxConcurrentStreams
      this.#maxHeaderBytes = Math.min(maxHeaderListSize || Infinity, MAX_REQUEST_HEADER_BYTES)
      if (maxHeaderListSize < NO_LIMIT) this.#trustAnnouncedLimit()
      if (this.#streams.size > this.#maxStreams) this.#failQueuedStreams()
    })
    this.ready = new Promise((resolve, reject) => {
      session.once('remoteSettings', () => (this.#maxStreams > 0 ? resolve() : reject(streamLimitError(0))))
      session.once('error', reject).once('close', () => reject(closedEarly()))
    })
    // Nothing waits for a connection that was opened only for a comparison.
    this.ready.catch(() => {})
    session.on('goaway', (code, lastStreamId) => {
      // Count queued streams as refused. Node never sends them after a GOAWAY, even if `lastStreamId` includes them.
      const firstQueuedId = [...this.#streams].find(isQueued)?.id ?? Infinity
      this.#goaway = { code, lastStreamId: Math.min(lastStreamId, firstQueuedId - 1) }
    })
    // Fail the session on a socket error. After a GOAWAY, Node ignores a reset, and would end truncated streams
    // normally.
    socket.prependListener('error', (error) => session.destroy(error))
    // Ignore the session's error, because each stream receives it too.
    session.on('error', () => {})
    session.on('close', () => {
      socket.destroy()
      this.#closing.abort()
      listener.onClose()
    })
  }

  /** Aborts when `close()` is called, or the connection ends. */
  get closing(): AbortSignal {
    return this.#closing.signal
  }

  /**
   * Whether a new stream can start at once. Requests must not queue at the server's stream limit, because watches may
   * hold all streams forever.
   */
  get hasCapacity(): boolean {
    const isOpen = !this.#goaway && !this.#session.closed && !this.#session.destroyed && !this.#socket.destroyed
    const hasRoom = this.#streams.size < this.#maxStreams && this.#lastStreamId < LAST_STREAM_ID
    return isOpen && hasRoom && !this.#reservation && !this.health.isSuspect
  }

  /** Whether the request can be sent now, without putting other requests at risk. */
  canSend(request: HttpRequest): boolean {
    return this.hasCapacity && (this.#streams.size === 0 || !this.#isRisky(sizeOf(headerBlockOf(request))))
  }

  /**
   * Sends the connection's first request. A write waits for the server's SETTINGS frame, because nginx may refuse a
   * body until the client has acknowledged that frame. The option `peerMaxConcurrentStreams: 0` cannot replace this
   * wait, because Bun and Deno ignore it.
   */
  async sendFirst(request: HttpRequest): Promise<HttpResponse | undefined> {
    if (!isWrite(request.method)) return this.send(request)
    this.#hasWaitingWrite = true
    this.#session.ref()
    try {
      const ready = this.ready.catch((error: Error) => Promise.reject(markUnsent(ownError(copyError(error)))))
      await abortable(ready, request.signal)
      return this.canSend(request) ? this.send(request) : undefined
    } finally {
      this.#hasWaitingWrite = false
      this.#releaseIfUnused()
    }
  }

  /**
   * Sends a request. Resolves with `undefined` if the server refused it and it can safely be sent again.
   *
   * @param isCheck hides the request from the listener, because its abort would make other requests wait for a ping.
   * A check does not keep the process alive either.
   */
  send(request: HttpRequest, { isCheck = false }: { isCheck?: boolean } = {}): Promise<HttpResponse | undefined> {
    const { method, signal, url } = request
    return new Promise((resolve, reject) => {
      const block = headerBlockOf(request)
      const size = sizeOf(block)
      // Reject oversized headers before sending. Otherwise, Node or the server would close the shared connection.
      if (size.total > this.#maxHeaderBytes) throw headersTooLarge(`the limit of ${this.#maxHeaderBytes} bytes`)
      const stream = this.#openStream(request, block, isCheck)
      if (this.#isRisky(size)) this.#reservation = size
      const isAlone = (): boolean => this.#reservation === size
      if (method === 'GET' && !isCheck) this.#reportIfSlow(request, stream)
      const removeAbortListener = onAbort(signal, () => {
        if (!stream.closed && !isCheck) this.#listener.onAbandoned()
        cancel(stream)
      })
      const onFailure = (error?: Error): void => {
        if (isAlone()) this.close()
        if (isAlone() && TOO_LARGE.codes.includes(this.#goaway?.code ?? 0))
          reject(headersTooLarge(`the limit of the server or a gateway, with ${size.total} bytes`))
        else if (this.#canResend(stream, method)) resolve(undefined)
        else reject(error ?? closedEarly())
      }
      stream.on('error', onFailure).on('close', onFailure).on('close', removeAbortListener)
      stream.on('response', (headers) => {
        this.health.stopWaiting(stream)
        const status = Number(headers[':status'])
        delete headers[':status']
        if (isAlone()) this.#endReservation(size, status)
        // Do not treat the abort of a watch or a followed log as a sign of a dead connection. It is their normal end.
        if (asksForStream(url.search)) removeAbortListener()
        stream.off('error', onFailure).off('close', onFailure)
        const hasBody = method !== 'HEAD' && status !== 304 && status !== 204
        resolve({
          status,
          headers,
          body: bodyOf(stream, hasBody ? Number(headers['content-length']) : 0, signal),
        })
      })
    })
  }

  /** Closes the connection once its requests have finished. */
  close(): void {
    // Do not call `session.close()`. It disables pings, which open watches still need to detect a dead connection.
    this.#closing.abort()
    this.#releaseIfUnused()
  }

  #reportIfSlow(read: HttpRequest, stream: ClientHttp2Stream): void {
    let waiting: AbortController | undefined
    const onSlow = (): void => this.#listener.onSlowRead(read, (waiting = new AbortController()).signal)
    const cancelTimer = startReplyTimer(networkClock, onSlow, SLOW_READ_MS)
    const onEnd = (): void => {
      cancelTimer()
      waiting?.abort()
    }
    stream.on('response', onEnd).on('close', onEnd)
  }

  #releaseIfUnused(): void {
    if (this.#streams.size > this.#checks || this.#hasWaitingWrite) return
    this.#session.unref()
    if (this.closing.aborted || this.#goaway) this.#session.destroy()
  }

  #isRisky(size: HeaderSize): boolean {
    return this.#safeSize !== undefined && exceeds(size, this.#safeSize)
  }

  #trustAnnouncedLimit(): void {
    this.#safeSize = undefined
    if (this.#reservation && this.#reservation.total <= this.#maxHeaderBytes) this.#reservation = undefined
  }

  #endReservation(size: HeaderSize, status: number): void {
    // Give up the connection, because a server may close it after refusing oversized headers.
    if (TOO_LARGE.statuses.includes(status)) return this.close()
    this.#safeSize &&= raiseLimit(this.#safeSize, size)
    this.#reservation = undefined
  }

  #openStream({ url, method, body }: HttpRequest, block: HeaderRecord, isCheck: boolean): ClientHttp2Stream {
    announceHttp2Request({ origin: url.origin, method, path: url.pathname + url.search }, this.#socket)
    const stream = this.#session.request(block, { endStream: body === undefined })
    if (body !== undefined) stream.end(body)
    this.health.startWaiting(stream)
    this.#wasUsedSinceCheck = true
    this.#lastStreamId = stream.id ?? 0
    this.#streams.add(stream)
    if (isCheck) this.#checks++
    else if (this.#streams.size === this.#checks + 1) this.#session.ref()
    return stream.once('close', () => {
      this.#streams.delete(stream)
      if (isCheck) this.#checks--
      this.health.stopWaiting(stream)
      this.#releaseIfUnused()
    })
  }

  /**
   * Fails the requests that Node has queued because the server lowered its stream limit. They could otherwise wait
   * indefinitely, since watches may occupy all streams.
   */
  #failQueuedStreams(): void {
    for (const stream of this.#streams) {
      if (isQueued(stream)) stream.destroy(streamLimitError(this.#maxStreams))
    }
  }

  /**
   * Whether a failed stream is safe to send again. REFUSED_STREAM is trusted only for reads: contrary to RFC 9113,
   * section 8.7, haproxy also sends it if a backend dies after applying a write.
   */
  #canResend({ id = 0, rstCode }: ClientHttp2Stream, method: string): boolean {
    if (this.#goaway && id > this.#goaway.lastStreamId) return true
    // Resend a refused read, unless a GOAWAY also had the code REFUSED_STREAM. Node copies a GOAWAY's code to the open
    // streams, including streams that the server has processed.
    return !isWrite(method) && rstCode === NGHTTP2_REFUSED_STREAM && this.#goaway?.code !== NGHTTP2_REFUSED_STREAM
  }

  #closeIfIdle(): void {
    if (this.#streams.size === 0 && !this.#wasUsedSinceCheck) this.close()
    this.#wasUsedSinceCheck = false
  }
}

/** Whether Node has yet to send the stream's headers. */
function isQueued(stream: ClientHttp2Stream): boolean {
  return !stream.closed && stream.state.state === NGHTTP2_STREAM_STATE_IDLE
}

function headerBlockOf({ url, method, headers }: HttpRequest): HeaderRecord {
  const block: Record<string, string | string[]> = {
    ':method': method,
    ':authority': headers['host'] ?? url.host,
    ':path': url.pathname + url.search,
  }
  for (const name in headers) if (!HTTP1_HEADERS.has(name)) block[name] = headers[name]!
  return block
}

function headersTooLarge(limit: string): Error {
  return codedError('HEADERS_TOO_LARGE', `the URL and headers exceed ${limit}`)
}

/**
 * Returns a reader that detects a truncated body, because Node ends a stream normally when its connection is lost.
 * After a reset with the code NO_ERROR, only Content-Length reveals the truncation.
 */
function bodyOf(stream: ClientHttp2Stream, contentLength: number, signal: AbortSignal | undefined): BodyReader {
  return new BodyReader(stream, signal, {
    isComplete: (length) => !stream.rstCode && !(length < contentLength),
    cancel: () => cancel(stream),
  })
}

/** Releases the stream at once, even if its connection is dead or its data is unread. */
function cancel(stream: ClientHttp2Stream): void {
  if (stream.destroyed) return
  stream.close(NGHTTP2_CANCEL)
  stream.destroy()
}

function streamLimitError(limit: number): Error {
  return codedError('ECONNREFUSED', `the server has limited the connection to ${limit} concurrent requests`)
}

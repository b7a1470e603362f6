import type { EventEmitter } from 'node:events'
import { createServer, type IncomingMessage, type Server as HttpServer, type ServerResponse } from 'node:http'
import { createServer as createHttp2Server, type Http2Session, type ServerHttp2Session } from 'node:http2'
import { createServer as createTcpServer, type AddressInfo, type Server, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { createServer as createTlsServer } from 'node:tls'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { warnOfStrayBytes } from '../stray-bytes.ts'
import type { ServingCertificate } from './certificate.ts'
import { printWarning } from '../../lib/terminal.ts'
import { http1Warning } from '../runtime.ts'
import { isClosed, type IncomingRequest, type OutgoingResponse } from './adapter.ts'
import { remoteEnd } from './local-clients.ts'
import { RequestPacer } from './request-pacer.ts'
import { WebSocketOnlyRequest } from './websocket.ts'

/** Handles the requests that arrive on a port. */
export interface RequestListener {
  readonly onRequest: (request: IncomingRequest, response: OutgoingResponse) => void
  readonly onWebSocket: (request: IncomingMessage, socket: Duplex, head: Buffer) => void
}

/** A port that serves HTTP/1.1 and, with a certificate, TLS and HTTP/2 (negotiated by ALPN). */
export class Listener {
  /** Owns the port and hands each connection to the HTTP/1 or HTTP/2 server. */
  readonly #front: Server
  readonly #http1: HttpServer
  /** HTTP/1 connections. */
  readonly #connections = new Set<Socket>()
  /** Every TCP socket, including those with no TLS handshake yet. */
  readonly #tcpSockets = new Set<Socket>()
  readonly #tlsSockets = new Set<Socket>()
  readonly #sessions = new Set<ServerHttp2Session>()
  readonly #pacers = new WeakMap<Http2Session, RequestPacer>()
  /** HTTP/1 responses in flight. */
  readonly #responses = new Set<ServerResponse>()
  /** The latest response on each HTTP/1 connection. The next pipelined request waits for it to close. */
  readonly #newest = new WeakMap<Socket, ServerResponse>()
  /** HTTP/1 connections that close after their latest response, because unparsable bytes followed its request. */
  readonly #spoiled = new WeakSet<Socket>()

  /** @param clientCA PEM certificates that verify client certificates */
  constructor(
    { onRequest, onWebSocket }: RequestListener,
    certificate: ServingCertificate | undefined,
    clientCA: string | undefined,
  ) {
    const options = {
      keepAliveTimeout: IDLE_MS,
      maxHeaderSize: MAX_HEADER_BYTES,
      IncomingMessage: WebSocketOnlyRequest,
    }
    const http1 = createServer(options, (request, response) => {
      this.#inOrder(request, response, () => {
        trackUntilClosed(this.#responses, response)
        onRequest(request, response)
      })
    })
    // Allow half-open connections, because a client such as `nc` half-closes and still expects a response. Remove the
    // limit on the header count, because impersonation can need thousands of headers.
    Object.assign(http1, { httpAllowHalfOpen: true, maxHeadersCount: 0 })
    http1.on('upgrade', onWebSocket)
    // Node sends its own error response unless emit() returns true. A listener would replace all those responses.
    const emit = http1.emit.bind(http1) as (...args: unknown[]) => boolean
    http1.emit = (name: string, ...args: unknown[]) =>
      name === 'clientError' ? this.#ignoreStrayBytes(args[0] as Error, args[1] as Socket) : emit(name, ...args)
    // The HTTP/1 server never calls listen(), because `#front` owns the port. Emit `listening` by hand, because Node
    // starts enforcing request timeouts on that event.
    http1.emit('listening')
    this.#http1 = http1
    let warning = http1Warning(process.versions)
    const acceptHttp1 = (socket: Socket): void => {
      if (warning) printWarning(warning)
      warning = undefined
      socket.setNoDelay(true)
      socket.allowHalfOpen = true
      trackUntilClosed(this.#connections, socket)
      http1.emit('connection', socket)
    }
    const trackTcp = (socket: Socket): void => trackUntilClosed(this.#tcpSockets, socket)
    if (certificate === undefined) {
      this.#front = createTcpServer(acceptHttp1).on('connection', trackTcp)
      return
    }
    const http2 = createHttp2Server({
      maxHeaderListPairs: MAX_HEADER_BYTES,
      settings: {
        maxHeaderListSize: MAX_HEADER_BYTES,
        maxConcurrentStreams: MAX_STREAMS,
        initialWindowSize: WINDOW_BYTES,
        maxFrameSize: WINDOW_BYTES,
      },
    })
    http2.on('request', (request, response) => {
      this.#pacers.get(request.stream.session!)?.schedule(() => {
        if (!isClosed(response)) onRequest(request, response)
      })
    })
    http2.on('session', (session) => {
      trackUntilClosed(this.#sessions, session)
      session.setLocalWindowSize(WINDOW_BYTES * MAX_STREAMS)
      this.#pacers.set(session, new RequestPacer())
    })
    // The client certificate is optional; fall back to the bearer token.
    const clientAuth = clientCA === undefined ? {} : { ca: clientCA, requestCert: true, rejectUnauthorized: false }
    this.#front = createTlsServer({ ...certificate, ...clientAuth, ALPNProtocols: ['h2', 'http/1.1'] }, (socket) => {
      trackUntilClosed(this.#tlsSockets, socket)
      if (socket.alpnProtocol === 'h2') http2.emit('connection', socket)
      else acceptHttp1(socket)
    })
    this.#front.on('connection', trackTcp)
  }

  /** Runs pipelined requests one at a time, as Go does. Node would run them concurrently. */
  #inOrder({ socket }: IncomingMessage, response: ServerResponse, begin: () => void): void {
    const before = this.#newest.get(socket)
    this.#newest.set(socket, response)
    if (before === undefined || before.closed) return begin()
    before.once('close', () => void yieldMacrotask().then(() => socket.writable && begin()))
  }

  /**
   * Lets a complete request receive its response although unparsable bytes follow it, as Go does, and then closes the
   * connection. Returns false for any other error.
   */
  #ignoreStrayBytes({ code }: NodeJS.ErrnoException, socket: Socket): boolean {
    if (!code?.startsWith('HPE_')) return false
    // Node reports the error again for each further packet.
    if (this.#spoiled.has(socket)) return true
    const response = this.#newest.get(socket)
    if (!response?.req.complete || response.closed) return false
    this.#spoiled.add(socket)
    warnOfStrayBytes(response.req.method!, response.req.url!)
    response.shouldKeepAlive = false
    response.once('close', () => socket.destroySoon())
    return true
  }

  get isListening(): boolean {
    return this.#front.listening
  }

  get sockets(): ReadonlySet<Socket> {
    return this.#tcpSockets
  }

  async listen(port: number, host: string): Promise<AddressInfo> {
    await new Promise<void>((resolve, reject) => {
      const fail = (error: NodeJS.ErrnoException): void => {
        if (error.code === 'EADDRINUSE')
          error.message += '. Stop the other server, or choose another port. Port 0 selects a free one'
        reject(error)
      }
      this.#front.once('error', fail)
      this.#front.listen(port, host, () => {
        this.#front.off('error', fail)
        resolve()
      })
    })
    return this.#front.address() as AddressInfo
  }

  /** Closes idle connections now and the others after their responses, as in a graceful shutdown. */
  disconnect(): void {
    const busy = new Set<Socket | null>()
    for (const response of this.#responses) {
      const { socket } = response
      busy.add(socket)
      if (response.headersSent) response.once('close', () => socket?.end())
      else response.shouldKeepAlive = false
    }
    for (const socket of this.#connections) if (!busy.has(socket)) socket.destroy()
    for (const session of this.#sessions) session.close()
  }

  /**
   * Frees the port and resets every connection, as if the process had been killed. `listen()` can be called again
   * afterwards.
   */
  abort(): void {
    this.#front.close()
    // Send a TCP reset only on established, writable connections, and close the others normally. There are two reasons.
    // If a socket is reset while it is already shutting down, Node never finishes closing it. Also, Node's HTTP/2 client
    // can hang after a reset during the TLS handshake.
    const established = [...this.#connections, ...this.#tlsSockets].filter((socket) => socket.writable)
    const peers = new Set(established.map(remoteEnd))
    for (const socket of this.#tcpSockets) {
      if (socket.writable && peers.has(remoteEnd(socket))) socket.resetAndDestroy()
      else socket.destroy()
    }
    // Destroy the HTTP/2 sessions only after the TCP reset, so that no GOAWAY frame reaches the client. A GOAWAY
    // could mislead the client in two ways. It could treat a truncated response as complete. Or it could conclude that
    // the server never processed a request that did run.
    for (const socket of this.#tlsSockets) socket.destroy()
    for (const session of this.#sessions) session.destroy()
  }

  /** Frees the port and destroys the remaining connections. */
  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.#front.close(() => resolve()))
    this.#http1.close()
    for (const socket of this.#connections) socket.destroy()
    for (const socket of this.#tcpSockets) socket.destroy()
    for (const session of this.#sessions) session.destroy()
    await closed
    // Let clients in this process see their sockets close. Otherwise a keep-alive agent would send its next request, for
    // a new server on the same port, on a dead socket.
    for (let turn = 0; turn < CLOSE_TURNS; turn++) await yieldMacrotask()
  }
}

function trackUntilClosed<T extends EventEmitter>(all: Set<T>, one: T): void {
  all.add(one)
  one.once('close', () => all.delete(one))
}

/** The number of event loop turns that a client needs to read the end of a connection and drop it from its pool. */
const CLOSE_TURNS = 3

/** The following four limits match those of kube-apiserver (`pkg/server/secure_serving.go`). */
const IDLE_MS = 90_000
const MAX_HEADER_BYTES = 1024 * 1024 + 4096
const MAX_STREAMS = 100
const WINDOW_BYTES = 256 * 1024

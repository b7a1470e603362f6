import type { EventEmitter } from 'node:events'
import { createServer, type IncomingMessage, type Server as HttpServer, type ServerResponse } from 'node:http'
import { createServer as createHttp2Server, type Http2Session, type ServerHttp2Session } from 'node:http2'
import { createServer as createTcpServer, type AddressInfo, type Server, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { createServer as createTlsServer } from 'node:tls'
import type { ServingCertificate } from './certificate.ts'
import { Connection, IDLE_MS } from './connection.ts'
import { arrivalOfStream, StreamReply } from './http2.ts'
import { arrivalOf, NodeReply } from './node-http.ts'
import type { Arrival, Reply } from './reply.ts'
import { Turns } from './turns.ts'
import { asksForWebSocket, canChooseUpgrades } from './websocket.ts'

/** What becomes of those who come to a port. */
export interface Reception {
  readonly onRequest: (arrival: Arrival, reply: Reply) => void
  readonly onWebSocket: (request: IncomingMessage, socket: Duplex, head: Buffer) => void
}

/** A port that speaks HTTP/1.1, and with a certificate TLS and HTTP/2 too, to those who ask for it (ALPN). */
export class Listener {
  /** What has the port. */
  readonly #front: Server
  /** Has the connections that are left to Node. */
  readonly #http1: HttpServer
  /** Those over which HTTP/1 is spoken. */
  readonly #connections = new Set<Connection>()
  /** What lies below TLS, also of those who have not said a word. */
  readonly #carriers = new Set<Socket>()
  readonly #sessions = new Set<ServerHttp2Session>()
  readonly #turns = new WeakMap<Http2Session, Turns>()
  /** Answers over HTTP/1 that Node sends. */
  readonly #answers = new Set<ServerResponse>()
  /** By connection, the last of these that was asked for. */
  readonly #newest = new WeakMap<Socket, ServerResponse>()

  /** @param clientCA authorities for the certificates of clients (PEM), where they are to show one */
  constructor(
    { onRequest, onWebSocket }: Reception,
    certificate: ServingCertificate | undefined,
    clientCA: string | undefined,
  ) {
    const options = {
      keepAliveTimeout: IDLE_MS,
      maxHeaderSize: MAX_HEADER_BYTES,
      shouldUpgradeCallback: asksForWebSocket,
    }
    const http1 = createServer(options, (request, response) => {
      this.#afterOthers(request, response, () => {
        remember(this.#answers, response)
        onRequest(arrivalOf(request), new NodeReply(response))
      })
    })
    // Who closes its own direction after a request (`nc`) waits for the answer. The size of headers has a limit, not
    // their number: somebody may be in a thousand groups.
    Object.assign(http1, { httpAllowHalfOpen: true, maxHeadersCount: 0 })
    if (canChooseUpgrades) http1.on('upgrade', onWebSocket)
    // It has no port of its own, and ends requests that take too long only from this event on.
    http1.emit('listening')
    this.#http1 = http1
    const speakHttp1 = (socket: Socket): void => {
      socket.setNoDelay(true)
      socket.allowHalfOpen = true
      // Each request that waits for its answer listens for the end of it.
      socket.setMaxListeners(0)
      const connection = new Connection(socket, onRequest, () => http1.emit('connection', socket))
      this.#connections.add(connection)
      socket.once('close', () => this.#connections.delete(connection))
    }
    if (certificate === undefined) {
      this.#front = createTcpServer(speakHttp1)
      return
    }
    const http2 = createHttp2Server({
      maxHeaderListPairs: MAX_HEADER_BYTES,
      settings: {
        maxHeaderListSize: MAX_HEADER_BYTES,
        maxConcurrentStreams: MAX_STREAMS,
        initialWindowSize: MOST_BODIES_BYTES,
        maxFrameSize: MOST_BODIES_BYTES,
      },
    })
    http2.on('stream', (stream, headers) => {
      const reply = new StreamReply(stream)
      this.#turns.get(stream.session!)?.take(() => {
        if (!reply.isOver) onRequest(arrivalOfStream(stream, headers), reply)
      })
    })
    http2.on('session', (session) => {
      remember(this.#sessions, session)
      session.setLocalWindowSize(MOST_BODIES_BYTES * MAX_STREAMS)
      this.#turns.set(session, new Turns())
    })
    // Who shows none, or a wrong one, may have a token.
    const asked = clientCA === undefined ? {} : { ca: clientCA, requestCert: true, rejectUnauthorized: false }
    this.#front = createTlsServer({ ...certificate, ...asked, ALPNProtocols: ['h2', 'http/1.1'] }, (socket) => {
      if (socket.alpnProtocol === 'h2') http2.emit('connection', socket)
      else speakHttp1(socket)
    })
    this.#front.on('connection', (socket: Socket) => remember(this.#carriers, socket))
  }

  /** Answers one request of a connection after the other, as {@link Connection} does, also of who does not wait. */
  #afterOthers({ socket }: IncomingMessage, response: ServerResponse, begin: () => void): void {
    const before = this.#newest.get(socket)
    this.#newest.set(socket, response)
    if (before === undefined || before.writableFinished) return begin()
    before.once('close', () => setImmediate(() => socket.writable && begin()))
  }

  /** Opens the port; rejects when it cannot be had. */
  async listen(port: number, host: string): Promise<AddressInfo> {
    await new Promise<void>((resolve, reject) => {
      this.#front.once('error', reject)
      this.#front.listen(port, host, () => {
        this.#front.off('error', reject)
        resolve()
      })
    })
    return this.#front.address() as AddressInfo
  }

  /** Ends all connections as a server does that shuts down: idle ones at once, the others after their answers. */
  disconnect(): void {
    const busy = new Set<Socket | null>()
    for (const response of this.#answers) {
      const { socket } = response
      busy.add(socket)
      if (response.headersSent) response.once('close', () => socket?.end())
      else response.shouldKeepAlive = false
    }
    for (const connection of this.#connections) {
      if (!connection.isNodes) connection.finish()
      else if (!busy.has(connection.socket)) connection.socket.destroy()
    }
    for (const session of this.#sessions) session.close()
  }

  /** Frees the port and breaks what is left of the connections. */
  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => this.#front.close(() => resolve()))
    this.#http1.close()
    for (const { socket } of this.#connections) socket.destroy()
    for (const socket of this.#carriers) socket.destroy()
    for (const session of this.#sessions) session.destroy()
    await closed
  }
}

/** Keeps what is open in `all` until it is closed. */
function remember<T extends EventEmitter>(all: Set<T>, one: T): void {
  all.add(one)
  one.once('close', () => all.delete(one))
}

/** Longer headers are answered 431 (`pkg/server/secure_serving.go: MaxHeaderBytes`, and what Go's server adds). */
const MAX_HEADER_BYTES = 1024 * 1024 + 4096
/** Most requests that a connection over HTTP/2 may have open (`pkg/server/secure_serving.go: MaxConcurrentStreams`). */
const MAX_STREAMS = 100
/** Hardly a body is larger: each is sent without waiting (`pkg/server/secure_serving.go: resourceBody99Percentile`). */
const MOST_BODIES_BYTES = 256 * 1024

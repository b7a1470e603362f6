import http, { type Agent, type ClientRequestArgs } from 'node:http'
import https from 'node:https'
import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import { ownError } from '../../lib/caller-stack.ts'
import type { Clock } from '../../lib/clock.ts'
import { codedError } from '../../lib/coded-error.ts'
import { copyError } from '../../lib/copy-error.ts'
import { abortable } from '../../lib/deadline.ts'
import { type Instant, elapsedMs, instantNow } from '../../lib/instant.ts'
import { onAbort } from '../../lib/signal.ts'
import { isStreamUrl } from '../../protocol/request-path.ts'
import { markUnsent } from '../../failures/unsent.ts'
import { BodyReader } from './body-reader.ts'
import { expectResponse } from './dead-connection.ts'
import { dial, dialProxy, register } from './dial.ts'
import { networkClock, pollNetwork } from './event-loop.ts'
import { Http2Connection } from './http2-connection.ts'
import { MAX_RESPONSE_HEADER_BYTES, READ_AHEAD_BYTES } from './limits.ts'
import { isSocks, proxyHeaders } from './proxy.ts'
import { ReplicaComparison } from './replica-comparison.ts'
import { resetConnection } from './tcp-reset.ts'
import type { HttpRequest, HttpResponse, Pool, Route } from './types.ts'

/** Idle HTTP/1.1 connections are closed after this time, because many servers close them after 5 seconds. */
const IDLE_TIMEOUT_MS = 4000

/** Limits how often a refused request is sent again, in case the server refuses every request. */
const MAX_ATTEMPTS = 30

/**
 * A request gets a new connection after this many shared connections have refused it. Shared connections can fail
 * repeatedly, because the API server closes an HTTP/2 connection whenever any request on it gets a 401. The first
 * request on a new connection is always processed.
 */
const MAX_LOST_CONNECTIONS = 2

/** Cancels an HTTP/1.1 request, before it is written, because its new connection negotiated HTTP/2. */
class NegotiatedHttp2 extends Error {
  readonly connection: Http2Connection

  constructor(connection: Http2Connection) {
    super()
    this.connection = connection
  }
}

/** Carries the abort signal as `dialSignal`, because Node removes `signal` from the options that an agent receives. */
type DialOptions = ClientRequestArgs & { readonly dialSignal?: AbortSignal | undefined }

/**
 * HTTP/2 and HTTP/1.1 connections to one origin. Every connection starts from an `http.request()`, so libraries that
 * mock that function see a request before it touches the network.
 */
export class SocketPool implements Pool {
  readonly #route: Route
  readonly #clock: Clock
  readonly #module: typeof http | typeof https
  /** The HTTP proxy for an `http://` origin. It forwards requests directly, without a CONNECT tunnel. */
  readonly #forwardProxy: URL | undefined
  readonly #agent: Agent
  /**
   * Gives each watch or followed log a new HTTP/1.1 connection. A buffering proxy withholds even a stream's headers, so
   * on a reused connection it could not be told from a dead peer.
   */
  readonly #streamAgent: Agent
  readonly #http2 = new Set<Http2Connection>()
  readonly #comparison = new ReplicaComparison({
    open: (signal) => this.#open(signal),
    replace: (slow, faster) => {
      this.#http2.add(faster).delete(slow)
      slow.close()
    },
  })
  readonly #idleSince = new WeakMap<object, Instant>()
  /** The pending connection attempt. Other requests wait for it, because they can share an HTTP/2 connection. */
  #negotiation: Promise<unknown> | undefined
  #expectsHttp2: boolean
  #isAgentWrapped = false

  constructor(route: Route, clock: Clock) {
    const isSecure = route.origin.protocol === 'https:'
    this.#route = route
    this.#clock = clock
    this.#module = isSecure ? https : http
    this.#expectsHttp2 = isSecure
    this.#forwardProxy = !isSecure && route.proxy && !isSocks(route.proxy) ? route.proxy : undefined
    this.#agent = this.#createAgent()
    this.#streamAgent = Object.assign(this.#createAgent(), { keepSocketAlive: () => false })
  }

  async send(request: HttpRequest): Promise<HttpResponse> {
    // Process pending socket events first, so that a closed connection is not reused. A write that failed on a closed
    // connection could not safely be retried.
    if (this.#http2.size > 0 || this.#idleSockets().length > 0) await pollNetwork()
    let lostConnections = 0
    let failedNegotiations = 0
    for (let attempts = 0; attempts < MAX_ATTEMPTS;) {
      request.signal?.throwIfAborted()
      this.#checkForPause()
      const mayShare = lostConnections < MAX_LOST_CONNECTIONS
      const connection = mayShare ? [...this.#http2].find((each) => each.canSend(request)) : undefined
      const pending = mayShare && !connection ? this.#pendingConnection() : undefined
      if (pending) {
        await abortable(pending, request.signal).catch((error: unknown) => {
          // The pending connection may be hanging. Forget it after an abort, so that a retry does not wait for it
          // again.
          if (request.signal?.aborted) this.#negotiation = undefined
          // Another request's connection failed. Try once more, because a load balancer may choose a healthy replica.
          else if (++failedNegotiations === 1) return
          // This request only waited for a connection, so mark its error as unsent. Mark a copy: the request that
          // opened the connection gets the same error object, and that request may have been sent.
          throw request.signal?.aborted ? error : markUnsent(ownError(copyError(error as Error)))
        })
        continue
      }
      const response = await (connection ? connection.send(request) : this.#sendThroughAgent(request))
      if (response) return response
      attempts++
      if (connection && !connection.hasCapacity) lostConnections++
    }
    throw markUnsent(codedError('ECONNREFUSED', 'the server keeps refusing the request'))
  }

  close(): void {
    for (const connection of this.#http2) connection.close()
    this.#closeIdleSockets()
  }

  /** Checks for connections that went stale while the process was paused, because their timers may not have fired yet. */
  #checkForPause(): void {
    for (const { health } of this.#http2) health.verifyIfPaused()
    const now = instantNow(networkClock)
    for (const socket of this.#idleSockets()) {
      if (elapsedMs(this.#idleSince.get(socket) ?? now, now) >= IDLE_TIMEOUT_MS) socket.destroy()
    }
  }

  /** Settles when a connection that is being opened or verified may have become usable. */
  #pendingConnection(): Promise<unknown> | undefined {
    const pending = [this.#negotiation, ...[...this.#http2].map(({ health }) => health.verification)].filter(Boolean)
    return pending.length > 0 ? Promise.race(pending) : undefined
  }

  /** Uses an idle HTTP/1.1 connection, or a new one of either protocol. */
  async #sendThroughAgent(request: HttpRequest): Promise<HttpResponse | undefined> {
    try {
      return await this.#sendHttp1(request)
    } catch (error) {
      if (!(error instanceof NegotiatedHttp2)) throw error
      request.signal?.throwIfAborted()
      return error.connection.sendFirst(request)
    }
  }

  #sendHttp1({ url, method, headers, body, signal }: HttpRequest): Promise<HttpResponse> {
    const proxy = this.#forwardProxy
    const forwarding = proxy && { path: url.href, headers: { ...headers, ...proxyHeaders(proxy) } }
    const options: DialOptions = {
      agent: isStreamUrl(url.href) ? this.#streamAgent : this.#agent,
      method,
      headers,
      maxHeaderSize: MAX_RESPONSE_HEADER_BYTES,
      dialSignal: signal,
      ...forwarding,
    }
    return new Promise((resolve, reject) => {
      const request = this.#module.request(url.href, options)
      // By default, Node silently drops the headers after the first thousand.
      request.maxHeadersCount = 0
      this.#isAgentWrapped = Reflect.get(request, 'agent') !== options.agent
      const onDead = (error: Error): void => {
        this.#closeIdleSockets()
        // Reject before the reset, or the caller would get "socket hang up" instead of the timeout.
        reject(error)
        // Clear the flag, or Deno would resend the request when its reused socket fails.
        request.reusedSocket = false
        if (request.socket) resetConnection(request.socket)
        request.destroy(error)
      }
      const cancelTimer = request.reusedSocket ? expectResponse(this.#clock, method, url.href, onDead) : undefined
      const removeAbortListener = onAbort(signal, () => request.destroy())
      const stopWaiting = (): void => {
        cancelTimer?.()
        removeAbortListener()
      }
      request.on('error', (error) => {
        stopWaiting()
        reject(error)
      })
      request.on('upgrade', (_, socket) => {
        socket.destroy()
        stopWaiting()
        reject(codedError('HPE_INVALID_STATUS', 'the server switched protocols without being asked to'))
      })
      request.on('response', (message) => {
        stopWaiting()
        resolve({
          status: message.statusCode!,
          statusText: message.statusMessage,
          headers: message.headers,
          body: new BodyReader(message, signal, {
            // Read far ahead, because a connection reset discards the data that is still in the socket's buffers.
            readAheadBytes: READ_AHEAD_BYTES,
            isComplete: () => message.complete || message.readableEnded,
          }),
        })
      })
      // Pass the body as a Buffer. With a string, Node would encode the headers as UTF-8 too.
      request.end(body === undefined ? undefined : Buffer.from(body))
    })
  }

  #createAgent(): Agent {
    const agent: Agent = new this.#module.Agent({ keepAlive: true, timeout: IDLE_TIMEOUT_MS })
    // Before Bun 1.4, an HTTPS agent lacks this method.
    if (!agent.createConnection && process.versions['bun']) {
      const problem = `connect: HTTPS needs Bun 1.4 or later, and this is ${process.versions['bun']}`
      throw ownError(new TypeError(`${problem}. Run "bun upgrade"`))
    }
    const keepSocketAlive = agent.keepSocketAlive.bind(agent)
    agent.keepSocketAlive = (socket) => {
      this.#idleSince.set(socket, instantNow(networkClock))
      return keepSocketAlive(socket)
    }
    const connectDirectly = agent.createConnection.bind(agent)
    agent.createConnection = (options: DialOptions, callback) => {
      // nock and msw 2 wrap the agent, and need a socket synchronously to pass a request through.
      if (this.#isAgentWrapped && !this.#route.proxy) {
        return register(this.#route, connectDirectly({ ...options, ...this.#route.tls })!)
      }
      this.#connect(options.dialSignal).then(
        (socket) => callback!(null, socket),
        (error: Error) => callback!(options.dialSignal?.aborted ? error : markUnsent(error), undefined as never),
      )
      return undefined
    }
    return agent
  }

  #connect(signal: AbortSignal | undefined): Promise<Socket> {
    if (this.#forwardProxy) return dialProxy(this.#forwardProxy, this.#route, signal)
    const connecting = this.#negotiate(signal)
    const negotiation = connecting
      .catch((error: unknown) => {
        if (error instanceof NegotiatedHttp2) return abortable(error.connection.ready, signal)
        throw error
      })
      .catch((error: unknown) => {
        // Pass a network failure on to the requests that wait for this connection. Do not pass on this caller's abort.
        if (!signal?.aborted) throw error
      })
      .finally(() => {
        if (this.#negotiation === negotiation) this.#negotiation = undefined
      })
    negotiation.catch(() => {})
    if (this.#expectsHttp2) this.#negotiation = negotiation
    return connecting
  }

  async #negotiate(signal: AbortSignal | undefined): Promise<Socket> {
    const opened = await this.#open(signal)
    this.#expectsHttp2 = opened instanceof Http2Connection
    if (!(opened instanceof Http2Connection)) return opened
    this.#http2.add(opened)
    throw new NegotiatedHttp2(opened)
  }

  /** Opens a connection without adding it to the pool. Returns the bare socket if the server has chosen HTTP/1.1. */
  async #open(signal: AbortSignal | undefined): Promise<Http2Connection | Socket> {
    // List HTTP/1.1 first, because MSW has no HTTP/2 and picks the first protocol. Real servers use their own order.
    const protocols = process.env['DISABLE_HTTP2'] ? ['http/1.1'] : ['http/1.1', 'h2']
    const socket = await dial(this.#route, protocols, signal)
    if ((socket as TLSSocket).alpnProtocol !== 'h2') return socket
    const connection: Http2Connection = new Http2Connection(this.#route.origin, socket, {
      // Verify every connection, because a failed load balancer or NAT silences all of them at once.
      onAbandoned: () => this.#http2.forEach(({ health }) => health.verify()),
      onSlowRead: (request, ended) => void this.#comparison.run(connection, request, ended),
      onClose: () => void this.#http2.delete(connection),
    })
    return connection
  }

  #idleSockets(): Socket[] {
    return Object.values(this.#agent.freeSockets).flatMap((sockets) => sockets ?? [])
  }

  #closeIdleSockets(): void {
    for (const socket of this.#idleSockets()) socket.destroy()
  }
}

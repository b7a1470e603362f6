import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { Interceptor, RequestController } from '@mswjs/interceptors'
import { SocketInterceptor } from '@mswjs/interceptors/net'
import type { Connection } from '../connection.ts'
import type { HttpClients, SocketAddress } from './http-clients.ts'
import { onConnectionFirst, type ConnectionEvent } from './interceptors-internals.ts'
import { resourcesOf } from './node-internals.ts'
import { ignoreRealServer } from './shared-connection.ts'

interface SocketConnection extends Connection {
  /**
   * Returns the address that the client connected to. If the client tunnels through a proxy, this is the tunnel's
   * target.
   */
  readonly address: () => SocketAddress
  /** Records a new request, whose controller later shows whether it passed through. */
  onRequest(request: RequestController): void
}

const REQUEST_LINE = /^\S+ \S+ HTTP\/1\./

const tracked = new WeakSet<Socket>()
let parsing: SocketConnection | undefined

/**
 * Returns the connection whose data MSW is parsing. MSW emits its `request` event synchronously while parsing, so a
 * listener for that event can call this function to find the request's connection.
 */
export function currentConnection(): SocketConnection | undefined {
  return parsing
}

/** Whether a client's socket was opened while {@link trackSockets} was active, which means that MSW intercepts it. */
export function isTracked(socket: Socket): boolean {
  return tracked.has(socket)
}

/** Tracks the sockets that MSW intercepts. Returns a function that stops tracking. */
export function trackSockets(clients: HttpClients): () => void {
  return onConnectionFirst((event) => {
    // `event.socket` is MSW's server-side view of the socket. Its chainable methods return the client's socket, so this
    // call to once() also provides that socket.
    const clientSocket = event.socket.once('close', () => release(event.socket))
    tracked.add(clientSocket)
    clients.onConnection(clientSocket, event.connectionOptions)
    track(event, () => clients.socketPathOf(clientSocket))
    void connectUnlessHttp(event, () => clients.mayOwn(clientSocket))
  })
}

/**
 * Connects a socket to the real network unless it belongs to an HTTP/1 client. Left alone, MSW would fake the `connect`
 * event, which breaks HTTP/2 and hides refused connections. MSW keeps parsing the data, so a later HTTP request on the
 * socket is still intercepted.
 */
async function connectUnlessHttp({ socket, controller }: ConnectionEvent, isHttpClient: () => boolean): Promise<void> {
  let hasSentRequest = false
  socket.once('data', (chunk) => (hasSentRequest = REQUEST_LINE.test(String(chunk))))
  // Wait for exactly one microtask. By then, node:http has assigned the socket to its request and any early writes have
  // arrived, but MSW has not yet faked the `connect` event.
  await Promise.resolve()
  // MSW's HTTP parser is always listening. A second listener means that the test suite mocks TCP connections itself.
  const isMocked = Interceptor.singleton(SocketInterceptor).listenerCount('connection') > 1
  if (hasSentRequest || isMocked || isHttpClient()) return
  if (controller.readyState === PENDING && !socket.destroyed) controller.passthrough()
}

/** The value of `SocketController.PENDING`, copied here because @mswjs/interceptors does not export that class. */
const PENDING = 0

function track({ socket, controller }: ConnectionEvent, socketPath: () => SocketAddress['path']): void {
  let latest: RequestController | undefined
  let hasPassedThrough = false
  const connection: SocketConnection = {
    onRequest(request) {
      hasPassedThrough ||= latest?.readyState === RequestController.PASSTHROUGH
      latest = request
      if (hasPassedThrough) ignoreRealServer(controller, request)
    },
    address: () => ({ ...controller.connectionOptions, path: socketPath() }),
    unreadBytes: () => socket.readableLength,
    destroy: (error) => void socket.destroy(error),
    async upgrade(headers, session) {
      const { upgradeSocket } = await import('../../node/websocket-upgrade.ts')
      if (socket.destroyed) return session.onClose()
      controller.claim()
      const closed = new Promise((resolve) => socket.once('close', resolve))
      upgradeSocket({ method: 'GET', headers }, serverEnd(socket), Buffer.alloc(0), session)
      await closed
    },
  }
  socket.prependListener('data', () => {
    parsing = connection
    void Promise.resolve().then(() => (parsing = undefined))
  })
}

/**
 * Closes a socket's native handle and idle timer. After a mocked response, `socket.destroy()` leaves both open, which
 * prevents the mock server from being garbage collected.
 */
function release(socket: Socket): void {
  for (const resource of resourcesOf(socket)) resource.close()
}

/**
 * Creates the server's end of the connection as a separate stream, for the `ws` package. `ws` cannot use MSW's
 * server-side socket directly, because that socket shares its stream state with the client's socket.
 */
function serverEnd(socket: Socket): Duplex {
  const end = new Duplex({
    read: () => undefined,
    write: (chunk: Buffer, _encoding, done) => void socket.write(chunk, () => done()),
    final: (done) => void socket.end(() => done()),
    destroy(error, done) {
      if (!this.writableEnded) socket.end()
      done(error)
    },
  })
  // Forward the client's `data`, `finish` and `close` events one microtask later. Unlike a real client, an intercepted
  // one can reply synchronously during a write, and `ws` would then leave its close timer running.
  const later = (callback: () => unknown): void => void Promise.resolve().then(callback)
  socket.on('data', (chunk) => later(() => end.push(chunk)))
  socket.once('finish', () => later(() => end.push(null)))
  socket.once('close', () => later(() => end.destroy()))
  return end
}

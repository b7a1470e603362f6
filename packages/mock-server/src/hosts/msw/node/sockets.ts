import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { Interceptor } from '@mswjs/interceptors'
import { SocketInterceptor } from '@mswjs/interceptors/net'
import type { Connection } from '../connection.ts'
import type { HttpClients, SocketAddress } from './http-clients.ts'
import { onConnectionFirst, type ConnectionEvent } from './interceptors-internals.ts'
import { resourcesOf } from './node-internals.ts'

interface SocketConnection extends Connection {
  /** The peer, or the target of the tunnel if the peer is a proxy. */
  readonly address: () => SocketAddress
}

const REQUEST_LINE = /^\S+ \S+ HTTP\/1\./

const tracked = new WeakSet<Socket>()
let parsing: SocketConnection | undefined

/** The connection whose data is being parsed. MSW emits a request synchronously from there. */
export function currentConnection(): SocketConnection | undefined {
  return parsing
}

/** Whether a client's socket was opened under our interception. */
export function isTracked(socket: Socket): boolean {
  return tracked.has(socket)
}

/** Follows the sockets that MSW intercepts. Returns the function that stops it. */
export function trackSockets(clients: HttpClients): () => void {
  return onConnectionFirst((event) => {
    // The event has the server's view of the socket, whose chainable methods return the client's.
    const clientSocket = event.socket.once('close', () => release(event.socket))
    tracked.add(clientSocket)
    clients.onConnection(clientSocket, event.connectionOptions)
    track(event, () => clients.socketPathOf(clientSocket))
    void connectUnlessHttp(event, () => clients.mayOwn(clientSocket))
  })
}

/**
 * MSW fakes `connect` to make a client send its request, which breaks HTTP/2 and hides refused connections. Other
 * clients get a real connection instead. MSW keeps parsing it, so a later HTTP request is still intercepted.
 */
async function connectUnlessHttp({ socket, controller }: ConnectionEvent, isHttpClient: () => boolean): Promise<void> {
  let hasSentRequest = false
  socket.once('data', (chunk) => (hasSentRequest = REQUEST_LINE.test(String(chunk))))
  // By then node:http has assigned the socket and early writes have arrived, but MSW has not yet faked `connect`.
  await Promise.resolve()
  // One listener is MSW's HTTP parser. Another means that the suite mocks TCP itself.
  const isMocked = Interceptor.singleton(SocketInterceptor).listenerCount('connection') > 1
  if (hasSentRequest || isMocked || isHttpClient()) return
  if (controller.readyState === PENDING && !socket.destroyed) controller.passthrough()
}

/** `SocketController.PENDING`. The class is not exported. */
const PENDING = 0

function track({ socket, controller }: ConnectionEvent, socketPath: () => SocketAddress['path']): void {
  const connection: SocketConnection = {
    address: () => ({ ...controller.connectionOptions, path: socketPath() }),
    unreadBytes: () => socket.readableLength,
    destroy: (error) => void socket.destroy(error),
    async upgrade(headers, session) {
      const { upgradeSocket } = await import('../../node/websocket-upgrade.ts')
      if (socket.destroyed) return session.onClose()
      controller.claim()
      upgradeSocket({ method: 'GET', headers }, serverEnd(socket), Buffer.alloc(0), session)
    },
  }
  socket.prependListener('data', () => {
    parsing = connection
    void Promise.resolve().then(() => (parsing = undefined))
  })
}

/** Once MSW has responded on a socket, destroying it leaves the native handle and idle timer, which retain the server. */
function release(socket: Socket): void {
  for (const resource of resourcesOf(socket)) resource.close()
}

/** MSW's view shares its stream state with the client, so `ws` gets a stream of its own. */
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
  // The client can reply from within a write. A real socket never does, and ws would leave its close timer running.
  const later = (callback: () => unknown): void => void Promise.resolve().then(callback)
  socket.on('data', (chunk) => later(() => end.push(chunk)))
  socket.once('finish', () => later(() => end.push(null)))
  socket.once('close', () => later(() => end.destroy()))
  return end
}

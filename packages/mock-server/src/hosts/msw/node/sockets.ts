import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { Interceptor } from '@mswjs/interceptors'
import { SocketInterceptor } from '@mswjs/interceptors/net'
import type { Connection } from '../connection.ts'
import { symbolProperty } from './symbol-property.ts'

/** Follows the sockets that MSW intercepts. */
export interface SocketTracker {
  /** The connection whose data is being parsed. MSW emits a request synchronously from there. */
  readonly current: () => Connection | undefined
  readonly stop: () => void
}

export function trackSockets(): SocketTracker {
  const stopped = new AbortController()
  // A hook, because listeners run one microtask apart: either this one or MSW's own would miss the first write.
  Interceptor.singleton(SocketInterceptor)['emitter'].hooks.on(
    'beforeEmit',
    ({ socket, controller }) => track(socket, () => controller.claim()),
    { signal: stopped.signal },
  )
  return { current: () => parsing, stop: () => stopped.abort() }
}

const tracked = new WeakSet<Socket>()
let parsing: Connection | undefined

/** @param socket the server's view of the client's socket */
function track(socket: Socket, claim: () => void): void {
  if (tracked.has(socket)) return
  tracked.add(socket)
  const connection: Connection = {
    unreadBytes: () => socket.readableLength,
    async upgrade(headers, session) {
      const { upgradeSocket } = await import('../../node/websocket-upgrade.ts')
      if (socket.destroyed) return session.onClose()
      claim()
      upgradeSocket({ method: 'GET', headers }, serverEnd(socket), Buffer.alloc(0), session)
    },
  }
  socket.prependListener('data', () => {
    parsing = connection
    void Promise.resolve().then(() => (parsing = undefined))
  })
  socket.once('close', () => release(socket))
}

/** Once MSW has responded on a socket, destroying it leaves the native handle and idle timer, which retain the server. */
function release(socket: Socket): void {
  const handle = Reflect.get(socket, '_handle') as { close(): void } | null
  const timer = symbolProperty(socket, 'timeout') as NodeJS.Timeout | null | undefined
  handle?.close()
  timer?.close()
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

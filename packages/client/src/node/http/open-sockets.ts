import type { Duplex } from 'node:stream'
import { closedError } from '../../api/transport/lifetime.ts'

/** The connections of one client, including its WebSockets and those that were opened with an earlier certificate. */
export class OpenSockets {
  readonly #sockets = new Set<Duplex>()
  #isClosed = false

  throwIfClosed(): void {
    if (this.#isClosed) throw closedError()
  }

  /** Tracks a socket and returns it. If the client has closed meanwhile, this destroys the socket and throws. */
  add<Socket extends Duplex>(socket: Socket): Socket {
    if (this.#isClosed) socket.destroy()
    this.throwIfClosed()
    this.#sockets.add(socket)
    return socket.once('close', () => this.#sockets.delete(socket))
  }

  /** Destroys every connection. Their pools and timers end with them. */
  async close(): Promise<void> {
    this.#isClosed = true
    const destroy = (socket: Duplex): Promise<unknown> =>
      new Promise((resolve) => socket.once('close', resolve).destroy())
    await Promise.all([...this.#sockets].map(destroy))
  }
}

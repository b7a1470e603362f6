import { once } from 'node:events'
import { type Socket, connect, createServer } from 'node:net'

export interface Balancer {
  /** Discards everything that the backends send on the open connections. New connections work. */
  dropResponses(): void
  /** Closes the open connections. */
  disconnect(): void
  stop(): Promise<void>
}

/** A TCP balancer without health checks. It drops a connection whose backend is down. */
export async function startBalancer(port: number, backends: readonly string[]): Promise<Balancer> {
  const open = new Set<Socket>()
  let turn = 0
  const balancer = createServer({ noDelay: true }, (socket) => {
    const { hostname: host, port: backendPort } = new URL(backends[turn++ % backends.length]!)
    const backend = connect({ host, port: Number(backendPort), noDelay: true })
    open.add(backend)
    socket.on('error', () => {}).on('close', () => backend.destroy())
    backend.on('error', () => socket.destroy())
    backend.on('close', () => {
      open.delete(backend)
      socket.destroySoon()
    })
    socket.pipe(backend).pipe(socket)
  })
  await once(balancer.listen(port, '127.0.0.1'), 'listening')
  const disconnect = (): void => {
    for (const backend of open) backend.destroy()
  }
  return {
    disconnect,
    dropResponses() {
      for (const backend of open) backend.unpipe().resume()
    },
    async stop() {
      disconnect()
      await once(balancer.close(), 'close')
    },
  }
}

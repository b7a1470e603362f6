import { once } from 'node:events'
import { type AddressInfo, type Socket, connect, createServer } from 'node:net'

/** Forwards TCP connections on loopback, like a load balancer that can fail. */
export interface TcpRelay {
  readonly port: number
  /** The clients' connections. */
  readonly connections: Socket[]
  /** Silently drops all traffic on the open connections. Resolves when a client next sends on one. */
  dropTraffic(): Promise<void>
  close(): void
}

export async function startRelay(port: number): Promise<TcpRelay> {
  const connections: Socket[] = []
  const upstreams: Socket[] = []
  const relay = createServer({ noDelay: true }, (socket) => {
    const upstream = connect({ port, host: '127.0.0.1', noDelay: true }).on('error', () => {})
    upstreams.push(upstream)
    connections.push(socket.on('error', () => {}).on('close', () => upstream.destroy()))
    socket.pipe(upstream).pipe(socket)
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  return {
    port: (relay.address() as AddressInfo).port,
    connections,
    dropTraffic: () =>
      new Promise((resolve) => {
        for (const socket of [...connections, ...upstreams]) socket.unpipe().resume()
        for (const socket of connections) socket.on('data', () => resolve())
      }),
    close() {
      for (const socket of connections) socket.destroy()
      relay.close()
    },
  }
}

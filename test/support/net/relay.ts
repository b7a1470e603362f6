import { type AddressInfo, type Socket, connect, createServer } from 'node:net'
import { listenOnLoopback } from './listen.ts'

/** Forwards TCP connections to a port on loopback, like a load balancer that can fail. */
export class Relay {
  /** If true, the traffic of new connections is dropped. */
  isPartitioned = false
  /** The clients' connections, including closed ones. */
  readonly connections: Socket[] = []
  /** Maps each client whose traffic is still forwarded to its upstream connection. */
  readonly #forwarded = new Map<Socket, Socket>()
  readonly #server = createServer({ noDelay: true }, (client) => this.#accept(client))
  readonly #target: number

  constructor(target: number) {
    this.#target = target
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port
  }

  /** Returns the relay's port. */
  listen(): Promise<number> {
    return listenOnLoopback(this.#server)
  }

  /** Silently drops all traffic on the open connections. Resolves when a client next sends on one. */
  dropTraffic(): Promise<void> {
    for (const client of this.#forwarded.keys()) this.#silence(client)
    return new Promise((resolve) => {
      for (const client of this.connections) client.once('data', () => resolve())
    })
  }

  /** Closes the open connections. New connections work. */
  disconnect(): void {
    for (const client of this.connections) client.destroy()
  }

  close(): void {
    this.disconnect()
    this.#server.close()
  }

  #accept(client: Socket): void {
    const upstream = connect({ port: this.#target, host: '127.0.0.1', noDelay: true })
    this.connections.push(client)
    this.#forwarded.set(client, upstream)
    upstream.on('error', () => this.#forwarded.has(client) && client.destroy())
    // Ignore errors, because a "close" event follows each.
    client.on('error', () => {})
    client.on('close', () => {
      upstream.destroy()
      this.#forwarded.delete(client)
    })
    client.pipe(upstream).pipe(client)
    if (this.isPartitioned) this.#silence(client)
  }

  #silence(client: Socket): void {
    for (const socket of [client, this.#forwarded.get(client)!]) socket.unpipe().resume()
    this.#forwarded.delete(client)
  }
}

export async function startRelay(target: number): Promise<Relay> {
  const relay = new Relay(target)
  await relay.listen()
  return relay
}

import { once } from 'node:events'
import { type AddressInfo, type Socket, connect, createServer } from 'node:net'

/** Forwards TCP connections to a port on loopback, and can drop their bytes without closing them. */
export class Relay {
  /** If true, the traffic of new connections is dropped too. */
  isPartitioned = false
  readonly #server = createServer({ noDelay: true }, (client) => this.#accept(client))
  readonly #connections = new Set<{ readonly client: Socket; isSilent: boolean }>()
  readonly #target: number

  constructor(target: number) {
    this.#target = target
  }

  /** Returns the relay's port. */
  async listen(): Promise<number> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening')
    return (this.#server.address() as AddressInfo).port
  }

  /** Drops all further traffic on the open connections, as a NAT does after it has forgotten them. */
  silence(): void {
    for (const connection of this.#connections) connection.isSilent = true
  }

  close(): void {
    this.#server.close()
    for (const { client } of this.#connections) client.destroy()
  }

  #accept(client: Socket): void {
    const server = connect({ port: this.#target, host: '127.0.0.1', noDelay: true })
    const connection = { client, isSilent: this.isPartitioned }
    this.#connections.add(connection)
    client.on('data', (bytes) => connection.isSilent || server.write(bytes))
    server.on('data', (bytes) => connection.isSilent || client.write(bytes))
    server.on('close', () => connection.isSilent || client.destroy())
    client.on('close', () => {
      server.destroy()
      this.#connections.delete(connection)
    })
    // Ignore errors, because a "close" event follows each.
    for (const socket of [client, server]) socket.on('error', () => {})
  }
}

// Round-robin balancers without sockets, so that a fake clock controls every delay.
import type { Handler } from './network.ts'

export const BALANCING = ['connection', 'request'] as const

export type Balancing = (typeof BALANCING)[number]

const CONNECTION_HEADER = 'x-connection'

interface Connection {
  readonly replica: Handler
  destroy(): void
}

/**
 * By connection, it also models the client's HTTP/1.1 pool. Like Node's agent, that reuses the connection that became
 * idle last, and opens another only if all are busy.
 */
export class Balancer {
  /** Named as in Node's agent, so that the axios adapter can close an idle connection. */
  readonly freeSockets: { readonly idle: Connection[] } = { idle: [] }
  readonly #by: Balancing
  readonly #replicas: readonly Handler[]
  readonly #connections: Connection[] = []

  constructor(by: Balancing, replicas: readonly Handler[]) {
    this.#by = by
    this.#replicas = replicas
  }

  readonly handle: Handler = async (request) => {
    const connection = this.freeSockets.idle.pop() ?? this.#connect()
    const response = await connection.replica(request)
    if (this.#by === 'connection') this.freeSockets.idle.push(connection)
    response.headers.set(CONNECTION_HEADER, String(this.#connections.indexOf(connection)))
    return response
  }

  /** Returns the connection that delivered a response with these headers. */
  socketOf(headers: Readonly<Record<string, unknown>>): Connection | undefined {
    return this.#connections[Number(headers[CONNECTION_HEADER])]
  }

  #connect(): Connection {
    const { idle } = this.freeSockets
    const connection: Connection = {
      replica: this.#replicas[this.#connections.length % this.#replicas.length]!,
      destroy: () => void idle.splice(idle.indexOf(connection), 1),
    }
    this.#connections.push(connection)
    return connection
  }
}

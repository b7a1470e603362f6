import type { Agent, ClientRequest } from 'node:http'
import type { Socket } from 'node:net'
import { subscribeAll } from '../../diagnostics.ts'

export interface SocketAddress {
  readonly host?: string | null | undefined
  readonly port?: number | string | null | undefined
  /** The path of a Unix socket or named pipe. */
  readonly path?: string | null | undefined
}

interface UndiciConnect {
  readonly connectParams: Pick<URL, 'hostname' | 'port' | 'protocol'>
}

type NodeRequest = ClientRequest & { readonly socketPath?: string; readonly agent?: Agent }

/**
 * Determines whether a new socket belongs to an HTTP/1 client, before the socket has sent any data that reveals its
 * protocol.
 */
export class HttpClients {
  /** undici's connection attempts that have no known socket yet. */
  readonly #attempts = new Set<UndiciConnect['connectParams']>()
  readonly #requestsWithoutSocket = new Set<NodeRequest>()
  readonly #sockets = new WeakMap<Socket, SocketAddress>()

  /** Starts observing undici and node:http. Returns a function that stops observing. */
  start(): () => void {
    const onAttemptEnd = ({ connectParams }: UndiciConnect): void => void this.#takeAttempt(addressOf(connectParams))
    return subscribeAll({
      'undici:client:beforeConnect': ({ connectParams }: UndiciConnect) => this.#attempts.add(connectParams),
      'undici:client:connected': (message: UndiciConnect & { socket: Socket }) => {
        if (!this.#sockets.has(message.socket)) onAttemptEnd(message)
      },
      'undici:client:connectError': onAttemptEnd,
      'http.client.request.created': ({ request }: { request: NodeRequest }) => this.#follow(request),
    })
  }

  onConnection(socket: Socket, options: SocketAddress & { readonly ALPNProtocols?: unknown }): void {
    // Treat a client that offers HTTP/1.1 as an HTTP/1 client, so that it does not negotiate HTTP/2, which MSW cannot
    // parse.
    const offersHttp1 = String(options.ALPNProtocols).includes('http/1.1')
    if (this.#takeAttempt(options) || offersHttp1) this.#sockets.set(socket, {})
  }

  /**
   * Whether a socket may belong to an HTTP/1 client. This is true for every socket while any HTTP/1 client is
   * connecting. The address cannot rule a socket out, because a custom agent or connector may dial another address,
   * such as a proxy's.
   */
  mayOwn(socket: Socket): boolean {
    if (this.#sockets.has(socket) || this.#attempts.size > 0) return true
    return [...this.#requestsWithoutSocket].some((request) => !request.destroyed && !isQueued(request))
  }

  /**
   * Returns the Unix socket path of the `node:http` request that uses this socket. MSW omits that path from the
   * connection options.
   */
  socketPathOf(socket: Socket): SocketAddress['path'] {
    return this.#sockets.get(socket)?.path
  }

  #follow(request: NodeRequest): void {
    this.#requestsWithoutSocket.add(request)
    request.once('close', () => this.#requestsWithoutSocket.delete(request))
    request.once('socket', (socket) => {
      this.#requestsWithoutSocket.delete(request)
      this.#sockets.set(socket, { path: request.socketPath })
    })
  }

  #takeAttempt({ host, port }: SocketAddress): boolean {
    for (const attempt of this.#attempts) {
      const address = addressOf(attempt)
      if (address.host === host && address.port === Number(port)) return this.#attempts.delete(attempt)
    }
    return false
  }
}

function addressOf({ hostname, port, protocol }: UndiciConnect['connectParams']): SocketAddress {
  return { host: hostname, port: Number(port || (protocol === 'https:' ? 443 : 80)) }
}

/** Whether the request is queued because its agent has reached `maxSockets`. */
function isQueued(request: NodeRequest): boolean {
  return Object.values(request.agent?.requests ?? {}).some((queue) => queue?.includes(request))
}

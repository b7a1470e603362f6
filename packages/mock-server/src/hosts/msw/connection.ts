import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { LOST_RESPONSE } from '../../control/faults/lost-response.ts'
import type { RequestHandler } from '../fetch.ts'
import { webSocketSession, withProtocolToken, type WebSocketSession } from '../websocket.ts'

/** The intercepted socket that carries a request. MSW does not expose this socket to handlers. */
export interface Connection {
  /** Response bytes that the client has not read yet. */
  readonly unreadBytes: () => number
  /** Closes the client's socket with this error. */
  destroy(error: Error): void
  /** Takes the socket away from MSW and runs a WebSocket session on it. Resolves when the socket has closed. */
  upgrade(headers: KubeRequest['headers'], session: WebSocketSession): Promise<void>
}

/** Maps each request to its socket. The map has entries only while `setupKubeServer()` intercepts in Node. */
export const connections: WeakMap<Request, Connection> = new WeakMap()

/**
 * Requests to the user's own HTTP server in the test process, at a path that the mock server also serves, such as
 * `/healthz`. The guard (guard/route.ts) does not block these requests, and a mock server without a `baseUrl` ignores them.
 */
export const applicationRequests: WeakSet<Request> = new WeakSet()

/**
 * Wraps a server so that a successful WebSocket handshake upgrades `connection`. A rejected handshake gets an HTTP
 * response.
 */
export function upgrading(server: RequestHandler, connection: Connection): RequestHandler {
  return {
    handleControl: (request) => server.handleControl(request),
    async handle(request) {
      const headers = withProtocolToken(request.headers)
      const response = await server.handle({ ...request, headers })
      const session = webSocketSession(headers, response)
      if (session === undefined) return response
      await connection.upgrade(headers, session)
      return LOST_RESPONSE
    },
  }
}

import type { KubeRequest } from '../../apiserver/wire/message.ts'
import type { RequestHandler } from '../fetch.ts'
import { webSocketSession, withProtocolToken, type WebSocketSession } from '../websocket.ts'

/** The intercepted socket under a request. MSW does not expose it to handlers. */
export interface Connection {
  /** Response bytes that the client has not read yet. */
  readonly unreadBytes: () => number
  /** Closes the client's socket with this error. */
  destroy(error: Error): void
  /** Takes the socket away from MSW and runs a WebSocket session on it. */
  upgrade(headers: KubeRequest['headers'], session: WebSocketSession): Promise<void>
}

/** The socket of each request. It has entries only while `setupKubeServer()` intercepts in Node. */
export const connections: WeakMap<Request, Connection> = new WeakMap()

/** Requests to an application server in the test process, at paths that look like Kubernetes paths, such as `/healthz`. */
export const applicationRequests: WeakSet<Request> = new WeakSet()

/** Wraps a server so that a successful WebSocket handshake upgrades `connection`. A rejected one gets an HTTP response. */
export function upgrading(server: RequestHandler, connection: Connection): RequestHandler {
  return {
    handleControl: (request) => server.handleControl(request),
    async handle(request) {
      const headers = withProtocolToken(request.headers)
      const response = await server.handle({ ...request, headers })
      const session = webSocketSession(headers, response)
      if (session === undefined) return response
      await connection.upgrade(headers, session)
      // Never settle, so that MSW neither responds nor passes the request through. MSW drops it when the socket closes.
      return new Promise(() => undefined)
    },
  }
}

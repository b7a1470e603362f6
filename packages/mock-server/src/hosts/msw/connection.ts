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

/** Filled only while `setupKubeServer()` intercepts in Node. */
export const connections: WeakMap<Request, Connection> = new WeakMap()

/** Requests to the test's own application that the default address and the guard would mistake for Kubernetes. */
export const applicationRequests: WeakSet<Request> = new WeakSet()

/** Wraps a server for a WebSocket handshake. A request that it rejects gets an ordinary response. */
export function upgrading(server: RequestHandler, connection: Connection): RequestHandler {
  return {
    handleControl: (request) => server.handleControl(request),
    async handle(request) {
      const headers = withProtocolToken(request.headers)
      const response = await server.handle({ ...request, headers })
      const session = webSocketSession(headers, response)
      if (session === undefined) return response
      await connection.upgrade(headers, session)
      // MSW must neither respond nor pass the request through. It drops the request when the socket closes.
      return new Promise(() => undefined)
    },
  }
}

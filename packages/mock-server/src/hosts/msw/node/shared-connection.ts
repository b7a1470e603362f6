import type { RequestController } from '@mswjs/interceptors'
import type { ConnectionEvent } from './interceptors-internals.ts'
import { asLastResponse } from './last-response.ts'

/**
 * Once a request has passed through, MSW ties its socket to the real server's connection. That server closes an idle
 * connection after a few seconds, which would break a later, mocked request. This function ignores the server, unless
 * `request` passes through too. A reset still reaches the client, because MSW cannot hold it back.
 */
export function ignoreRealServer(socket: ConnectionEvent['controller'], request: RequestController): void {
  const passthrough = request.passthrough.bind(request)
  const respondWith = request.respondWith.bind(request)
  socket.corkReads()
  request.passthrough = () => {
    socket.uncorkReads()
    return passthrough()
  }
  // Keep the client from reusing a socket whose real connection may have closed. Sending `Connection: close` to the real
  // server instead would cost every real request its connection, and MSW would rewrite the request's other headers.
  request.respondWith = (response) => respondWith(asLastResponse(response))
}

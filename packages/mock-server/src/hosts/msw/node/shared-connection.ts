import { FetchResponse, type RequestController } from '@mswjs/interceptors'
import { rawHeaders } from '../raw-headers.ts'
import type { ConnectionEvent } from './interceptors-internals.ts'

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
  request.respondWith = (response) => respondWith(asLastResponse(response))
}

/**
 * Keeps the client from reusing a socket whose real connection may have closed. Sending `Connection: close` to the real
 * server instead would cost every real request its connection, and MSW would rewrite the request's other headers.
 */
function asLastResponse(response: Response): Response {
  // Leave a network error and a protocol upgrade as they are.
  if (response.status < 200) return response
  // Copy the headers, which can be immutable. Their raw form keeps repeated ones apart, but can be incomplete.
  const headers = FetchResponse.parseRawHeaders([...rawHeaders(response)])
  for (const [name, value] of [...response.headers].filter(([each]) => !headers.has(each))) headers.append(name, value)
  headers.set('connection', 'close')
  const { body, status, statusText, url } = response
  return new FetchResponse(body, { status, statusText, url, headers })
}

import * as msw from 'msw'
import { isConnectionLost, LOST_RESPONSE } from '../../control/faults/lost-response.ts'
import { isOutageError, type OutageError } from '../../control/faults/outage-errors.ts'
import { connections } from './connection.ts'
import { rawHeaders } from './raw-headers.ts'

/**
 * Makes the client see a network error instead of an HTTP response. Simply rejecting would not work, because MSW turns
 * an ordinary error into a 500. `HttpResponse.error()` is only a fallback, because its error lacks a code such as
 * `ECONNRESET`, which clients need in order to retry.
 */
export function breakConnection(request: Request, error: unknown): Response {
  if (isOutageError(error)) return failWith(request, error)
  if (!isConnectionLost(error)) throw error
  if (!isOverSocket(request) || request.method === 'HEAD') return msw.HttpResponse.error()
  // Return a body that fails immediately. MSW then closes the socket before it writes the status line, so the client
  // sees a broken connection.
  return new msw.HttpResponse(new ReadableStream({ pull: (body) => body.error(error) }), {
    status: LOST_RESPONSE.status,
  })
}

function failWith(request: Request, error: OutageError): Response {
  const { cause } = error
  if (cause === undefined) return msw.HttpResponse.error()
  const connection = connections.get(request)
  if (connection !== undefined) {
    connection.destroy(cause)
    // The socket is closed, so this response only keeps MSW from sending the request to the network.
    return msw.HttpResponse.error()
  }
  // In the user's own MSW set-up, the socket is not accessible. Throw the socket error instead, because MSW passes an
  // error that has `code` and `errno` on to the client.
  if (isOverSocket(request)) throw cause
  // The real `fetch` rejects with an error whose `cause` is the socket error. msw 2 replaces `fetch` entirely, so throw
  // that outer error here. Copy `code` and `errno` onto it, so that MSW passes it on to the client.
  throw Object.assign(error, { code: cause.code, errno: cause.errno, syscall: cause.syscall })
}

/**
 * Whether a request was intercepted on a socket. Only such requests have a Host header. happy-dom hides that header, so
 * the raw headers are checked too.
 */
export function isOverSocket(request: Request): boolean {
  return request.headers.has('host') || rawHeaders(request).some((name) => name.toLowerCase() === 'host')
}

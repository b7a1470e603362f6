import * as msw from 'msw'
import { isConnectionLost, LOST_RESPONSE } from '../../control/lost-response.ts'
import { isOutageError, type OutageError } from '../../control/outage-errors.ts'
import { connections } from './connection.ts'
import { rawHeaders } from './raw-headers.ts'

/**
 * Fails a request without a status. MSW would turn an ordinary rejection into status 500. `HttpResponse.error()` sends
 * no status, but its error has no code such as `ECONNRESET`, which clients need in order to retry.
 */
export function breakConnection(request: Request, error: unknown): Response | Promise<never> {
  if (isOutageError(error)) return failWith(request, error)
  if (!isConnectionLost(error)) throw error
  if (!isOverSocket(request) || request.method === 'HEAD') return msw.HttpResponse.error()
  // Return a body that fails immediately. MSW then closes the socket before it writes the status, like a broken
  // connection.
  return new msw.HttpResponse(new ReadableStream({ pull: (body) => body.error(error) }), {
    status: LOST_RESPONSE.status,
  })
}

function failWith(request: Request, error: OutageError): Response | Promise<never> {
  const { cause } = error
  if (cause === undefined) return msw.HttpResponse.error()
  const connection = connections.get(request)
  if (connection !== undefined) {
    connection.destroy(cause)
    // Never settle, so that MSW neither responds nor passes the request through. MSW drops it when the socket closes.
    return new Promise(() => undefined)
  }
  // In the user's own MSW set-up, the socket is not accessible, so throw. MSW passes an error with `code` and `errno` on
  // to the client.
  if (isOverSocket(request)) throw cause
  // msw 2 replaces fetch itself, so throw the wrapping error that the real fetch would create for the socket's error.
  throw Object.assign(error, { code: cause.code, errno: cause.errno, syscall: cause.syscall })
}

/** Detects a socket by the Host header, which only such requests have. happy-dom hides it, so check the raw headers too. */
export function isOverSocket(request: Request): boolean {
  return request.headers.has('host') || rawHeaders(request).some((name) => name.toLowerCase() === 'host')
}

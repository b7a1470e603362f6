// Decides whether a network error proves that a write never reached the server.
//
// An error describes only the transport's last request. After a redirect, an earlier request may have applied the
// write. Our HTTP client for Node knows whether that happened, and marks its errors. For other transports,
// `repeats.ts` detects it. Detection requires Node, so elsewhere their errors prove nothing.
//
// Neither does a refused HTTP/2 stream, which a gateway may have forwarded, or a timeout during the wait for a
// connection. axios and client-node 1 also cannot show that a reset came during the TLS handshake.
import { nodeModule } from '../lib/platform.ts'
import { sharedState } from '../lib/shared-state.ts'
import { causeOf } from '../lib/timeout-error.ts'
import { tryRead } from '../lib/thrown.ts'

const CONNECT_CODES =
  /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT|ERR_SOCKET_CONNECTION_TIMEOUT|ERR_TLS_CERT_ALTNAME_INVALID|ERR_HTTP2_GOAWAY_SESSION)$|SELF_SIGNED|^UNABLE_TO_|^CERT_/
/**
 * Matches undici 8's errors for a request that a GOAWAY has declared unprocessed, or whose HEADERS frame could not be
 * sent after one. Earlier versions also fail processed requests at a GOAWAY, but with another code.
 */
const EXCLUDED_BY_GOAWAY = /"GOAWAY" frame received with code 0$|"frameError" received - type 1,/
const REFUSED_TUNNEL = /^Proxy response \(5\d\d\) !== 200 when HTTP Tunneling/
/** How many nested errors to inspect. For example, axios wraps the fetch error, which wraps the socket error. */
const MAX_CAUSES = 4

interface ErrorLike {
  readonly code?: unknown
  readonly syscall?: unknown
  readonly message?: unknown
  readonly errors?: unknown
}

const verdicts = /* @__PURE__ */ sharedState('unsentErrors', () => new WeakMap<object, boolean>())
/**
 * Errors that undici reported while connecting. They must be remembered, because a connection reset looks the same
 * during the TLS handshake as after the request was sent.
 */
const connectErrors = /* @__PURE__ */ new WeakSet<object>()

/** Records whether an error's request was never sent, for a transport that knows for certain. Returns the error. */
export function markUnsent<E>(error: E, isUnsent = true): E {
  verdicts.set(Object(error) as object, isUnsent)
  return error
}

/** An error and the errors that it wraps, outermost first. */
function causesOf(error: unknown, limit: number = MAX_CAUSES): ErrorLike[] {
  if (typeof error !== 'object' || error === null || limit === 0) return []
  return [error, ...causesOf(causeOf(error), limit - 1)]
}

/**
 * Whether a network error proves that the request never reached the server.
 *
 * @param mayBeRedirected the request that failed may have followed a redirect
 */
export function wasUnsent(error: unknown, mayBeRedirected = false): boolean {
  const causes = causesOf(error)
  const verdict = causes.map((cause) => verdicts.get(cause)).find((each) => each !== undefined)
  return (
    verdict ?? (!mayBeRedirected && !!nodeChannels() && causes.some((cause) => tryRead(() => isConnectError(cause))))
  )
}

function isConnectError(error: ErrorLike): boolean {
  const { code, syscall, message, errors } = Object(error) as ErrorLike
  // A host with several addresses fails with an AggregateError.
  if (Array.isArray(errors)) return errors.length > 0 && errors.every(isConnectError)
  if (typeof syscall === 'string' && !connectErrors.has(error))
    return syscall === 'connect' || syscall === 'getaddrinfo'
  if ((code === 'UND_ERR_INFO' && EXCLUDED_BY_GOAWAY.test(String(message))) || isRefusedTunnel(error)) return true
  return connectErrors.has(error) || CONNECT_CODES.test(String(code)) || String(message).includes('before secure TLS')
}

/** Whether a forward proxy has told undici that it cannot reach the server. */
export function isRefusedTunnel(error: unknown): boolean {
  return causesOf(error).some(({ message }) => REFUSED_TUNNEL.test(String(message)))
}

type Channels = Record<'subscribe' | 'unsubscribe', (name: string, listener: (message: never) => void) => void>

/** Returns `node:diagnostics_channel`, but not on Bun or Deno, whose fetch does not report to it. */
export function nodeChannels(): Channels | undefined {
  return 'Bun' in globalThis || 'Deno' in globalThis ? undefined : nodeModule<Channels>('node:diagnostics_channel')
}

/** Records that undici could not establish a connection. */
export function markConnectError(error: unknown): void {
  connectErrors.add(Object(error) as object)
}

import { type HeaderLookup, headerValue } from '../protocol/headers.ts'
import { retryAfterMs } from './retry-after.ts'

/** The status and headers of an HTTP response. */
export interface AnswerView {
  readonly status: number
  readonly headers: HeaderLookup
}

/** The parts of a Kubernetes Status that explain a failure. */
export interface StatusLike {
  readonly kind?: string
  readonly message?: string
  readonly reason?: string
  readonly code?: number
  readonly metadata?: { readonly continue?: string }
  readonly details?: {
    readonly causes?: readonly { readonly reason?: string; readonly message?: string }[]
    readonly retryAfterSeconds?: number
  }
}

/** What the result of an attempt means for the retry policy. */
export interface Outcome {
  readonly kind:
    | 'ok'
    /** The watch cache has not reached the requested resource version. */
    | 'behind'
    /** Waiting for the requested version will not help, typically because storage has not reached it either. */
    | 'storage-behind'
    /** A 429 that asks the client to slow down. */
    | 'throttled'
    /** A network error, 502, 503, a 504 from a gateway, a 5xx with Retry-After, or a 500 while etcd is unavailable. */
    | 'unavailable'
    /** A 400, 422, 500 or 501 that the session's pin may have caused. */
    | 'rejected'
    /** A 410. With `continueToken`, a list can continue inconsistently. */
    | 'gone'
    | 'failed'
  /** The server's Retry-After in milliseconds. */
  readonly hintMs?: number | undefined
  readonly continueToken?: string | undefined
}

/** A cache that lags or is starting. "Future revision" comes from older servers that read from etcd. */
const BEHIND = /VersionTooLarge|too large resource version|\(re\)initializing|future revision/i
/** The API server passes on these errors of etcd and gRPC as a 500. They end with an election or a reconnect. */
const STORAGE_UNAVAILABLE =
  /etcdserver: (leader changed|no leader|request timed out|server stopped|unhealthy cluster|too many requests|context deadline exceeded)|rpc error: code = (Unavailable|DeadlineExceeded)/
const DISRUPTION_BUDGET = /\bDisruptionBudget\b|disruption budget/i
const PIN_REJECTIONS: ReadonlySet<number> = new Set([400, 422, 500, 501])

/**
 * Classifies an HTTP response.
 *
 * @param now milliseconds since the epoch, for a Retry-After that is a date
 * @param pinned whether the session added the request's resource version
 */
export function classify(status: number, headers: HeaderLookup, body: unknown, now: number, pinned?: boolean): Outcome {
  if (status < 400) return { kind: 'ok' }
  const failure = asStatus(body)
  if (status === 410) return { kind: 'gone', continueToken: failure?.metadata?.continue }

  const hintMs = retryAfterMs(headers, failure?.details?.retryAfterSeconds, now)
  const hasRetryAfter = hintMs !== undefined
  const isBehind = mentions(failure, BEHIND)
  if (status === 429) {
    if (mentions(failure, DISRUPTION_BUDGET)) return { kind: 'failed' }
    return { kind: pinned && isBehind && hasRetryAfter ? 'behind' : 'throttled', hintMs }
  }
  if (status >= 500 && isBehind) return { kind: hasRetryAfter ? 'behind' : 'storage-behind', hintMs }
  // Without a readable Status (protobuf), Retry-After on a pinned read distinguishes the API server from a gateway.
  if (status === 504 && !failure) return { kind: pinned && hasRetryAfter ? 'behind' : 'unavailable', hintMs }
  if (status === 502 || status === 503) return { kind: 'unavailable', hintMs }
  if (status >= 500 && (hasRetryAfter || mentions(failure, STORAGE_UNAVAILABLE))) return { kind: 'unavailable', hintMs }
  return { kind: pinned && PIN_REJECTIONS.has(status) ? 'rejected' : 'failed' }
}

interface ResponseError {
  readonly statusCode?: unknown
  readonly headers?: Readonly<Record<string, unknown>>
  readonly body?: unknown
  readonly cause?: ResponseError
}

/** The error response that undici's `responseError()` or `RetryAgent` has thrown. fetch passes it on as a `cause`. */
export function responseIn(error: unknown): (AnswerView & { readonly body: unknown }) | undefined {
  const outer = Object(error) as ResponseError
  const { statusCode: status, headers, body } = outer.statusCode ? outer : (outer.cause ?? outer)
  if (typeof status !== 'number' || status < 400 || !headers) return undefined
  return { status, headers: { get: (name) => headers[name] }, body }
}

/** Whether an error, or the reason of an abort, says that time ran out. */
export function isTimeout(error: unknown): boolean {
  const { name, code, message, cause } = Object(error) as Partial<Record<keyof Error | 'code', unknown>>
  const words = [error, name, code, message, (Object(cause) as { code?: unknown }).code]
  return words.some((word) => typeof word === 'string' && /time(d ?)?out/i.test(word))
}

/** The body, if it is a Kubernetes Status. */
export function asStatus(body: unknown): StatusLike | undefined {
  const status = Object(body) as StatusLike
  return status.kind === 'Status' ? status : undefined
}

/** Whether a response says that the server timed out waiting for its cache. */
export function isVersionTooLarge(body: unknown): boolean {
  return mentions(asStatus(body), /too large resource version/i)
}

/** Whether a 429 says that the server's cache is not ready, or has a Status in another format. Throttling sends plain text. */
export function mayBeInitializing(body: unknown, headers: HeaderLookup = new Map()): boolean {
  return (
    mentions(asStatus(body), /\(re\)initializing/i) || /yaml|protobuf|cbor/.test(headerValue(headers, 'content-type'))
  )
}

/** The version that the server's cache did not reach, if that is why it failed. */
export function awaitedVersion(body: unknown): string | undefined {
  return /too large resource version: (\d+)/i.exec(asStatus(body)?.message ?? '')?.[1]
}

/** Depending on its version, a server gives the reason in a cause's type, a cause's message or the Status message. */
function mentions(status: StatusLike | undefined, pattern: RegExp): boolean {
  return pattern.test(JSON.stringify([status?.reason, status?.message, status?.details?.causes]))
}

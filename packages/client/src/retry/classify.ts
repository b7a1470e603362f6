// Classifies failures. `classify` has the default rules for a call, which match the table in the manual. `widen` treats
// more failures as transient, for loops that must keep running.
import { causeOf, lastFailureOf } from '../lib/timeout-error.ts'
import { fieldsOf, tryRead } from '../lib/thrown.ts'
import { type HeaderLookup, headerValue } from '../protocol/headers.ts'
import { errorHeaders } from './implied-headers.ts'
import { retryAfterMs } from './retry-after.ts'

/** The status and headers of an HTTP response. */
export interface AnswerView {
  readonly status: number
  readonly headers: HeaderLookup
}

/** A failed attempt. Without a response, its status is 0. */
export interface Failure {
  readonly status: number
  readonly headers?: HeaderLookup | undefined
  /** The parsed body, if it is JSON. */
  readonly body?: unknown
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
    /** A network error, 502, 503, a 504 from a gateway, a 5xx with Retry-After, or a 500 from storage. */
    | 'unavailable'
    /** A 400, 422, 500 or 501 that the session's pin may have caused. */
    | 'rejected'
    /** A 410 Gone. A list can resume with `continueToken`, but from a newer snapshot. */
    | 'gone'
    | 'failed'
  /** The server's Retry-After in milliseconds. */
  readonly hintMs?: number | undefined
  readonly continueToken?: string | undefined
}

export interface AttemptResult extends Failure {
  readonly outcome: Outcome
  readonly error?: unknown
  /** The write was held back and never sent. This is the result of its probe request, which is already recorded. */
  readonly isUnsent?: boolean
}

/** Matches the errors of a lagging or initializing cache. Older servers that read from etcd say "future revision". */
const BEHIND = /VersionTooLarge|too large resource version|\(re\)initializing|future revision/i
/** The API server forwards a storage error as a 500. Replacements for etcd, as in k3s, send only a gRPC error. */
const ETCD = /etcdserver: /
const GRPC = /rpc error: code = /
const GRPC_UNAVAILABLE = /rpc error: code = (Unavailable|DeadlineExceeded)/
/** Matches gRPC errors that come from a webhook or a container runtime rather than from storage. */
const OTHER_GRPC_SERVER = /\b(webhook|container|sandbox)\b/i
/** Matches storage errors that a retry cannot fix: an oversized request, a full database or a compacted revision. */
const SIZE_OR_SPACE =
  /too (large|big)|(data|value) too long|larger than|too many operations|\bspace\b|is full|compacted/i
const DISRUPTION_BUDGET = /\bDisruptionBudget\b|disruption budget/i
const PERMANENT: ReadonlySet<number> = new Set([400, 401, 403, 404, 405])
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
  // A 504 without a readable Status may be a gateway's, or the API server's in protobuf. Assume a lagging cache only if
  // the read was pinned and the response has a Retry-After.
  if (status === 504 && !failure) return { kind: pinned && hasRetryAfter ? 'behind' : 'unavailable', hintMs }
  if (status === 502 || status === 503) return { kind: 'unavailable', hintMs }
  if (status >= 500 && (hasRetryAfter || isStorageFailure(failure))) return { kind: 'unavailable', hintMs }
  // Keep the Retry-After of a 408, because callers that use `isWidelyTransient` retry it.
  if (status === 408) return { kind: 'failed', hintMs }
  return { kind: pinned && PIN_REJECTIONS.has(status) ? 'rejected' : 'failed' }
}

export function isStorageFailure(failure: StatusLike | undefined): boolean {
  if (mentions(failure, GRPC_UNAVAILABLE)) return true
  const isFromStorage = mentions(failure, ETCD) || (mentions(failure, GRPC) && !mentions(failure, OTHER_GRPC_SERVER))
  return isFromStorage && !mentions(failure, SIZE_OR_SPACE)
}

/**
 * Reclassifies the API server's own 504 as retryable. The write may already have been applied, so this is safe only for
 * an idempotent write.
 */
export function forIdempotentWrite(outcome: Outcome, status: number): Outcome {
  return outcome.kind === 'failed' && status === 504 ? { kind: 'unavailable' } : outcome
}

/**
 * Whether a status is transient for `resilient` calls and long-running loops, which retry more than other calls. 500 is
 * included, because the API server returns it when a kubelet or webhook is unreachable.
 */
export function isWidelyTransient(status: number): boolean {
  return status === 408 || (status >= 500 && status !== 501)
}

/** Reclassifies a timeout, or any status that {@link isWidelyTransient} accepts, as `unavailable`. */
export function widen(outcome: Outcome, status: number, error: unknown): Outcome {
  const isRetryable = isWidelyTransient(status) || fieldsOf(error).name === 'TimeoutError'
  return isRetryable ? { kind: 'unavailable', hintMs: outcome.hintMs } : outcome
}

/** Whether the same request can succeed later. */
export function isTransient({ kind }: Outcome): boolean {
  return kind === 'throttled' || kind === 'unavailable'
}

/** Whether the request is wrong or not allowed, so that a retry is unlikely to help. */
export function isPermanent(error: unknown): boolean {
  return PERMANENT.has(failureOf(error).status)
}

/**
 * Whether a failure is a network error or a gateway's error. The plain-text 503 for an aggregated API does not count,
 * because its Audit-Id header shows that it came from the API server.
 */
export function isUnreachable(failure: Failure, { kind }: Outcome): boolean {
  const isFromGateway = [502, 503, 504].includes(failure.status) && !isFromApiServer(failure)
  return kind === 'unavailable' && (failure.status === 0 || isFromGateway)
}

/** Whether an error comes from the API server. A 502 without an Audit-Id is a gateway's, even with a Status body. */
export function isFromApiServer({ status, headers, body }: Failure): boolean {
  return hasHeader(headers, 'audit-id') || (status !== 502 && !!asStatus(body))
}

/** Whether a failure affects the whole cluster. A 503 from the API server may affect only one aggregated API. */
export function isClusterWide(failure: Failure, outcome: Outcome): boolean {
  return failure.status !== 503 || isUnreachable(failure, outcome)
}

/** Detects a gateway by its `Server` or `Via` header, which kube-apiserver never sends. Not every gateway adds one. */
export function hasPassedGateway({ headers }: Failure): boolean {
  return hasHeader(headers, 'server') || hasHeader(headers, 'via')
}

/** Whether a header is set. It tolerates test doubles whose headers are missing or a plain object. */
function hasHeader(headers: HeaderLookup | undefined, name: string): boolean {
  return typeof headers?.get === 'function' && headerValue(headers, name) !== ''
}

/** The response in a `KubeError`, or in an error of the same shape. Any other error has the status 0. */
export function failureOf(error: unknown): Failure {
  const { code, reason, status, response } = fieldsOf(error)
  // Check the error's shape, because a subclass may have another name, and errors of early releases have no brand.
  if (typeof code !== 'number' || !('response' in Object(error))) return { status: 0 }
  // The error may come from another library, so use its body and headers only if reading them does not throw.
  const body = tryRead(() => (JSON.stringify(status) ? asStatus(status) : undefined))
  const headers = errorHeaders.get(response as object) ?? (fieldsOf(response).headers as HeaderLookup)
  const hasLookup = tryRead(() => headerValue(headers, 'retry-after')) !== undefined
  // Ignore a 4xx without a Kubernetes reason or Status. It may come from another service, so it must not stop a watch
  // or an operator.
  if (PERMANENT.has(code) && typeof reason !== 'string' && !body) return { status: 0 }
  return { status: code, headers: hasLookup ? headers : undefined, body }
}

/** The Retry-After of a `KubeError`, or of the last failure before a timeout, in milliseconds. It is 0 without one. */
export function retryAfterOf(error: unknown, now: number): number {
  const { status, headers = new Map(), body } = failureOf(lastFailureOf(error) ?? error)
  return Math.max(0, classify(status, headers, body, now).hintMs ?? 0)
}

/** Extracts the response from an error of undici's `responseError()` or `RetryAgent`, even if fetch wrapped it. */
export function responseIn(error: unknown): (AnswerView & { readonly body: unknown }) | undefined {
  const { statusCode: status, headers, body } = fieldsOf(fieldsOf(error).statusCode ? error : causeOf(error))
  if (typeof status !== 'number' || status < 400 || !headers) return undefined
  return { status, headers: { get: (name) => fieldsOf(headers)[name] }, body }
}

/** Whether an error, or the reason of an abort, says that time ran out. */
export function isTimeout(error: unknown): boolean {
  const { name, code, message, cause } = fieldsOf(error)
  const words = [error, name, code, message, fieldsOf(cause).code]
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

/**
 * Whether a 429 may mean that the watch cache is initializing. For a YAML, protobuf or CBOR body, returns true without
 * parsing it, because ordinary throttling would have a plain-text body.
 */
export function mayBeInitializing(body: unknown, headers: HeaderLookup = new Map()): boolean {
  return (
    mentions(asStatus(body), /\(re\)initializing/i) || /yaml|protobuf|cbor/.test(headerValue(headers, 'content-type'))
  )
}

/** Extracts the version that the watch cache did not reach from a "Too large resource version" error. */
export function awaitedVersion(body: unknown): string | undefined {
  return /too large resource version: (\d+)/i.exec(asStatus(body)?.message ?? '')?.[1]
}

/** Extracts the watch cache's current version from a "Too large resource version" error. */
export function cachedVersion(body: unknown): string | undefined {
  return /, current: (\d+)/.exec(asStatus(body)?.message ?? '')?.[1]
}

/** Searches a Status's reason, message and causes, because server versions differ in where they explain an error. */
function mentions(status: StatusLike | undefined, pattern: RegExp): boolean {
  return pattern.test(JSON.stringify([status?.reason, status?.message, status?.details?.causes]))
}

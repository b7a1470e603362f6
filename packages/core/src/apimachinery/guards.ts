import { type Status, StatusError, type StatusCause } from './status.ts'
import { isError } from './thrown.ts'

/*
 * Error guards, like `IsNotFound` in `apimachinery: pkg/api/errors/errors.go`. Each guard looks for a Status in an
 * error and its `cause` chain, and tests the Status's reason. If that reason is not a standard Kubernetes reason, most
 * guards fall back to the HTTP status code.
 */

/** `DOMException.TIMEOUT_ERR`. */
const DOM_TIMEOUT_CODE = 23

const knownReasons: ReadonlySet<string> = new Set([
  'Unauthorized',
  'Forbidden',
  'NotFound',
  'AlreadyExists',
  'Conflict',
  'Gone',
  'Invalid',
  'ServerTimeout',
  'StorageReadError',
  'Timeout',
  'TooManyRequests',
  'BadRequest',
  'MethodNotAllowed',
  'NotAcceptable',
  'RequestEntityTooLarge',
  'UnsupportedMediaType',
  'InternalError',
  'Expired',
  'ServiceUnavailable',
])

/** Returns the first StatusError in the `cause` chain that starts at `error`. */
export function findStatusError(error: unknown): StatusError | undefined {
  for (let at = error; isError(at); at = wrappedBy(at)) {
    if (at instanceof StatusError) return at
  }
  return undefined
}

/**
 * Returns the Status of the first StatusError in the `cause` chain that starts at `error`. If the chain has no
 * StatusError, this looks for a Status in errors from the FreshRead client, axios or client-node.
 */
export function findStatus(error: unknown): Status | undefined {
  const statusError = findStatusError(error)
  if (statusError !== undefined) return statusError.status
  for (let at = error; isError(at); at = wrappedBy(at)) {
    const carried = carriedStatus(at)
    if (carried) return carried
  }
  return undefined
}

/** The `cause` of the client's timeout is an earlier attempt's failure, and not the reason that the call has ended. */
function wrappedBy(error: Error & { code?: unknown }): unknown {
  const isClientTimeout =
    error.name === 'TimeoutError' && error.code === DOM_TIMEOUT_CODE && error.message.startsWith('Timed out after ')
  return isClientTimeout ? undefined : error.cause
}

function carriedStatus(
  error: Error & { code?: unknown; status?: unknown; body?: unknown; response?: { data?: unknown } },
): Status | undefined {
  try {
    const status = asStatus(error.status) ?? asStatus(error.body) ?? asStatus(error.response?.data)
    if (status || error.name !== 'KubeError' || typeof error.code !== 'number') return status
    // A KubeError has no Status if the response was plain text, such as the 404 for an unknown API group. Build a
    // Status from the error's HTTP status code.
    return { metadata: {}, status: 'Failure', code: error.code, message: error.message }
  } catch {
    // A getter of the error threw. Ignore that, because a guard must not replace the error that its caller is handling.
    return undefined
  }
}

/**
 * Returns `value` if it is a Status, and otherwise `undefined`. A string is parsed as JSON first. An object with
 * `status: 'Failure'` counts as a Status even without a `kind`, because a StatusError from another copy of this package
 * may omit the `kind`.
 */
function asStatus(value: unknown): Status | undefined {
  try {
    const status = Object(typeof value === 'string' ? JSON.parse(value) : value) as Status
    return status.kind === 'Status' || status.status === 'Failure' ? status : undefined
  } catch {
    // The string is not JSON. It may be a proxy's error page, for example.
    return undefined
  }
}

/**
 * Whether the error's Status has the given `reason`. If the Status's reason is missing or not a standard Kubernetes
 * reason, a matching HTTP status `code` also counts.
 */
export function hasReason(error: unknown, reason: string, code?: number): boolean {
  const status = findStatus(error)
  if (status === undefined) return false
  return (
    status.reason === reason || (code !== undefined && status.code === code && !knownReasons.has(status.reason ?? ''))
  )
}

/** 404: there is no such object, or no such resource. */
export function isNotFound(error: unknown): boolean {
  return hasReason(error, 'NotFound', 404)
}

/** Whether a create failed with 409 AlreadyExists, because the name is in use. */
export function isAlreadyExists(error: unknown): boolean {
  return hasReason(error, 'AlreadyExists')
}

/** 409: the object has changed since it was read. Read it again and retry. */
export function isConflict(error: unknown): boolean {
  return hasReason(error, 'Conflict', 409)
}

/** 410: the resource version or continue token is too old. Restart the list or watch. */
export function isResourceExpired(error: unknown): boolean {
  return hasReason(error, 'Expired')
}

/**
 * Whether the error is a 504 Timeout, whatever its cause. To test specifically for a resource version that the server
 * has not reached yet, use {@link isTooLargeResourceVersion}.
 */
export function isTimeout(error: unknown): boolean {
  return hasReason(error, 'Timeout', 504)
}

/**
 * Whether the error is a 429, which means throttling or an eviction that a PodDisruptionBudget blocks. The Status's
 * `details.retryAfterSeconds` says how long to wait before retrying.
 */
export function isTooManyRequests(error: unknown): boolean {
  return hasReason(error, 'TooManyRequests') || findStatus(error)?.code === 429
}

/** Returns the entry of the error's `details.causes` that has the given `reason`, or `undefined` if there is none. */
export function statusCause(error: unknown, reason: string): StatusCause | undefined {
  return findStatus(error)?.details?.causes?.find((cause) => cause.reason === reason)
}

/**
 * Whether the error means that the server has not yet reached the requested resource version
 * (`pkg/storage/errors.go: IsTooLargeResourceVersion`). Returns false for other 504 errors.
 */
export function isTooLargeResourceVersion(error: unknown): boolean {
  return isTimeout(error) && statusCause(error, 'ResourceVersionTooLarge') !== undefined
}

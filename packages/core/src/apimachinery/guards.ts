import { type Status, StatusError, type StatusCause } from './status.ts'
import { isError } from './thrown.ts'

/*
 * Error guards, like `IsNotFound` in `apimachinery: pkg/api/errors/errors.go`. They search an error and its causes for
 * a Status, and test its reason. They test the status code only if the reason is not a standard Kubernetes reason.
 */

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

/** Returns the nearest StatusError among `error` and its causes. */
export function findStatusError(error: unknown): StatusError | undefined {
  for (let at = error; isError(at); at = at.cause) {
    if (at instanceof StatusError) return at
  }
  return undefined
}

/**
 * Returns the Status of the nearest StatusError among `error` and its causes. If there is none, it returns the nearest
 * Status that an error from the FreshRead client, axios or client-node carries.
 */
export function findStatus(error: unknown): Status | undefined {
  const statusError = findStatusError(error)
  if (statusError !== undefined) return statusError.status
  for (let at = error; isError(at); at = at.cause) {
    const carried = carriedStatus(at)
    if (carried) return carried
  }
  return undefined
}

function carriedStatus(
  error: Error & { code?: unknown; status?: unknown; body?: unknown; response?: { data?: unknown } },
): Status | undefined {
  try {
    const status = asStatus(error.status) ?? asStatus(error.body) ?? asStatus(error.response?.data)
    if (status || error.name !== 'KubeError' || typeof error.code !== 'number') return status
    // The server responds in plain text for an unknown API group, so the KubeError has no Status. Build one from its code.
    return { metadata: {}, status: 'Failure', code: error.code, message: error.message }
  } catch {
    // A getter of the error threw. Ignore that, because a guard must not replace the error that its caller is handling.
    return undefined
  }
}

/**
 * Returns `value` as a Status, parsing it first if it is a string, or `undefined` if it is not one. `status: 'Failure'`
 * is enough, because a StatusError from another copy of this package may have no `kind` in its Status.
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

/** Whether the error's Status has this reason. If the Status has no standard reason, its code is compared with `code`. */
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

/** 409 on create: the name is in use. */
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

/** Any 504. Use {@link isTooLargeResourceVersion} to detect that the server has not yet reached a resource version. */
export function isTimeout(error: unknown): boolean {
  return hasReason(error, 'Timeout', 504)
}

/** 429: throttling, or an eviction blocked by a PodDisruptionBudget. `details.retryAfterSeconds` has the delay. */
export function isTooManyRequests(error: unknown): boolean {
  return hasReason(error, 'TooManyRequests') || findStatus(error)?.code === 429
}

/** Returns the cause with this reason from the error's `details.causes`, if any. */
export function statusCause(error: unknown, reason: string): StatusCause | undefined {
  return findStatus(error)?.details?.causes?.find((cause) => cause.reason === reason)
}

/**
 * The server has not reached the requested resource version (`pkg/storage/errors.go: IsTooLargeResourceVersion`). False
 * for other 504 errors.
 */
export function isTooLargeResourceVersion(error: unknown): boolean {
  return isTimeout(error) && statusCause(error, 'ResourceVersionTooLarge') !== undefined
}

import { StatusError, type StatusCause } from './status.ts'
import { isError } from './thrown.ts'

/*
 * What kind of error is this? (`apimachinery: pkg/api/errors/errors.go: IsNotFound` and its like.) The reason
 * decides; the code only where the reason is none that Kubernetes knows. Causes are followed.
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

/** The StatusError that `error` is or was caused by. */
export function findStatusError(error: unknown): StatusError | undefined {
  for (let at = error; isError(at); at = at.cause) {
    if (at instanceof StatusError) return at
  }
  return undefined
}

/** Whether the error has this reason or, if its reason is unknown, this code. */
export function hasReason(error: unknown, reason: string, code?: number): boolean {
  const status = findStatusError(error)?.status
  if (status === undefined) return false
  return (
    status.reason === reason || (code !== undefined && status.code === code && !knownReasons.has(status.reason ?? ''))
  )
}

/** 404: there is no such object, or no such resource. */
export function isNotFound(error: unknown): boolean {
  return hasReason(error, 'NotFound', 404)
}

/** 409 of a create: the name is taken. */
export function isAlreadyExists(error: unknown): boolean {
  return hasReason(error, 'AlreadyExists')
}

/** 409: the object is no longer the one that the update started from. Read it again and retry. */
export function isConflict(error: unknown): boolean {
  return hasReason(error, 'Conflict', 409)
}

/** A resource version or a continue token is too old: list or watch anew. */
export function isResourceExpired(error: unknown): boolean {
  return hasReason(error, 'Expired')
}

/** Any 504; {@link isTooLargeResourceVersion} tells the one that only needs patience. */
export function isTimeout(error: unknown): boolean {
  return hasReason(error, 'Timeout', 504)
}

/** 429: too many requests, or a budget that an eviction would overdraw; `details.retryAfterSeconds` says how long to wait. */
export function isTooManyRequests(error: unknown): boolean {
  return hasReason(error, 'TooManyRequests') || findStatusError(error)?.status.code === 429
}

/** The cause of that reason among an error's details. */
export function statusCause(error: unknown, reason: string): StatusCause | undefined {
  return findStatusError(error)?.status.details?.causes?.find((cause) => cause.reason === reason)
}

/** The resource version asked for is not there *yet* (`pkg/storage/errors.go: IsTooLargeResourceVersion`); a plain 504 is none. */
export function isTooLargeResourceVersion(error: unknown): boolean {
  return isTimeout(error) && statusCause(error, 'ResourceVersionTooLarge') !== undefined
}

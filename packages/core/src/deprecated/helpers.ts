// Helpers of the first release that the packages no longer use.
import { failure } from '../apimachinery/api-errors.ts'
import { findStatus, hasReason } from '../apimachinery/guards.ts'
import { tryParseInt64 as tryParseInteger } from '../apimachinery/parse-int.ts'
import type { StatusError } from '../apimachinery/status.ts'
import type { GroupResource } from '../apimachinery/types.ts'
import { compareUtf8 } from '../apimachinery/utf8-order.ts'
import type { MetricsRegistry } from '../metrics/registry.ts'
import { observeObjects } from '../storage/metrics.ts'

/** @deprecated Check `error.status.reason === 'BadRequest'`. */
export function isBadRequest(error: unknown): boolean {
  return hasReason(error, 'BadRequest', 400)
}

/** @deprecated Check `error.status.reason === 'Unauthorized'`. */
export function isUnauthorized(error: unknown): boolean {
  return hasReason(error, 'Unauthorized', 401)
}

/** @deprecated Check `error.status.reason === 'Forbidden'`. */
export function isForbidden(error: unknown): boolean {
  return hasReason(error, 'Forbidden', 403)
}

/** @deprecated Check `error.status.reason === 'MethodNotAllowed'`. */
export function isMethodNotSupported(error: unknown): boolean {
  return hasReason(error, 'MethodNotAllowed', 405)
}

/** @deprecated Check `error.status.reason === 'NotAcceptable'`. */
export function isNotAcceptable(error: unknown): boolean {
  return hasReason(error, 'NotAcceptable', 406)
}

/** @deprecated Check `error.status.reason === 'Gone'`. */
export function isGone(error: unknown): boolean {
  return hasReason(error, 'Gone', 410)
}

/** @deprecated Check `error.status.code === 413`. */
export function isRequestEntityTooLarge(error: unknown): boolean {
  return hasReason(error, 'RequestEntityTooLarge') || findStatus(error)?.code === 413
}

/** @deprecated Check `error.status.reason === 'UnsupportedMediaType'`. */
export function isUnsupportedMediaType(error: unknown): boolean {
  return hasReason(error, 'UnsupportedMediaType', 415)
}

/** @deprecated Check `error.status.reason === 'Invalid'`. */
export function isInvalid(error: unknown): boolean {
  return hasReason(error, 'Invalid', 422)
}

/** @deprecated Check `error.status.reason === 'InternalError'`. */
export function isInternalError(error: unknown): boolean {
  return hasReason(error, 'InternalError', 500)
}

/** @deprecated Check `error.status.reason === 'ServiceUnavailable'`. */
export function isServiceUnavailable(error: unknown): boolean {
  return hasReason(error, 'ServiceUnavailable', 503)
}

/** @deprecated Check `error.status.reason === 'ServerTimeout'`. */
export function isServerTimeout(error: unknown): boolean {
  return hasReason(error, 'ServerTimeout')
}

/** @deprecated Read `error.status.details?.retryAfterSeconds`. */
export function suggestsClientDelay(error: unknown): number | undefined {
  const status = findStatus(error)
  if (status?.details === undefined) return undefined
  const seconds = status.details.retryAfterSeconds ?? 0
  return status.reason === 'ServerTimeout' || seconds > 0 ? seconds : undefined
}

/** @deprecated Use `newResourceExpired` from `@freshread/core/apiserver`. */
export function newGone(message: string): StatusError {
  return failure(410, 'Gone', message)
}

/** @deprecated Use `newNotAcceptable` from `@freshread/core/apiserver`. */
export function newNotAcceptableConversion(target: string, accepted: readonly string[]): StatusError {
  const message = `only the following media types are accepted when converting to ${target}: ${accepted.join(', ')}`
  return failure(406, 'NotAcceptable', message)
}

/** @deprecated Use `compareUtf8` from `@freshread/core/apiserver`. */
export const compareKeys: typeof compareUtf8 = compareUtf8

/** @deprecated Use `parseInt64` from `@freshread/core/apiserver`, which throws on invalid input. */
export function tryParseInt64(text: string): bigint | undefined {
  const value = tryParseInteger(text)
  return value === undefined ? undefined : BigInt(value)
}

/** @deprecated Compare `BigInt(a)` with `BigInt(b)`. */
export function compareResourceVersion(a: string, b: string): -1 | 0 | 1 {
  for (const text of [a, b]) {
    if (!/^[1-9][0-9]*$/.test(text)) throw new TypeError(`resource version is not well formed: ${text}`)
  }
  if (a === b) return 0
  return BigInt(a) < BigInt(b) ? -1 : 1
}

/** @deprecated Use `2n ** 64n - 1n`. */
export const maxResourceVersion: bigint = 0xffff_ffff_ffff_ffffn

/** @deprecated Pass `metrics` to `createResourceStorage`, which reports the count. */
export function observeObjectCount(registry: MetricsRegistry, gr: GroupResource, count: () => number): () => void {
  return observeObjects(registry, gr, { count, size: undefined })
}

/** @deprecated Use `unknown`, or a JSON type of your own. */
export type JsonValue = string | number | boolean | null | readonly JsonValue[] | { readonly [key: string]: JsonValue }

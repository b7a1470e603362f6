import { isNetworkFailure } from '../../../adapters/network-error.ts'
import { causeOf } from '../../../lib/timeout-error.ts'
import { classified, failureOf, isTransient, noResponse } from '../../../failures/classify.ts'
import type { Result } from '../../../session/internal.ts'

/** Converts the error of a `KubeClient` call to a `Result`, whose outcome tells a retry loop whether to retry. */
export function failedAttempt(error: unknown, now: number, retriesAnyServerError = false): Result {
  // Check the cause too, because a `headers` function or a custom `fetch` may have wrapped the error in its own.
  const failure = [error, causeOf(error)].map(failureOf).find(({ status }) => status > 0) ?? { status: 0 }
  if (failure.status === 0) return noResponse(error, isNetworkFailure(error), { isWide: retriesAnyServerError })
  // A redirect that was not followed is a failure, although its status is below 400.
  return classified({ ...failure, error }, now, { isWide: retriesAnyServerError, isFinal: failure.status < 400 })
}

/** Whether a long-running loop should retry after this error. Timeouts, 408 and most 5xx count as transient. */
export function isTransientError(error: unknown): boolean {
  return isTransient(failedAttempt(error, 0, true).outcome)
}

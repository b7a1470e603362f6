import { isNetworkFailure } from '../../adapters/network-error.ts'
import { causeOf } from '../../lib/timeout-error.ts'
import { type Outcome, classify, failureOf, isTransient, widen } from '../../retry/classify.ts'
import type { Result } from '../../session/retry-attempts.ts'

/** Converts the error of a `KubeClient` call to a `Result`, whose outcome tells a retry loop whether to retry. */
export function failedAttempt(error: unknown, now: number, usesResilientRules = false): Result {
  // Check the cause too, because a wrapper around the client may have wrapped the error in its own.
  const failure = [error, causeOf(error)].map(failureOf).find(({ status }) => status > 0) ?? { status: 0 }
  const { status, headers = new Map(), body } = failure
  let outcome: Outcome = { kind: status === 0 && isNetworkFailure(error) ? 'unavailable' : 'failed' }
  // Do not pass a 3xx to `classify`, which would return `ok`. A redirect that was not followed is a failure.
  if (status >= 400) outcome = classify(status, headers, body, now)
  return { ...failure, error, outcome: usesResilientRules ? widen(outcome, status, error) : outcome }
}

/** Whether a long-running loop should retry after this error. Timeouts, 408 and most 5xx count as transient. */
export function canOutlast(error: unknown): boolean {
  return isTransient(failedAttempt(error, 0, true).outcome)
}

import { isNetworkFailure } from '../../adapters/network-error.ts'
import { causeOf } from '../../lib/timeout-error.ts'
import { type Outcome, classify, failureOf, isTransient, widen } from '../../retry/classify.ts'
import type { Result } from '../../session/retry-attempts.ts'

/** Classifies the error of a `KubeClient` call as the session classifies an attempt. */
export function failedAttempt(error: unknown, now: number, usesResilientRules = false): Result {
  // Check the cause too, because a wrapper around the client may have wrapped the error in its own.
  const failure = [error, causeOf(error)].map(failureOf).find(({ status }) => status > 0) ?? { status: 0 }
  const { status, headers = new Map(), body } = failure
  let outcome: Outcome = { kind: status === 0 && isNetworkFailure(error) ? 'unavailable' : 'failed' }
  // A redirect that was not followed also throws. Keep it `failed`, because `classify` would call it `ok`.
  if (status >= 400) outcome = classify(status, headers, body, now)
  return { ...failure, error, outcome: usesResilientRules ? widen(outcome, status, error) : outcome }
}

/** Whether a long-running loop should retry after this error. Timeouts, 408 and most 5xx count as transient. */
export function canOutlast(error: unknown): boolean {
  return isTransient(failedAttempt(error, 0, true).outcome)
}

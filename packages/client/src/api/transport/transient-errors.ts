import { isNetworkFailure } from '../../adapters/network-error.ts'
import { type Clock, monotonicNow } from '../../lib/clock.ts'
import { type Outcome, classify } from '../../retry/classify.ts'
import type { AttemptResult } from '../../retry/loop.ts'
import { retryWithBackoff } from '../../retry/with-backoff.ts'
import { KubeError } from '../kube-error.ts'

const INITIAL_BACKOFF_MS = 500

/** Classifies the error of a `KubeClient` call as the session classifies an attempt. */
export function classifyError(error: unknown, now: number): Outcome {
  if (!(error instanceof KubeError)) return { kind: isNetworkFailure(error) ? 'unavailable' : 'failed' }
  const { headers = new Headers() } = Object(error.response) as Partial<Response>
  const outcome = classify(error.code, headers, error.status, now)
  // A redirect that was not followed is an error too.
  return outcome.kind === 'ok' ? { kind: 'failed' } : outcome
}

/** The error of a `KubeClient` call, as an attempt for the retry loop. */
export function failedAttempt(error: unknown, now: number): AttemptResult & { readonly error: unknown } {
  const { code: status = 0, status: body } = error instanceof KubeError ? error : {}
  return { status, body, outcome: classifyError(error, now), error }
}

/** The least delay before a retry in milliseconds, or `undefined` if the failure is not transient. */
export function retryAfter(error: unknown, now: number): number | undefined {
  const { kind, hintMs = 0 } = classifyError(error, now)
  return kind === 'throttled' || kind === 'unavailable' ? hintMs : undefined
}

/** Repeats a read that fails transiently. A wait needs this, because it should last longer than the session's retries. */
export function outlastTransientErrors<T>(
  clock: Clock,
  { signal, maxWaitMs }: { readonly signal: AbortSignal | undefined; readonly maxWaitMs: number },
  read: () => Promise<T>,
): Promise<T> {
  const deadline = monotonicNow(clock) + maxWaitMs
  const delayAfter = (error: unknown, backoffMs: number): number | undefined => {
    const minimumMs = retryAfter(error, clock.now())
    if (minimumMs === undefined) return undefined
    const delayMs = Math.max(minimumMs, backoffMs)
    return monotonicNow(clock) + delayMs > deadline ? undefined : delayMs
  }
  return retryWithBackoff(read, { clock, signal, initialMs: INITIAL_BACKOFF_MS, delayAfter })
}

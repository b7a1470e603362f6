import pRetry from 'p-retry'
import { type Clock, delay, systemClock } from '../lib/clock.ts'
import { isConflict } from './kube-error.ts'
import { backoff, withJitter } from '../retry/policy.ts'

/** Options of {@link retryOnConflict}. */
export interface RetryOnConflictOptions {
  /** The maximum number of attempts. Default 5. */
  readonly tries?: number
  readonly signal?: AbortSignal
  readonly clock?: Clock
  readonly random?: () => number
}

/**
 * Retries a read-modify-write function while it fails with a conflict. After a conflict, a session reads that object
 * consistently, because a cached read could return the same stale object forever. Without a session, `fn` must do so.
 */
export function retryOnConflict<T>(
  fn: (attempt: number) => Promise<T>,
  options: RetryOnConflictOptions = {},
): Promise<T> {
  const { tries = 5, signal, clock = systemClock, random = Math.random } = options
  if (!Number.isInteger(tries) || tries < 1)
    throw new TypeError(`retryOnConflict: option "tries" must be an integer, 1 or more, got ${String(tries)}`)
  return pRetry(fn, {
    retries: tries - 1,
    // p-retry's own delays would ignore the injected clock.
    minTimeout: 0,
    ...(signal && { signal }),
    async onFailedAttempt({ error, attemptNumber, retriesLeft }) {
      if (!isConflict(error)) throw error
      if (retriesLeft) await delay(clock, withJitter(backoff(10, attemptNumber - 1), random()), signal)
    },
  })
}

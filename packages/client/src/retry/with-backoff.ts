import { type Clock, delay } from '../lib/clock.ts'
import { backoff } from './policy.ts'

/** When {@link retryWithBackoff} tries again. */
export interface BackoffOptions {
  readonly clock: Clock
  /** Ends a delay with its reason. It does not end an attempt, whose result the caller may need. */
  readonly signal: AbortSignal | undefined
  /** The first backoff. Each further one doubles, up to the limit of {@link backoff}. */
  readonly initialMs: number
  /** Returns the delay before the next attempt, or `undefined` to reject with `error`. */
  delayAfter(error: unknown, backoffMs: number): number | undefined
  /** Replaces the timer, for a caller that may end a delay early. */
  wait?(delayMs: number, retries: number): Promise<void>
}

/**
 * Repeats a whole call, for callers that must outlast the session's retries of one request. It does not use p-retry,
 * which ignores an injected clock and replaces thrown values that are not Errors, such as some abort reasons.
 */
export async function retryWithBackoff<T>(call: () => Promise<T>, options: BackoffOptions): Promise<T> {
  const { clock, signal, initialMs, delayAfter, wait = (delayMs: number) => delay(clock, delayMs, signal) } = options
  for (let retries = 0; ; retries++) {
    try {
      return await call()
    } catch (error) {
      const delayMs = delayAfter(error, backoff(initialMs, retries))
      if (delayMs === undefined) throw error
      await wait(delayMs, retries)
    }
  }
}

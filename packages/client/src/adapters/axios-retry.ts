// Shares the allowance of axios-retry with the session, so that their retries do not multiply.
import type { Try } from '../session/exchange.ts'

/** The options and the count that axios-retry keeps in a request's config. */
export interface AxiosRetryState {
  readonly retries?: number
  readonly retryCount?: number
  /** Our own addition: how often the session has retried the request, whether or not that counted. */
  readonly sessionRetries?: number
  retryDelay?(retryCount: number, error: unknown): number
}

/**
 * Counts the session's retries as axios-retry's. A retry counts only if the session has waited as long as axios-retry would
 * have, because the program may rely on those delays to outlast an outage.
 */
export function withSessionRetries(state: AxiosRetryState, tries: readonly Try[], error: unknown): AxiosRetryState {
  if (tries.length < 2) return state
  let { retryCount = 0 } = state
  const limit = Math.min(state.retries ?? 0, retryCount + tries.length - 1)
  let spareMs = tries.reduce((sum, { waitedMs }) => sum + waitedMs, 0)
  for (; retryCount < limit; retryCount++) {
    spareMs -= delayOf(state, retryCount + 1, error)
    if (spareMs < 0) break
  }
  return { ...state, retryCount, sessionRetries: (state.sessionRetries ?? 0) + tries.length - 1 }
}

function delayOf(state: AxiosRetryState, retryCount: number, error: unknown): number {
  try {
    return state.retryDelay?.(retryCount, error) ?? 0
  } catch {
    // The function expects only errors that `retryCondition` has accepted. axios-retry reports it if it throws for one.
    return Infinity
  }
}

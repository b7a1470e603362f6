// Counts the session's retries against axios-retry's limit, so that the two retry loops do not multiply.
import type { Try } from '../../failures/history.ts'

/** The options and the count that axios-retry keeps in a request's config. */
export interface AxiosRetryState {
  readonly retries?: number
  readonly retryCount?: number
  /** The session's total retries of this request, including those not counted in `retryCount`. FreshRead adds this. */
  readonly sessionRetries?: number
  retryDelay?(retryCount: number, error: unknown): number
}

/**
 * Adds the session's retries to axios-retry's `retryCount`. A retry counts only if the session has waited at least as
 * long as axios-retry would have. Otherwise quick retries would use up the limit, and the program would give up earlier
 * in an outage.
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
    // The application's `retryDelay` threw, perhaps because it does not expect this error. Return Infinity so that the
    // retry is not counted. If axios-retry later makes the same call, it reports the exception.
    return Infinity
  }
}

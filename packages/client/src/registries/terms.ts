// After a pause of the process, a leader's work can resume before the timer that ends its term has fired. A write
// therefore checks the clock itself. It checks every term, because its signal may be derived from that of any.
import { sharedState } from '../lib/shared-state.ts'

const checks = sharedState('termChecks', () => new Set<() => void>())

/**
 * Registers a running term of leadership. Returns a function that removes it.
 *
 * @param endIfOverdue aborts the term's signal synchronously, if its deadline has passed
 */
export function registerTerm(endIfOverdue: () => void): () => void {
  checks.add(endIfOverdue)
  return () => void checks.delete(endIfOverdue)
}

/** Call this immediately before a write is sent. It ends every overdue term, and throws if `signal` has then aborted. */
export function checkTerms(signal: AbortSignal | null | undefined): void {
  if (!signal || checks.size === 0) return
  for (const endIfOverdue of checks) endIfOverdue()
  if (signal.aborted) throw signal.reason
}

import { deadlineOf } from '../lib/deadline.ts'
import { SERVER_WAIT_MS } from './policy.ts'

/**
 * The time until a signal's deadline, for a read that may have to stop waiting for a cache. It is `Infinity` if the
 * deadline is unknown. The same goes for a timeout that is too short for a consistent list, which causes a warning instead.
 */
export function timeLeftMs(signal: AbortSignal | undefined): number {
  const deadline = deadlineOf(signal)
  return deadline && deadline.timeoutMs > SERVER_WAIT_MS ? deadline.remainingMs() : Infinity
}

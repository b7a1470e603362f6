import { type Clock, monotonicNow } from '../../lib/clock.ts'
import type { Result } from '../../session/internal.ts'

/** Longer than a normal restart of the server. */
const LASTING_MS = 60_000

/** Returns a listener for failed requests. It calls `report` once if the failures last longer than a server restart. */
export function onLastingOutage(
  clock: Clock,
  report: (error: unknown) => void,
): (failed: Pick<Result, 'error'>) => undefined {
  let dueAt: number | undefined
  return ({ error }) => {
    const now = monotonicNow(clock)
    if (now < (dueAt ??= now + LASTING_MS)) return
    dueAt = Infinity
    report(error)
  }
}

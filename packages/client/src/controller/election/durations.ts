import { type Rules, duration } from '../../lib/validate.ts'

/** The timing of an election. `LeaderElectionOptions` describes each duration. */
export interface Durations {
  readonly leaseDurationMs: number
  readonly renewDeadlineMs: number
  readonly retryPeriodMs: number
}

/** client-go's `JitterFactor`. */
export const JITTER = 1.2
/** The longest lease that fits `leaseDurationSeconds`, which is an int32. */
const MAX_LEASE_MS = (2 ** 31 - 1) * 1000

export const DEFAULT_DURATIONS: Durations = { leaseDurationMs: 15_000, renewDeadlineMs: 10_000, retryPeriodMs: 2000 }

export const DURATION_RULES: Rules<Durations> = {
  leaseDurationMs: duration,
  renewDeadlineMs: duration,
  retryPeriodMs: duration,
}

/** Checks that a leader has time to renew its Lease, and gives up before others take over. @throws TypeError if not */
export function checkDurations(owner: string, { leaseDurationMs, renewDeadlineMs, retryPeriodMs }: Durations): void {
  const check = (isValid: boolean, problem: string): void => {
    if (!isValid) throw new TypeError(`${owner}: ${problem}`)
  }
  check(leaseDurationMs <= MAX_LEASE_MS, `leaseDurationMs must be a number up to ${MAX_LEASE_MS}`)
  check(retryPeriodMs > 0, 'retryPeriodMs must be greater than 0')
  check(leaseDurationMs > renewDeadlineMs, 'leaseDurationMs must be greater than renewDeadlineMs')
  check(renewDeadlineMs > retryPeriodMs * JITTER, `renewDeadlineMs must be greater than ${JITTER} times retryPeriodMs`)
}

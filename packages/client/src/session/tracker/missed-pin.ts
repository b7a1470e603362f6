// Tracks how long a resource's reads have waited for a pin, across calls. It is pure, and its times are monotonic.
import { isOlder, newerOf } from '../../protocol/resource-version.ts'
import type { Evidence } from './cache-lag.ts'

export interface MissedPin {
  /** The newest version that the cache has failed to reach. */
  readonly version: string | undefined
  readonly since: number
  /** When an attempt last ended before the server's 504. A consistent read that replaces the pin clears this. */
  readonly abandonedAt?: number | undefined
}

export function nextMissedPin(missed: MissedPin | undefined, evidence: Evidence, now: number): MissedPin | undefined {
  const { kind, version } = evidence
  if (kind === 'probe-sent') return missed
  const wasServed = kind !== 'missed' && kind !== 'lost'
  if (wasServed) return isOlder(version, missed?.version) ? missed : undefined
  return {
    version: newerOf(missed?.version, version),
    since: missed?.since ?? now,
    abandonedAt: kind === 'lost' ? now : undefined,
  }
}

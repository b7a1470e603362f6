import { isOlder } from '../../protocol/resource-version.ts'

/** The time that a probe gets before another may start. The server responds within three seconds. */
const PROBE_TIMEOUT_MS = 5000
const MAX_PROBE_INTERVAL_MS = 60_000
/** How long a cache is bypassed after a conflict. */
const CONFLICT_BYPASS_MS = 1000

/**
 * A circuit breaker for one resource's watch cache. After a pinned read times out, other reads bypass the cache instead
 * of each waiting three seconds, and an occasional one probes it. Times are monotonic.
 */
export class CacheLag {
  /** The lowest version that the cache failed to reach. */
  #missedVersion: string | undefined
  #behindSince = 0
  #nextProbeAt = 0
  #bypassUntil = -Infinity

  /** Whether the cache was behind `version` when it was last read. */
  isBehind(version: string): boolean {
    return this.#missedVersion !== undefined && !isOlder(version, this.#missedVersion)
  }

  /** Whether a read may be pinned at `version` now. If a probe is due, this read becomes the probe. */
  admit(version: string, now: number): boolean {
    if (now < this.#bypassUntil) return false
    if (!this.isBehind(version)) return true
    if (now < this.#nextProbeAt) return false
    this.#nextProbeAt = now + PROBE_TIMEOUT_MS
    return true
  }

  recordTimeout(version: string, sentAt: number, now: number, retryAfterMs: number): void {
    if (this.#missedVersion === undefined) this.#behindSince = sentAt
    if (!this.isBehind(version)) this.#missedVersion = version
    // The interval grows with the length of the outage.
    this.#nextProbeAt = now + Math.max(retryAfterMs, Math.min(MAX_PROBE_INTERVAL_MS, now - this.#behindSince))
  }

  /** A conflict suggests that the caller had read from a lagging cache. */
  recordConflict(now: number): void {
    this.#bypassUntil = now + CONFLICT_BYPASS_MS
  }

  recordSuccess(version: string): void {
    if (this.isBehind(version)) this.#missedVersion = undefined
  }
}

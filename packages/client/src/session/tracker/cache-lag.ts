// A circuit breaker for one resource's watch cache, so that a stall delays one read instead of every read.
//
// - It opens when a pinned read times out, or when a second pinned read is slow. Reads then bypass the cache, unless it
//   has already served their version.
// - While it is open, an occasional read probes the cache.
// - It closes when the cache promptly serves a recent write. An older write proves little, because a cache that lags
//   steadily has that too. Such a read closes it only after a minute without any sign of lag.
//
// Times are monotonic.
import { isNewer, isOlder, newerOf } from '../../protocol/resource-version.ts'

/** The time between probes that do not show whether the cache has recovered. */
const PROBE_TIMEOUT_MS = 5000
const MAX_PROBE_INTERVAL_MS = 60_000
/** How long a sign of lag counts. */
const MEMORY_MS = 60_000
/** How long a cache is bypassed after a conflict. */
const CONFLICT_BYPASS_MS = 1000

/** What one session knows about the lag of one resource's watch cache. */
export class CacheLag {
  /** How long the latest write took. A write does not wait for the cache, so this much of a read's time is not lag. */
  latencyMs = 0
  /** The lowest version that the cache failed to reach. The breaker is open while it is set. */
  #missedVersion: string | undefined
  /** The highest version that the cache has served since. */
  #servedVersion: string | undefined
  #behindSince = 0
  #missedAt = -Infinity
  #nextProbeAt = 0
  #bypassUntil = -Infinity
  /** A read has lost time or its result, and the cache has not served a recent write since. */
  #isSuspect = false

  /** Whether the cache was behind `version` when it was last read. */
  isBehind(version: string): boolean {
    return this.#missedVersion !== undefined && !isOlder(version, this.#missedVersion)
  }

  /** How a read that needs `version` should be sent now. If a probe is due, this read becomes the probe. */
  admit(version: string, now: number): 'pin' | 'probe' | 'bypass' {
    if (now < this.#bypassUntil) return 'bypass'
    if (!this.inDoubt(version)) return 'pin'
    if (now < this.#nextProbeAt) return 'bypass'
    this.#nextProbeAt = now + PROBE_TIMEOUT_MS
    return 'probe'
  }

  /** The version that the cache may lack for a read that needs `version`, or else the latest state. */
  inDoubt(version: string | undefined = this.#missedVersion): string | undefined {
    return this.#missedVersion !== undefined && isNewer(version, this.#servedVersion) ? version : undefined
  }

  recordTimeout(version: string, sentAt: number, now: number, retryAfterMs: number): void {
    if (this.#missedVersion === undefined) this.#behindSince = sentAt
    if (!this.isBehind(version)) this.#missedVersion = version
    // Another replica served it, or storage was restored.
    if (!isNewer(version, this.#servedVersion)) this.#servedVersion = undefined
    this.#missedAt = now
    // The interval grows with the length of the outage.
    this.#nextProbeAt = now + Math.max(retryAfterMs, Math.min(MAX_PROBE_INTERVAL_MS, now - this.#behindSince))
  }

  /** Records a timeout that was the caller's or a gateway's, so that a slow success cannot close the breaker. */
  recordLostAttempt(version: string, sentAt: number, now: number): void {
    this.recordTimeout(version, sentAt, now, 0)
    this.#isSuspect = true
  }

  /** A conflict suggests that the caller had read from a lagging cache. */
  recordConflict(now: number): void {
    this.#bypassUntil = now + CONFLICT_BYPASS_MS
  }

  /** Records that the cache has `version`, without saying how long that took. */
  recordServed(version: string): void {
    this.#servedVersion = newerOf(this.#servedVersion, version)
  }

  /** One slow read may be the end of a short stall. A second one shows a lasting lag. */
  recordSlowSuccess(version: string, sentAt: number, now: number): void {
    if (this.#isSuspect) this.recordTimeout(version, sentAt, now, 0)
    else if (this.isBehind(version)) this.#missedVersion = undefined
    this.#isSuspect = true
    this.recordServed(version)
  }

  /** @param isRecent the version is that of a write which the session has only just made */
  recordPromptSuccess(version: string, isRecent: boolean, now: number): void {
    this.recordServed(version)
    if (this.#missedVersion !== undefined && !this.isBehind(version)) return
    if (isRecent) this.#isSuspect = false
    if (isRecent || now - this.#missedAt > MEMORY_MS) this.#missedVersion = undefined
  }
}

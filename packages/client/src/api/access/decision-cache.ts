import type { Clock } from '../../lib/clock.ts'
import { type Instant, elapsedMs, instantNow } from '../../lib/instant.ts'

/** The result of an access review. */
export interface AccessDecision {
  readonly allowed: boolean
  readonly reason?: string | undefined
}

/** How long an "allowed" decision is cached. A revoked permission keeps working for up to this time. */
export const ALLOW_TTL_MS = 5000
/** How long a denial is cached. A new permission can take this long to apply. */
export const DENY_TTL_MS = 1000

/**
 * The cache's size limit. It is in characters rather than entries, because tokens and selectors vary in length. With 1
 * kB tokens, the cache holds about 6,000 decisions.
 */
export const MAX_SIZE = 8_000_000
const ENTRY_OVERHEAD = 300

interface Entry {
  readonly user: string
  readonly read: string
  readonly decision: Promise<AccessDecision>
  readonly startedAt: Instant
  ttlMs: number
}

/** Recent decisions and reviews in flight, by user and read. A failed review is not kept. */
export class DecisionCache {
  readonly #clock: Clock
  /**
   * Entries keyed by user, then by the request under review. Nesting the maps avoids copying and hashing the user's
   * long token for every lookup.
   */
  readonly #byUser = new Map<string, Map<string, Entry>>()
  /** All entries, oldest first, for eviction. */
  readonly #entries = new Set<Entry>()
  #size = 0

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Returns the current decision, or starts `review`. */
  get(user: string, read: string, review: () => Promise<AccessDecision>): Promise<AccessDecision> {
    const now = instantNow(this.#clock)
    const known = this.#byUser.get(user)?.get(read)
    if (known && isCurrent(known, now)) return known.decision
    if (known) this.#delete(known)
    // Start the TTL when the review is sent, so that a slow response cannot prolong a revoked permission.
    const entry: Entry = { user, read, decision: review(), startedAt: now, ttlMs: ALLOW_TTL_MS }
    entry.decision.then(
      ({ allowed }) => allowed || (entry.ttlMs = DENY_TTL_MS),
      () => this.#delete(entry),
    )
    this.#add(entry, now)
    return entry.decision
  }

  #add(entry: Entry, now: Instant): void {
    this.#byUser.set(entry.user, (this.#byUser.get(entry.user) ?? new Map<string, Entry>()).set(entry.read, entry))
    this.#entries.add(entry)
    this.#size += sizeOf(entry)
    for (const oldest of this.#entries) {
      if (this.#size <= MAX_SIZE && isCurrent(oldest, now)) break
      this.#delete(oldest)
    }
  }

  #delete(entry: Entry): void {
    if (!this.#entries.delete(entry)) return
    this.#size -= sizeOf(entry)
    const reads = this.#byUser.get(entry.user)!
    reads.delete(entry.read)
    if (reads.size === 0) this.#byUser.delete(entry.user)
  }
}

function isCurrent({ startedAt, ttlMs }: Entry, now: Instant): boolean {
  return elapsedMs(startedAt, now) < ttlMs
}

function sizeOf({ user, read }: Entry): number {
  return user.length + read.length + ENTRY_OVERHEAD
}

// A consistent read waits until the watch cache has etcd's newest revision. If that times out and the server may not
// fall back to etcd, it returns a 429 whose message names the revision. We call that the named version. An unchanged
// retry would wait for an even newer revision, and so would never succeed under a steady lag.
//
// The retry therefore asks for the named version. It is still consistent, because the server read that version after
// the call began. Unlike a pin, the version belongs to one read, and the session never records it. See
// design/decisions/consistent-retry.md.
//
// Other requests are retried unchanged, and can get 429 until they fail: writes, later pages, a read with `pin: false`
// or its own version, and one whose 429 is not JSON. At an older version, `deleteCollection` could delete an object
// that no longer matches its selector.
import { type Instant, instantNow } from '../../../lib/instant.ts'
import { headerValue } from '../../../protocol/headers.ts'
import { isObjectRead, withResourceVersion } from '../../../protocol/request-path.ts'
import { ANY_VERSION, isComparable, isOlder } from '../../../protocol/resource-version.ts'
import type { AdapterResponse } from '../../exchange.ts'
import type { Plan } from '../../pin/read-planner.ts'
import type { Attempt, AttemptInput } from '../attempt.ts'

/**
 * The version in a 429 is used only if the server has waited for its cache. A real server waits three seconds, so a 429
 * that is faster than this probably comes from a test stub with an invented version.
 */
const MIN_WAIT_MS = 1000
/** The mock server's wait can be shorter, but it appears in the `Server-Timing` header. */
const REPORTED_WAIT = /(^|,)\s*wait;dur=/

export interface NamedVersion<A> {
  readonly version: string
  /** The attempt that got the 429. A read at `version` may miss writes made after this attempt was sent. */
  readonly attempt: Attempt<A>
  readonly receivedAt: Instant
  readonly epoch: number
  /**
   * Tracks a one-time check for a storage restore:
   * - `due`: the cache's version has decreased since the 429, so the next attempt is sent without `version`.
   * - `done`: attempts use `version` again, because the lower version may have come from another replica.
   */
  readonly recheck?: 'due' | 'done'
}

/** Retries a consistent read at the resource version from the message of its 429. */
export class ConsistentRetry<A extends AdapterResponse> {
  named: NamedVersion<A> | undefined
  readonly #read: AttemptInput<A>
  #wasRejected = false

  constructor(read: AttemptInput<A>, named: NamedVersion<A> | undefined) {
    this.named = named
    this.#read = read
  }

  /** Adds the version from an earlier 429 to the plan, if there is such a version. */
  apply(plan: Plan): Plan {
    // Forget the version after a rewind or `clear()`, because restored storage may never reach it.
    if (this.named?.epoch !== this.#read.tracker.epoch) this.named = undefined
    if (!this.named || this.named.recheck === 'due' || plan.resourceVersion === ANY_VERSION) return plan
    const { version } = this.named
    const match = this.#read.request.verb === 'list' ? 'NotOlderThan' : undefined
    return { url: withResourceVersion(plan.url, version, match), resourceVersion: version, source: 'named' }
  }

  /** Updates `named` from an attempt's response. */
  record(attempt: Attempt<A>): void {
    const { plan, outcome, classification } = attempt
    const { named } = this
    if (plan.source !== 'named') {
      this.named = named ? { ...named, recheck: 'done' } : this.#versionNamedBy(attempt)
    } else if (outcome.kind === 'rejected') {
      this.named = undefined
      this.#wasRejected = true
    } else if (named && isOlder(classification.cache?.current, named.attempt.classification.cache?.current)) {
      this.named = { recheck: 'due', ...named }
    }
  }

  /** Replaces a retry's 504 with the original 429, because the 504 is about a version that the caller never sent. */
  forCaller(attempt: Attempt<A>): Attempt<A> {
    const isStillBehind = attempt.outcome.kind === 'throttled' && !attempt.classification.isThrottled
    return (isStillBehind && this.named?.attempt) || attempt
  }

  #versionNamedBy(attempt: Attempt<A>): NamedVersion<A> | undefined {
    const { request, settings, exchange } = this.#read
    const { classification, plan, sentAt, headers = new Map() } = attempt
    if (!classification.isThrottled || plan.resourceVersion !== undefined || !isObjectRead(request)) return undefined
    if (settings.pin === false || this.#wasRejected) return undefined
    const version = classification.cache?.awaited
    const receivedAt = instantNow(settings.clock)
    const hasWaited =
      receivedAt.monotonic - sentAt >= MIN_WAIT_MS || REPORTED_WAIT.test(headerValue(headers, 'server-timing'))
    if (!isComparable(version) || !hasWaited) return undefined
    if (exchange.canChangeUrl?.() === false) return undefined
    return { version, attempt, receivedAt, epoch: this.#read.tracker.epoch }
  }
}

// A consistent read waits until the watch cache has etcd's newest revision. If the server may not fall back to etcd, it
// returns a 429 that names that revision. An unchanged retry would wait for a newer one, and so never succeed under a
// steady lag.
//
// The named revision is from after the call began, so a retry that is not older than it is still consistent. That is not a
// pin: the version belongs to one read, and the session never records it. docs/decisions/consistent-retry.md has the reasons.
import { type Instant, instantNow } from '../../lib/instant.ts'
import { isObjectRead, withResourceVersion } from '../../protocol/request-path.ts'
import { ANY_VERSION, isComparable, isOlder } from '../../protocol/resource-version.ts'
import { awaitedVersion, cachedVersion } from '../../retry/classify.ts'
import type { Answered } from '../exchange.ts'
import type { Plan } from '../pin/read-planner.ts'
import type { VersionTracker } from '../tracker/version-tracker.ts'
import type { Attempt, AttemptInput } from './attempt.ts'

/** A real server waits three seconds. A quicker 429 was probably injected by a test, with an invented version. */
const MIN_WAIT_MS = 1000

export interface NamedVersion<A> {
  readonly version: string
  /** The attempt that got the 429. A result at `version` is only as fresh as that attempt. */
  readonly attempt: Attempt<A>
  readonly receivedAt: Instant
  readonly epoch: number
  /**
   * A cache that has gone back since the 429 suggests restored storage, so one attempt without the version is `due`. The
   * version stays, because that cache may only be another replica's.
   */
  readonly recheck?: 'due' | 'done'
}

/** Retries one consistent read at the version that its 429 has named. */
export class ConsistentRetry<A extends Answered> {
  named: NamedVersion<A> | undefined
  readonly #read: AttemptInput<A>
  readonly #tracker: VersionTracker
  #wasRejected = false

  constructor(read: AttemptInput<A>, tracker: VersionTracker, named: NamedVersion<A> | undefined) {
    this.named = named
    this.#read = read
    this.#tracker = tracker
  }

  /** Returns the plan at the named version, if there is one. */
  apply(plan: Plan): Plan {
    // Restored storage may never reach the version.
    if (this.named?.epoch !== this.#tracker.epoch) this.named = undefined
    if (!this.named || this.named.recheck === 'due' || plan.resourceVersion === ANY_VERSION) return plan
    const { version } = this.named
    const match = this.#read.request.verb === 'list' ? 'NotOlderThan' : undefined
    return { url: withResourceVersion(plan.url, version, match), resourceVersion: version, isNamed: true }
  }

  /** Learns or forgets the version. Returns the attempt with the outcome that the retry policy should see. */
  record(attempt: Attempt<A>): Attempt<A> {
    const { plan, outcome, body } = attempt
    const { named } = this
    if (!plan.isNamed) {
      this.named = named ? { ...named, recheck: 'done' } : this.#versionNamedBy(attempt)
      return attempt
    }
    if (named && isOlder(cachedVersion(body), cachedVersion(named.attempt.body)))
      this.named = { recheck: 'due', ...named }
    if (outcome.kind === 'behind') return { ...attempt, outcome: { ...outcome, kind: 'throttled' } }
    if (!['rejected', 'storage-behind', 'gone'].includes(outcome.kind)) return attempt
    this.named = undefined
    this.#wasRejected = true
    return { ...attempt, outcome: { kind: 'rejected' } }
  }

  /** Replaces a 504 with the 429, because the caller must not get an error about a version that it did not send. */
  forCaller(attempt: Attempt<A>): Attempt<A> {
    const isStillBehind = attempt.outcome.kind === 'throttled' && attempt.status !== 429
    return (isStillBehind && this.named?.attempt) || attempt
  }

  #versionNamedBy(attempt: Attempt<A>): NamedVersion<A> | undefined {
    const { request, settings, exchange } = this.#read
    const { status, plan, body, sentAt } = attempt
    if (status !== 429 || plan.resourceVersion !== undefined || !isObjectRead(request)) return undefined
    if (settings.pin === false || this.#wasRejected) return undefined
    const version = awaitedVersion(body)
    const receivedAt = instantNow(settings.clock)
    if (!isComparable(version) || receivedAt.monotonic - sentAt < MIN_WAIT_MS) return undefined
    if (exchange.canChangeUrl?.() === false) return undefined
    return { version, attempt, receivedAt, epoch: this.#tracker.epoch }
  }
}

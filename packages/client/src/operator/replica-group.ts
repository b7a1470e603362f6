import type { Durations } from '../controller/election/durations.ts'
import type { Lease, LeaseMembers, MemberChange } from '../controller/election/lease-lock.ts'
import { type Clock, monotonicNow } from '../lib/clock.ts'

/** Each replica has an annotation with a counter, which it increases whenever it renews the Lease. */
const PREFIX = 'replica.freshread.dev/'
/**
 * A replica adds this prefix to its renewal counter while it shuts down, so that the others take over its shards.
 * Replicas of earlier releases ignore the prefix, which only delays the takeover.
 */
const LEAVING = 'leaving-'
/** After a replica misses this many renewals, the others try to acquire its shards. Each shard's Lease prevents overlap. */
const SUSPECT_AFTER_RENEWALS = 3

interface ReplicaGroupOptions {
  /** The identity under which the whole group holds the Lease. */
  readonly holder: string
  /** This replica's id. */
  readonly self: string
  readonly clock: Clock
  readonly durations: Durations
  /** Called after each read or write of the Lease. */
  onObserved(): void
}

/** The last observed state of another replica's annotation. */
interface Member {
  readonly counter: string
  /** When the counter last changed, by this process's clock. */
  readonly changedAt: number
  /** The uid of the Lease that had the annotation. */
  readonly leaseUid: string | undefined
}

/** Tracks the replicas of a sharded operator through their annotations on the Lease that they share. */
export class ReplicaGroup implements LeaseMembers {
  readonly annotation: string
  readonly #options: ReplicaGroupOptions
  /** The other replicas, by annotation key. */
  readonly #others = new Map<string, Member>()
  #leaseUid: string | undefined
  #counter = 0
  #isLeaving = false
  /** The longest lease duration of any replica. */
  #expiresAfterMs = 0

  constructor(options: ReplicaGroupOptions) {
    this.annotation = PREFIX + options.self
    this.#options = options
  }

  /** The ids of this replica, and of the others that are renewing and not leaving. */
  live(): string[] {
    const suspectAfterMs = SUSPECT_AFTER_RENEWALS * this.#options.durations.retryPeriodMs
    const others = [...this.#others].filter(
      ([, member]) => !member.counter.startsWith(LEAVING) && this.#silenceOf(member) < suspectAfterMs,
    )
    return [this.#options.self, ...others.map(([name]) => name.slice(PREFIX.length))]
  }

  /** Offers this replica's shards to the other replicas. This replica keeps renewing the shared Lease for the group. */
  leave(): void {
    this.#isLeaving = true
  }

  observe(lease: Lease): void {
    const { holder, clock, durations, onObserved } = this.#options
    this.#expiresAfterMs = Math.max(durations.leaseDurationMs, (lease.spec?.leaseDurationSeconds ?? 0) * 1000)
    const leaseUid = lease.metadata?.uid
    const annotations = lease.metadata?.annotations ?? {}
    this.#leaseUid = leaseUid
    for (const [name, member] of this.#others) {
      // Forget a replica whose annotation is gone. The exception is a recreated Lease, which starts without
      // annotations: the replica may still be running, so wait until its last renewal expires.
      const isGone = member.leaseUid === leaseUid || this.#hasExpired(member)
      if (isGone && !(name in annotations)) this.#others.delete(name)
    }
    // If this group does not hold the Lease, treat the annotations as expired: their replicas have stopped.
    const now = lease.spec?.holderIdentity === holder ? monotonicNow(clock) : -Infinity
    for (const [name, counter] of Object.entries(annotations)) {
      if (!name.startsWith(PREFIX) || name === this.annotation) continue
      const known = this.#others.get(name)
      this.#others.set(name, { counter, changedAt: known?.counter === counter ? known.changedAt : now, leaseUid })
    }
    onObserved()
  }

  nextChange(): MemberChange {
    const expired = [...this.#others]
      .filter(([, member]) => member.leaseUid === this.#leaseUid && this.#hasExpired(member))
      .map(([name, { counter }]) => [name, counter] as const)
    return { value: `${this.#isLeaving ? LEAVING : ''}${++this.#counter}`, expired: new Map(expired) }
  }

  hasOthers(): boolean {
    return [...this.#others.values()].some((member) => !this.#hasExpired(member))
  }

  /** A replica that has not renewed for the Lease's duration has stopped working. */
  #hasExpired(member: Member): boolean {
    return this.#silenceOf(member) >= this.#expiresAfterMs
  }

  #silenceOf({ changedAt }: Member): number {
    return monotonicNow(this.#options.clock) - changedAt
  }
}

import type { Durations } from '../controller/election/durations.ts'
import type { Lease, LeaseMembers, MemberChange } from '../controller/election/lease-lock.ts'
import { type Clock, monotonicNow } from '../lib/clock.ts'

/** Each replica has an annotation with a counter, which it increases whenever it renews the Lease. */
const PREFIX = 'replica.freshread.dev/'
/** After this many missed renewals, others stand for a replica's shards, whose own Leases still protect them. */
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

/** The replicas of a sharded operator, as they record themselves in the Lease that they hold together. */
export class ReplicaGroup implements LeaseMembers {
  readonly annotation: string
  readonly #options: ReplicaGroupOptions
  /** The annotations of the other replicas, and when each last changed by this process's clock. */
  #others = new Map<string, { readonly counter: string; readonly changedAt: number }>()
  #counter = 0
  /** The longest lease duration of any replica. */
  #expiresAfterMs = 0

  constructor(options: ReplicaGroupOptions) {
    this.annotation = PREFIX + options.self
    this.#options = options
  }

  /** The ids of this replica, and of the others that are renewing. */
  live(): string[] {
    const suspects = this.#silentFor(SUSPECT_AFTER_RENEWALS * this.#options.durations.retryPeriodMs)
    const annotations = [this.annotation, ...this.#others.keys()].filter((name) => !suspects.has(name))
    return annotations.map((name) => name.slice(PREFIX.length))
  }

  observe(lease: Lease): void {
    const { holder, clock, durations, onObserved } = this.#options
    this.#expiresAfterMs = Math.max(durations.leaseDurationMs, (lease.spec?.leaseDurationSeconds ?? 0) * 1000)
    const previous = this.#others
    this.#others = new Map()
    for (const [name, counter] of Object.entries(lease.metadata?.annotations ?? {})) {
      if (!name.startsWith(PREFIX) || name === this.annotation) continue
      // Under another holder, the annotations are left over from replicas that have stopped.
      const changedAt = lease.spec?.holderIdentity === holder ? monotonicNow(clock) : -Infinity
      const known = previous.get(name)
      this.#others.set(name, known?.counter === counter ? known : { counter, changedAt })
    }
    onObserved()
  }

  nextChange(): MemberChange {
    return { value: String(++this.#counter), expired: this.#silentFor(this.#expiresAfterMs) }
  }

  /** A replica that has not renewed for the Lease's duration has stopped working, so it does not count. */
  hasOthers(): boolean {
    return this.#others.size > this.#silentFor(this.#expiresAfterMs).size
  }

  #silentFor(ms: number): Map<string, string> {
    const since = monotonicNow(this.#options.clock) - ms
    const silent = [...this.#others].filter(([, { changedAt }]) => changedAt <= since)
    return new Map(silent.map(([name, { counter }]) => [name, counter]))
  }
}

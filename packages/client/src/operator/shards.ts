// Divides an operator's shards among its replicas, with two kinds of Lease.
//
// All replicas hold the operator's own Lease together, under an identity that names the number of shards. That keeps out
// an unsharded replica, and one with another number. They also list themselves in it, and each derives the same
// assignment from that list.
//
// Each shard has a Lease of its own, for which only the assigned replica stands. Only these Leases keep two replicas
// apart, so replicas that briefly disagree about the assignment cause a delay and nothing worse.
import type { Durations } from '../controller/election/durations.ts'
import type { Clock } from '../lib/clock.ts'
import { onAbort } from '../lib/signal.ts'
import { anySignal, withAnySignal } from '../lib/any-signal.ts'
import type { Elections, Term } from './elections.ts'
import { leaseLabels } from './lease-labels.ts'
import { ReplicaGroup } from './replica-group.ts'
import { assignShards } from './shard-assignment.ts'
import type { Workload } from './workload.ts'

interface ShardsOptions {
  readonly name: string
  /** Unique among the replicas, and valid as the name of an annotation. */
  readonly id: string
  /** The holder of this replica's shards. */
  readonly identity: string
  readonly count: number
  readonly clock: Clock
  readonly durations: Durations
  readonly elections: Elections
  readonly workload: Workload
  readonly shutdown: AbortSignal
  onHolder(identity: string): void
  /** Receives an error that must end the operator. */
  onFailure(error: unknown): void
}

/** The holder of a sharded operator's own Lease. */
export function groupIdentity(count: number): string {
  return `group-with-${count}-shards`
}

export function isGroupIdentity(identity: string): boolean {
  return /^group-with-\d+-shards$/.test(identity)
}

export class Shards {
  readonly #options: ShardsOptions
  readonly #group: ReplicaGroup
  /** The shards that this replica stands for, holds or is draining. */
  readonly #candidacies = new Map<number, { readonly handOver: AbortController; readonly ended: Promise<void> }>()
  /** The group's term, while this replica takes shards. */
  #term: Term | undefined

  constructor(options: ShardsOptions) {
    const { count, id, clock, durations } = options
    const onObserved = (): void => this.#rebalance()
    this.#options = options
    this.#group = new ReplicaGroup({ holder: groupIdentity(count), self: id, clock, durations, onObserved })
  }

  /** Works until the shutdown, and returns the cause if the operator's own Lease is lost first. */
  run(): Promise<unknown> {
    const { name, count, elections, shutdown, onHolder } = this.#options
    const candidacy = {
      name,
      identity: groupIdentity(count),
      labels: leaseLabels(name),
      members: this.#group,
      signal: shutdown,
      onHolder,
    }
    return elections.lead(candidacy, async (term) => {
      this.#term = term
      this.#rebalance()
      term.settle()
      await new Promise<void>((resolve) => onAbort(anySignal([shutdown, term.lost]).signal, resolve))
      this.#term = undefined
      this.#group.leave()
      const candidacies = [...this.#candidacies.values()]
      for (const { handOver } of candidacies) handOver.abort()
      const results = await Promise.allSettled(candidacies.map(({ ended }) => ended))
      const failure = results.find((result) => result.status === 'rejected')
      if (failure) throw failure.reason
    })
  }

  #rebalance(): void {
    const { id, count } = this.#options
    const term = this.#term
    if (!term || term.lost.aborted) return
    for (const [shard, holder] of assignShards(this.#group.live(), count).entries()) {
      const candidacy = this.#candidacies.get(shard)
      if (holder !== id) candidacy?.handOver.abort()
      else if (!candidacy) this.#stand(shard, term)
    }
  }

  #stand(shard: number, groupTerm: Term): void {
    const { name, identity, count, elections, workload, onFailure } = this.#options
    const handOver = new AbortController()
    const { signal } = handOver
    const serve = (term: Term): Promise<void> =>
      withAnySignal([groupTerm.lost, term.lost], (lost) => workload.serve(shard, bothOf(groupTerm, term, lost), signal))
    // If the shard's Lease has been deleted, another replica may still be working under it.
    const mayBeHeld = (): boolean => this.#group.hasOthers()
    // After a loss or a handover, the next renewal of the group's Lease decides whether to stand again.
    const ended = elections
      .lead(
        { name: `${name}.${shard}-of-${count}`, identity, labels: leaseLabels(name, count), signal, mayBeHeld },
        serve,
      )
      .then(() => void this.#candidacies.delete(shard))
    ended.catch(onFailure)
    this.#candidacies.set(shard, { handOver, ended })
  }
}

function bothOf(group: Term, shard: Term, lost: AbortSignal): Term {
  return {
    ...shard,
    lost,
    isValid: () => group.isValid() && shard.isValid(),
  }
}

// Divides an operator's shards among its replicas, with two kinds of Lease.
//
// All replicas hold the operator's main Lease together, under an identity that contains the number of shards. This
// excludes replicas that are unsharded or have a different number. The replicas also list themselves in that Lease, and
// each derives the same assignment of shards from the list.
//
// Each shard has its own Lease, which only the assigned replica tries to acquire. These Leases alone provide mutual
// exclusion, so replicas that briefly disagree about the assignment cause only a delay.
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
  /** This replica's id. It must be unique, and valid as the name of an annotation. */
  readonly id: string
  /** The `holderIdentity` that this replica writes to its shards' Leases. */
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

/** The `holderIdentity` that all replicas of a sharded operator share on its main Lease. */
export function groupIdentity(count: number): string {
  return `group-with-${count}-shards`
}

export function isGroupIdentity(identity: string): boolean {
  return /^group-with-\d+-shards$/.test(identity)
}

export class Shards {
  readonly #options: ShardsOptions
  readonly #group: ReplicaGroup
  /** The shards that this replica is trying to acquire, holds or is draining. */
  readonly #candidacies = new Map<number, { readonly handOver: AbortController; readonly ended: Promise<void> }>()
  /** The term of the operator's main Lease. It is set only while this replica may acquire shards. */
  #term: Term | undefined

  constructor(options: ShardsOptions) {
    const { count, id, clock, durations } = options
    const onObserved = (): void => this.#rebalance()
    this.#options = options
    this.#group = new ReplicaGroup({ holder: groupIdentity(count), self: id, clock, durations, onObserved })
  }

  /** Runs until shutdown. If the operator's main Lease is lost first, it resolves with the cause. */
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
      else if (!candidacy) this.#acquireShard(shard, term)
    }
  }

  #acquireShard(shard: number, groupTerm: Term): void {
    const { name, identity, count, elections, workload, onFailure } = this.#options
    const handOver = new AbortController()
    const { signal } = handOver
    const serve = (term: Term): Promise<void> =>
      withAnySignal([groupTerm.lost, term.lost], (lost) =>
        workload.serve(shard, combineTerms(groupTerm, term, lost), signal),
      )
    // A missing shard Lease does not prove that the shard is free. It may have been deleted while a replica held it.
    const mayBeHeld = (): boolean => this.#group.hasOthers()
    // After the shard is lost or handed over, the next `#rebalance` decides whether to try to acquire it again.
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

function combineTerms(group: Term, shard: Term, lost: AbortSignal): Term {
  return {
    ...shard,
    lost,
    isValid: () => group.isValid() && shard.isValid(),
  }
}

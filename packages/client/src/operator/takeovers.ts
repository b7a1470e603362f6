import type { KubeClient } from '../api/kube-client.ts'
import type { SupervisedRun } from '../controller/supervision.ts'
import { abortable, withDeadline } from '../lib/deadline.ts'
import { CHANGED, createFact } from '../facts/facts.ts'
import { trackerOf } from '../session/internal.ts'
import type { Rounds } from './rounds.ts'
import { shardOf } from './shard-assignment.ts'

/** The longest time that a batch waits for pending Lease requests, which may add more shards to it. */
const MAX_GATHER_MS = 2000

export interface TakeoverOptions {
  readonly kube: KubeClient
  readonly shards: number
  readonly runs: ReadonlyMap<string, SupervisedRun>
  readonly rounds: Rounds
}

/** Maps each shard to a function that enables its reconciles. The function returns false if the shard was given up. */
type Admissions = Map<number, () => boolean>

/**
 * Starts reconciling newly acquired shards. Each start sends a list request for every source and scans all keys, so
 * shards that are acquired at about the same time start as one batch.
 */
export class Takeovers {
  readonly #options: TakeoverOptions
  /**
   * The batch that newly acquired shards can still join. A batch closes when it starts to catch up with the server. A
   * shard that joined later could miss the last writes of its previous holder.
   */
  #open: { readonly admissions: Admissions; readonly done: Promise<void> } | undefined

  constructor(options: TakeoverOptions) {
    this.#options = options
  }

  /** Catches up with the server, calls `admit`, and queues the shard's keys. */
  add(shard: number, admit: () => boolean): Promise<void> {
    if (!this.#open) {
      const admissions: Admissions = new Map()
      this.#open = { admissions, done: this.#takeOver(admissions) }
    }
    this.#open.admissions.set(shard, admit)
    return this.#open.done
  }

  async #takeOver(admissions: Admissions): Promise<void> {
    const { kube, shards, runs, rounds } = this.#options
    const gather = (signal: AbortSignal | undefined): Promise<unknown> =>
      abortable(Promise.all(rounds.attempts.pending()), signal)
    await withDeadline(kube.session.options.clock, { timeoutMs: MAX_GATHER_MS }, gather).catch(() => {})
    this.#open = undefined
    await this.#catchUp()
    for (const [shard, admit] of admissions) if (!admit()) admissions.delete(shard)
    if (admissions.size === 0) return
    const isTaken = (key: string): boolean => admissions.has(shardOf(key, shards))
    await Promise.all([...runs.values()].map((run) => run.revisit(isTaken)))
  }

  /** Makes all later reads, cached or not, reflect the writes of the Lease's previous holder. */
  async #catchUp(): Promise<void> {
    const runs = [...this.#options.runs.values()]
    for (const session of new Set([this.#options.kube.session, ...runs.flatMap((run) => run.sessions())])) {
      trackerOf(session).recordClustersChanged(new Set(), createFact({}, CHANGED, { isWrite: true }))
    }
    await Promise.all(runs.map((run) => run.catchUp()))
  }
}

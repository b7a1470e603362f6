// Decides which keys this replica reconciles. An unsharded operator has one shard.
//
//   lease acquired -> catch up -> admit keys and revisit them -> stop admitting -> drain -> lease released
//
// The controllers run all the time, so that a standby has a warm cache and fails early if it lacks a permission.
import type { KubeClient } from '../api/kube-client.ts'
import { EventWriter } from '../controller/recorder/event-writer.ts'
import type { ActiveReconcile, KeyFilter, Problem, SupervisedRun } from '../controller/supervision.ts'
import { type Clock, delay } from '../lib/clock.ts'
import { abortable, withDeadline } from '../lib/deadline.ts'
import { onAbort } from '../lib/signal.ts'
import { CHANGED, createFact } from '../session/tracker/facts.ts'
import { trackerOf } from '../session/tracker/version-tracker.ts'
import type { Term } from './elections.ts'
import { shardOf } from './shard-assignment.ts'

/** For a reconcile to react to its signal. */
const ABORT_MS = 2000
/** For the Events of the last reconciles. */
const FLUSH_MS = 5000

interface WorkloadOptions {
  readonly kube: KubeClient
  readonly shards: number
  readonly gracePeriodMs: number
  readonly runs: ReadonlyMap<string, SupervisedRun>
  readonly shutdown: AbortSignal
}

export class Workload {
  readonly #options: WorkloadOptions
  readonly #clock: Clock
  /** The shards whose keys are admitted, each with the signal of its reconciles. */
  readonly #serving = new Map<number, { readonly term: Term; readonly signal: AbortSignal }>()
  /** The shards that cannot be handed over, because a reconcile ignores its signal. */
  readonly #blocked = new Set<number>()

  constructor(options: WorkloadOptions) {
    this.#options = options
    this.#clock = options.kube.session.options.clock
  }

  /** Returns the signal for a reconcile of `key`, or `undefined` if this replica may not start one. */
  admit(key: string): AbortSignal | undefined {
    const shard = this.#serving.get(shardOf(key, this.#options.shards))
    return shard?.term.isValid() ? shard.signal : undefined
  }

  problems(): Problem[] {
    const { shards } = this.#options
    return this.#active((key) => this.#blocked.has(shardOf(key, shards))).map(({ key }) => ({
      message: `shard ${shardOf(key, shards)} has stopped, because the reconcile of ${key} ignores its signal`,
      fails: 'liveness',
    }))
  }

  /**
   * Reconciles a shard until `handOver` aborts or the term is lost, and resolves when its last reconcile has ended.
   *
   * @throws if a reconcile ignores its signal, so that only the end of the process can stop it
   */
  async serve(shard: number, term: Term, handOver: AbortSignal): Promise<void> {
    const { kube, shards, runs, gracePeriodMs, shutdown } = this.#options
    const isInShard: KeyFilter = (key) => shardOf(key, shards) === shard
    const work = new AbortController()
    const ending = AbortSignal.any([handOver, term.lost])
    onAbort(term.lost, () => work.abort(term.lost.reason))
    await this.#until(this.#catchUp(), ending)
    if (!ending.aborted) {
      this.#serving.set(shard, { term, signal: work.signal })
      for (const run of runs.values()) run.revisit(isInShard)
      term.settle()
      await delay(this.#clock, Infinity, ending).catch(() => {})
      this.#serving.delete(shard)
    }

    const drained = Promise.all(this.#active(isInShard).map(({ ended }) => ended))
    await this.#until(drained, term.lost, gracePeriodMs)
    const late = this.#active(isInShard).map(({ key }) => key)
    if (late.length > 0 && !term.lost.aborted) {
      kube.session.options.warn(`FreshRead: aborting ${late.join(', ')} after a grace period of ${gracePeriodMs} ms`)
    }
    work.abort(new DOMException('This replica no longer reconciles the key', 'AbortError'))
    await this.#until(drained, undefined, ABORT_MS)
    // While the replica has the Lease and is staying, it can wait for as long as the reconciles take.
    this.#blocked.add(shard)
    await this.#until(drained, AbortSignal.any([shutdown, term.lost]))
    this.#blocked.delete(shard)
    const [stuck] = this.#active(isInShard)
    if (stuck) {
      const message = `The reconcile of ${stuck.key} ignores its signal; pass the signal to whatever it awaits`
      throw term.lost.reason ?? new Error(message)
    }
    if (shutdown.aborted && !term.lost.aborted) {
      await withDeadline(this.#clock, { timeoutMs: FLUSH_MS }, (signal) => EventWriter.drain(kube, signal))
    }
  }

  /** Makes every later read reflect the predecessor's writes, whether it uses a source, another view or the server. */
  async #catchUp(): Promise<void> {
    const runs = [...this.#options.runs.values()]
    for (const session of new Set([this.#options.kube.session, ...runs.flatMap((run) => run.sessions())])) {
      trackerOf(session).recordClustersChanged(new Set(), createFact({}, CHANGED, { isWrite: true }))
    }
    await Promise.all(runs.map((run) => run.catchUp()))
  }

  #active(filter: KeyFilter): ActiveReconcile[] {
    return [...this.#options.runs.values()].flatMap((run) => run.active()).filter(({ key }) => filter(key))
  }

  /** Resolves when a promise that never rejects does, the signal aborts, or the time is up. */
  async #until(promise: Promise<unknown>, signal: AbortSignal | undefined, timeoutMs = Infinity): Promise<void> {
    await withDeadline(this.#clock, { signal, timeoutMs }, (limit) => abortable(promise, limit)).catch(() => {})
  }
}

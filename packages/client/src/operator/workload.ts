// Decides which keys this replica reconciles. An unsharded operator has one shard.
//
//   lease acquired -> catch up -> admit keys and revisit them -> stop admitting -> drain -> lease released
//
// The controllers run all the time, so that a standby has a warm cache and fails early if it lacks a permission.
import { EventWriter } from '../controller/recorder/event-writer.ts'
import { type ActiveReconcile, NEEDS_RESTART, type Problem } from '../controller/supervision.ts'
import { type Clock, delay } from '../lib/clock.ts'
import { abortable, ownSignal, withDeadline } from '../lib/deadline.ts'
import { onAbort } from '../lib/signal.ts'
import { anySignal, withAnySignal } from '../lib/any-signal.ts'
import { logWarning } from '../lib/warnings.ts'
import type { Term } from './elections.ts'
import { shardOf } from './shard-assignment.ts'
import { type TakeoverOptions, Takeovers } from './takeovers.ts'

/** How long an aborted reconcile gets to stop. */
const ABORT_MS = 2000
/** How long the shutdown waits for the last reconciles' Events to be written. */
const FLUSH_MS = 5000
/** The replica that holds this shard also runs `onLeader`. */
const LEADER_SHARD = 0

/** Work that must end before its shard can move. */
interface Task {
  readonly description: string
  /** Resolves when the task ends. Never rejects. */
  readonly ended: Promise<void>
}

interface WorkloadOptions extends TakeoverOptions {
  readonly gracePeriodMs: number
  readonly shutdown: AbortSignal
  /** Runs `onLeader`. Never rejects. */
  leaderWork(signal: AbortSignal): Promise<void>
}

export class Workload {
  readonly #options: WorkloadOptions
  readonly #clock: Clock
  readonly #takeovers: Takeovers
  /** The shards that this replica may reconcile now, each with the abort signal for its reconciles. */
  readonly #serving = new Map<number, { readonly term: Term; readonly signal: AbortSignal }>()
  /** The shards that cannot be handed over, because a task ignores its signal. */
  readonly #blocked = new Set<number>()
  #leaderTask: Task | undefined

  constructor(options: WorkloadOptions) {
    this.#options = options
    this.#clock = options.kube.session.options.clock
    this.#takeovers = new Takeovers(options)
  }

  /** Returns the signal for a reconcile of `key`, or `undefined` if this replica may not start one. */
  admit(key: string): AbortSignal | undefined {
    const shard = this.#serving.get(shardOf(key, this.#options.shards))
    return shard?.term.isValid() ? shard.signal : undefined
  }

  problems(): Problem[] {
    return [...this.#blocked].flatMap((shard) =>
      this.#tasks(shard).map(({ description }) => ({
        message: `shard ${shard} has stopped, because ${description} ignores its signal`,
        fails: NEEDS_RESTART,
      })),
    )
  }

  /**
   * Reconciles a shard until `handOver` aborts or the term is lost, and resolves when its last task has ended.
   *
   * @throws if a task ignores its signal, so that only the end of the process can stop it
   */
  async serve(shard: number, term: Term, handOver: AbortSignal): Promise<void> {
    const { kube, gracePeriodMs, shutdown } = this.#options
    const work = new AbortController()
    const ending = anySignal([handOver, term.lost]).signal
    onAbort(term.lost, () => work.abort(term.lost.reason))
    const admit = (): boolean => {
      if (ending.aborted) return false
      this.#serving.set(shard, { term, signal: ownSignal(work.signal) })
      if (shard === LEADER_SHARD) this.#startLeaderTask(ownSignal(ending))
      return true
    }
    await this.#until(this.#takeovers.add(shard, admit), ending)
    term.settle()
    await delay(this.#clock, Infinity, ending).catch(() => {})
    this.#serving.delete(shard)

    const drained = Promise.all(this.#tasks(shard).map(({ ended }) => ended))
    await this.#until(drained, term.lost, gracePeriodMs)
    const late = this.#reconciles(shard).map(({ key }) => key)
    if (late.length > 0 && !term.lost.aborted) {
      logWarning(kube.session, 'shutdown', `aborting ${late.join(', ')} after a grace period of ${gracePeriodMs} ms`)
    }
    work.abort(new DOMException('This replica no longer reconciles the key', 'AbortError'))
    await this.#until(drained, undefined, ABORT_MS)
    // Keep waiting for tasks that ignore their signal, until the Lease is lost or the shutdown begins.
    this.#blocked.add(shard)
    await withAnySignal([shutdown, term.lost], (leaving) => this.#until(drained, leaving))
    this.#blocked.delete(shard)
    const [stuck] = this.#tasks(shard)
    if (stuck) {
      const message = `${stuck.description.replace(/^the/, 'The')} ignores its signal; pass the signal to whatever it awaits`
      throw term.lost.reason ?? new Error(message)
    }
    if (shutdown.aborted && !term.lost.aborted) {
      await withDeadline(this.#clock, { timeoutMs: FLUSH_MS }, (signal) => EventWriter.drain(kube, signal))
    }
  }

  #startLeaderTask(signal: AbortSignal): void {
    const ended = this.#options.leaderWork(signal).finally(() => (this.#leaderTask = undefined))
    this.#leaderTask = { description: 'the "onLeader" function', ended }
  }

  #tasks(shard: number): Task[] {
    const tasks = this.#reconciles(shard).map(({ key, ended }) => ({ description: `the reconcile of ${key}`, ended }))
    return shard === LEADER_SHARD && this.#leaderTask ? [...tasks, this.#leaderTask] : tasks
  }

  #reconciles(shard: number): ActiveReconcile[] {
    const { runs, shards } = this.#options
    return [...runs.values()].flatMap((run) => run.active()).filter(({ key }) => shardOf(key, shards) === shard)
  }

  /** Waits until `promise` settles, `signal` aborts or the timeout passes. Never rejects. */
  async #until(promise: Promise<unknown>, signal: AbortSignal | undefined, timeoutMs = Infinity): Promise<void> {
    await withDeadline(this.#clock, { signal, timeoutMs }, (limit) => abortable(promise, limit)).catch(() => {})
  }
}

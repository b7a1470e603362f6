import type { KubeRequest } from '../../apiserver/wire/message.ts'
import { nameInBody } from '../../control/faults/fault-points.ts'
import type { Trace } from '../report/trace.ts'
import type { VirtualTime } from '../world/virtual-time.ts'

/**
 * Each object can change this many times before its changes count towards the hot loop limit. A program that writes
 * many objects a few times each is therefore not reported.
 */
const FREE_CHANGES = 20

export const defaultHotLoopLimit: number = 3_000

/** The trace of a hot loop is cut off after this many iterations of the loop. */
export const SHOWN_ROUNDS = 3

/** The error for a hot loop, in which the program's writes keep triggering further writes. */
export class HotLoopError extends Error {
  override readonly name: string = 'HotLoopError'
  /** The label of the repeated write, as it appears in traces. */
  readonly label: string
  /**
   * The sequence number of a request early in the loop. To diagnose the loop, `isBurst` turns the writes after this
   * request into dry runs.
   */
  readonly since: number

  constructor(label: string, changes: number, since: number) {
    super(
      `explore: hot loop: ${label} changed the cluster ${changes.toLocaleString('en-US')} times and did not stop. ` +
        'Each write probably triggers the next reconcile through a watch. Write only when the state differs, or ' +
        'filter your own updates with a predicate. If the loop does end, set hotLoopLimit: Infinity.',
    )
    this.label = label
    this.since = since
  }
}

/**
 * Detects a hot loop by counting the changes within one instant of virtual time. Time passes only while the program
 * waits for a timer. Requeues, Lease renewals and heartbeats therefore fall in different instants, and are not counted
 * together.
 */
export class HotLoopDetector {
  readonly #limit: number
  readonly #time: VirtualTime
  readonly #trace: Trace
  /** The objects that have changed in the current instant of virtual time, keyed by path. */
  readonly #targets = new Map<string, { changes: number; traceLength: number }>()
  #instant = 0
  #mostChanges = 0
  #excess = 0
  #excessSince = 0
  #tickMs = 0
  #hasChanges = false
  #hasRedundantWrite = false

  constructor(limit: number, time: VirtualTime, trace: Trace) {
    this.#limit = limit
    this.#time = time
    this.#trace = trace
  }

  /**
   * Whether a suspected hot loop is in progress, but has not reached the limit yet. If so, the program must keep
   * running until the loop ends or reaches the limit.
   */
  get isUndecided(): boolean {
    return this.#time.elapsed === this.#instant && this.#excess > 0 && this.#limit < Infinity
  }

  /**
   * Returns the amounts, in milliseconds, by which to advance `Date` when looking for a loop that rewrites a timestamp.
   *
   * A one-second step would make a throttled write or a fast heartbeat look like a loop. That step is therefore
   * included only if the program sent a no-op write to an object that it had just changed, and later became idle.
   */
  clockSteps(hasGoneQuiet: boolean): number[] {
    if (!this.#hasChanges) return []
    return this.#hasRedundantWrite && hasGoneQuiet ? [1, 1_000] : [1]
  }

  /** Applies a `tick` event: from now on, each iteration of a loop advances `Date` by `step`, such as `1 ms`. */
  startTicking(step: string): void {
    if (!/^\d{1,9} ms$/.test(step))
      throw new TypeError(`explore: invalid event 'tick ${step}'; expected a step such as 'tick 1 ms'`)
    this.#tickMs = Number.parseInt(step)
  }

  /**
   * Records a successful write. If the write exceeds the hot loop limit, this shortens the trace and returns an error.
   */
  record(request: KubeRequest, number: number, label: string, hasChanged: boolean): HotLoopError | undefined {
    if (this.#time.elapsed !== this.#instant) {
      this.#instant = this.#time.elapsed
      this.#targets.clear()
      this.#mostChanges = this.#excess = 0
    }
    // All creates of a resource use the same path, so add the object's name to the key. Creates with generateName have
    // no name, so they count as changes to a single object.
    const key = request.method === 'POST' ? `${request.path}/${nameInBody(request)}` : request.path
    if (!hasChanged) {
      this.#hasRedundantWrite ||= this.#targets.has(key)
      return undefined
    }
    this.#hasChanges = true
    const target = this.#targets.getOrInsertComputed(key, () => ({ changes: 0, traceLength: 0 }))
    if (++target.changes <= SHOWN_ROUNDS) target.traceLength = this.#trace.lines.length
    // Advance the clock once per iteration of the loop, however many objects the loop writes. A new iteration begins
    // when an object's change count exceeds the highest count so far.
    if (target.changes > this.#mostChanges) {
      this.#mostChanges = target.changes
      this.#time.stepDate(this.#tickMs)
    }
    if (this.#excess === 0) this.#excessSince = number
    if (target.changes <= FREE_CHANGES || ++this.#excess <= this.#limit) return undefined
    this.#trace.truncate(target.traceLength)
    return new HotLoopError(label, target.changes, this.#excessSince)
  }
}

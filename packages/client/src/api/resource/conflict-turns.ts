// After a second conflict, a process's retries for that object take turns, so that they do not defeat each other again.
//
// A turn is not a lock, because the resourceVersion already protects the data. A turn can therefore end before its
// attempt, and a retry that has waited for too long runs without one.
import { type Clock, startTimer, startWatchdog, systemClock } from '../../lib/clock.ts'
import { abortable } from '../../lib/deadline.ts'
import { Fifo } from '../../lib/fifo.ts'

/** An attempt holds up the next one for at most this long, because it may hang, or even wait for that next one. */
const MAX_TURN_MS = 1000

/** The retries that are running or waiting, by source of timers and by object. An empty queue is removed. */
export const turnQueues: WeakMap<object, Map<string, Fifo<Turn>>> = /* @__PURE__ */ new WeakMap()

/** One retry's place in its object's queue. The caller must call {@link end}. */
export class Turn {
  readonly #clock: Clock
  readonly #object: string
  readonly #queues: Map<string, Fifo<Turn>>
  #wake: (() => void) | undefined
  #cancelTimer: (() => void) | undefined

  constructor(clock: Clock, object: string) {
    this.#clock = clock
    this.#object = object
    // New fake timers get new queues, so that a test inherits no retries. `explore()` relies on this for each run.
    const timers = clock === systemClock ? setTimeout : clock
    this.#queues = turnQueues.get(timers) ?? new Map<string, Fifo<Turn>>()
    const queue = this.#queues.get(object) ?? new Fifo()
    queue.add(this)
    turnQueues.set(timers, this.#queues.set(object, queue))
    if (queue.first === this) this.#begin()
  }

  /** Resolves when the turn begins, or after `maxWaitMs`. Rejects only if `signal` aborts. */
  async wait(maxWaitMs: number, signal: AbortSignal | undefined): Promise<void> {
    if (this.#holder === this) return
    const woken = new Promise<void>((resolve) => (this.#wake = resolve))
    const cancelLimit = startTimer(this.#clock, () => this.end(), maxWaitMs)
    this.#watchHolder()
    await abortable(woken, signal).finally(cancelLimit)
    // Calls that share a signal wake each other as they leave.
    signal?.throwIfAborted()
  }

  /** Ends the turn, or the wait for it. A second call has no effect. */
  end(): void {
    this.#cancelTimer?.()
    this.#wake?.()
    const wasHolder = this.#holder === this
    this.#queues.get(this.#object)?.delete(this)
    if (!wasHolder) return
    const next = this.#holder
    if (next) next.#begin()
    else this.#queues.delete(this.#object)
  }

  #begin(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = startWatchdog(this.#clock, () => this.end(), MAX_TURN_MS)
    this.#wake?.()
  }

  /** Does not rely on the holder's own timer, because a finished test may have dropped it with its fake timers. */
  #watchHolder(): void {
    const holder = this.#holder!
    const onTimeout = (): void => {
      holder.end()
      if (this.#holder !== this) this.#watchHolder()
    }
    this.#cancelTimer = startTimer(this.#clock, onTimeout, MAX_TURN_MS)
  }

  get #holder(): Turn | undefined {
    return this.#queues.get(this.#object)?.first
  }
}

import { type Clock, monotonicNow, nextTask } from '../../lib/clock.ts'

/** Leaves room for the renewals of a lease, and for probes. */
const MAX_BUSY_MS = 20
/** An injected clock may stand still. */
const MAX_STEPS = 1000

/** Runs steps in microtasks, but yields to the event loop in between, which reconciles without I/O would starve. */
export class Pacer {
  readonly #clock: Clock
  /** Present from a step until the event loop's next turn. */
  #burst: { readonly startedAt: number; steps: number } | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  schedule(step: () => void): void {
    const now = monotonicNow(this.#clock)
    if (!this.#burst) nextTask(() => (this.#burst = undefined))
    const burst = (this.#burst ??= { startedAt: now, steps: 0 })
    if (++burst.steps > MAX_STEPS || now - burst.startedAt > MAX_BUSY_MS) nextTask(() => this.schedule(step))
    else void Promise.resolve().then(step)
  }
}

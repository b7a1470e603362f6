import { type Clock, monotonicNow, nextTask } from '../../lib/clock.ts'

/** The pacer yields to the event loop after this long, so that Lease renewals and probes can run. */
const MAX_BUSY_MS = 20
/** The pacer also yields after this many steps, because an injected clock may never advance. */
const MAX_STEPS = 1000

/** Runs steps in microtasks, but yields regularly, so that reconciles without I/O cannot starve the event loop. */
export class Pacer {
  readonly #clock: Clock
  /** When the first step of this event loop turn started, and how many steps have run since. */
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

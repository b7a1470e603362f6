import { monotonicNow, type Clock } from '../lib/timers.ts'

/** How many milliseconds the {@link TimeBudget} gains per second (`pkg/storage/cacher/time_budget.go`). */
const refreshPerSecond = 50

/** The maximum budget, in milliseconds. */
const maxBudget = 100

/**
 * Limits how long the dispatcher may wait for slow watchers. Waiting uses up the budget, which refills at a fixed rate
 * (`pkg/storage/cacher/time_budget.go: timeBudget`).
 */
export class TimeBudget {
  readonly #clock: Clock
  #budget = 0
  #last: number

  constructor(clock: Clock) {
    this.#clock = clock
    this.#last = monotonicNow(clock)
  }

  /** Withdraws the whole budget, and returns it in milliseconds. */
  takeAvailable(): number {
    const now = monotonicNow(this.#clock)
    const gained = Math.max(0, ((now - this.#last) / 1000) * refreshPerSecond)
    const available = Math.min(this.#budget + gained, maxBudget)
    this.#last = now
    this.#budget = 0
    return available
  }

  /** Adds unused time back to the budget. A negative amount is ignored. */
  returnUnused(milliseconds: number): void {
    if (milliseconds < 0) return
    this.#budget = Math.min(this.#budget + milliseconds, maxBudget)
  }
}

import type { Clock } from '@freshread/core'

const TICK_MS = 10
const EPOCH = Date.UTC(2026, 0, 1)

interface Timer {
  readonly at: number
  callback: (() => void) | undefined
}

/**
 * A fake clock whose timers fire at the next tick. `FakeClock` scans all timers for each one that fires, so its own cost
 * would be quadratic in a crowd.
 */
export class TickClock implements Clock {
  #now = EPOCH
  readonly #ticks = new Map<number, Set<Timer>>()

  now(): number {
    return this.#now
  }

  setTimeout(callback: () => void, ms: number): Timer {
    const timer = { at: this.#now + Math.ceil(Math.max(0, ms) / TICK_MS) * TICK_MS, callback }
    this.#ticks.set(timer.at, (this.#ticks.get(timer.at) ?? new Set<Timer>()).add(timer))
    return timer
  }

  clearTimeout(handle: unknown): void {
    const timer = handle as Timer | undefined
    if (!timer) return
    timer.callback = undefined
    const tick = this.#ticks.get(timer.at)
    if (tick?.delete(timer) && tick.size === 0) this.#ticks.delete(timer.at)
  }

  /** The time of the next timer, or `Infinity`. */
  get nextAt(): number {
    return Math.min(...this.#ticks.keys())
  }

  /** Sets a time that is no later than `nextAt`. Each due timer gets its own task, so promises settle between them. */
  advanceTo(time: number): void {
    this.#now = time
    for (const timer of this.#ticks.get(time) ?? []) setImmediate(() => timer.callback?.())
    this.#ticks.delete(time)
  }
}

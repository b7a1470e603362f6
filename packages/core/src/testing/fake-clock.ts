import { flushTasks } from '../lib/real-time.ts'
import type { Clock } from '../lib/timers.ts'

interface FakeTimer {
  readonly at: number
  readonly id: number
  readonly callback: () => void
}

/**
 * A clock that advances only when you call `step`. Timers fire in order. After each timer, the clock lets pending
 * promises run before it advances further.
 *
 * @example
 * ```ts
 * const clock = new FakeClock()
 * const server = createKubeServer({ clock })
 * await clock.step(3000) // fires the server's timers that are due within three seconds
 * ```
 */
export class FakeClock implements Clock {
  #now: number
  #nextId = 1
  readonly #timers = new Map<number, FakeTimer>()

  /** @param start milliseconds since the epoch; default 2026-01-01T00:00:00Z */
  constructor(start: number = Date.UTC(2026, 0, 1)) {
    this.#now = start
  }

  now(): number {
    return this.#now
  }

  setTimeout(callback: () => void, ms: number): number {
    const id = this.#nextId++
    this.#timers.set(id, { at: this.#now + Math.max(0, ms), id, callback })
    return id
  }

  clearTimeout(handle: unknown): void {
    this.#timers.delete(handle as number)
  }

  /** The number of pending timers, for leak checks. */
  get pendingTimers(): number {
    return this.#timers.size
  }

  /** Advances by `ms`, fires the timers that fall due, and waits for the work that they start. Overlapping steps do not add up: the clock ends at the latest of their targets. */
  async step(ms: number): Promise<void> {
    if (!Number.isFinite(ms) || ms < 0) {
      throw new TypeError(`step: ms must be a number of milliseconds ≥ 0, got ${String(ms)}`)
    }
    const end = this.#now + ms
    await flushTasks()
    for (;;) {
      const due = this.#earliest()
      if (due === undefined || due.at > end) break
      this.#now = Math.max(this.#now, due.at)
      this.#timers.delete(due.id)
      due.callback()
      await flushTasks()
    }
    // An overlapping step may have advanced further.
    this.#now = Math.max(this.#now, end)
    await flushTasks()
  }

  #earliest(): FakeTimer | undefined {
    let earliest: FakeTimer | undefined
    for (const timer of this.#timers.values()) {
      if (earliest === undefined || timer.at < earliest.at || (timer.at === earliest.at && timer.id < earliest.id)) {
        earliest = timer
      }
    }
    return earliest
  }
}

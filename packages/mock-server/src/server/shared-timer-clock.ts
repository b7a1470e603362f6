import type { Clock, TimerHandle } from '@freshread/core'
import { monotonicNow, setBackgroundTimer } from '@freshread/core/apiserver'

interface Timer {
  readonly due: number
  readonly callback: () => void
}

/**
 * Runs the watch caches' housekeeping timers on a single timer of the underlying clock. That timer does not keep the
 * process alive. Caches start on first use, so with separate timers the number of timers would grow during a test. A
 * test that counts timers would report this growth as a leak.
 */
export class SharedTimerClock implements Clock {
  readonly #clock: Clock
  readonly #timers = new Set<Timer>()
  #armed: { readonly due: number; readonly handle: TimerHandle } | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  now(): number {
    return this.#clock.now()
  }

  monotonic(): number {
    return monotonicNow(this.#clock)
  }

  setTimeout(callback: () => void, ms: number): TimerHandle {
    const timer = { due: this.monotonic() + ms, callback }
    this.#timers.add(timer)
    this.#arm(timer.due)
    return timer
  }

  clearTimeout(handle: TimerHandle): void {
    this.#timers.delete(handle as Timer)
    if (this.#timers.size === 0) this.#disarm()
  }

  #arm(due: number): void {
    if (this.#armed !== undefined && this.#armed.due <= due) return
    this.#disarm()
    const handle = setBackgroundTimer(this.#clock, () => this.#fire(due), Math.max(0, due - this.monotonic()))
    this.#armed = { due, handle }
  }

  #disarm(): void {
    if (this.#armed !== undefined) this.#clock.clearTimeout(this.#armed.handle)
    this.#armed = undefined
  }

  #fire(time: number): void {
    this.#armed = undefined
    for (const timer of Array.from(this.#timers)) {
      if (timer.due <= time && this.#timers.delete(timer)) timer.callback()
    }
    for (const { due } of this.#timers) this.#arm(due)
  }
}

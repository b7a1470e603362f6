import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'
import type { Priority } from './work-queue.ts'

interface Waiting {
  readonly deadline: number
  readonly priority: Priority
  readonly cancel: () => void
}

/** Bounds the delay, so that a key that changes continuously is still reconciled. */
const MAX_PERIODS = 10

/** Calls `onDue` for a key once `periodMs` has passed without the key being added again. */
export class Debouncer {
  readonly #clock: Clock
  readonly #periodMs: number
  readonly #onDue: (key: string, priority: Priority) => void
  readonly #waiting = new Map<string, Waiting>()

  constructor(clock: Clock, periodMs: number, onDue: (key: string, priority: Priority) => void) {
    this.#clock = clock
    this.#periodMs = periodMs
    this.#onDue = onDue
  }

  add(key: string, given: Priority): void {
    if (this.#periodMs === 0) return this.#onDue(key, given)
    const now = monotonicNow(this.#clock)
    const previous = this.#waiting.get(key)
    previous?.cancel()
    const deadline = previous?.deadline ?? now + MAX_PERIODS * this.#periodMs
    const priority = previous?.priority === 'normal' ? 'normal' : given
    const release = (): void => {
      this.#waiting.delete(key)
      this.#onDue(key, priority)
    }
    if (now >= deadline) return release()
    this.#waiting.set(key, {
      deadline,
      priority,
      cancel: startTimer(this.#clock, release, Math.min(this.#periodMs, deadline - now)),
    })
  }

  /** Calls `onDue` for all waiting keys immediately. */
  flush(): void {
    for (const [key, { priority }] of this.#waiting) this.#onDue(key, priority)
    this.clear()
  }

  clear(): void {
    for (const { cancel } of this.#waiting.values()) cancel()
    this.#waiting.clear()
  }
}

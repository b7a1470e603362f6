import { type Clock, monotonicNow, startTimer } from '../lib/clock.ts'

/** Bounds the delay, so that a key that changes continuously is still reconciled. */
const MAX_PERIODS = 10

/** Passes a key on once it has not been added for a period. */
export class Debouncer {
  readonly #clock: Clock
  readonly #periodMs: number
  readonly #onDue: (key: string) => void
  readonly #waiting = new Map<string, { readonly deadline: number; readonly cancel: () => void }>()

  constructor(clock: Clock, periodMs: number, onDue: (key: string) => void) {
    this.#clock = clock
    this.#periodMs = periodMs
    this.#onDue = onDue
  }

  add(key: string): void {
    if (this.#periodMs === 0) return this.#onDue(key)
    const now = monotonicNow(this.#clock)
    const previous = this.#waiting.get(key)
    previous?.cancel()
    const deadline = previous?.deadline ?? now + MAX_PERIODS * this.#periodMs
    const release = (): void => {
      this.#waiting.delete(key)
      this.#onDue(key)
    }
    if (now >= deadline) return release()
    this.#waiting.set(key, {
      deadline,
      cancel: startTimer(this.#clock, release, Math.min(this.#periodMs, deadline - now)),
    })
  }

  /** Passes all waiting keys on now. */
  flush(): void {
    for (const key of this.#waiting.keys()) this.#onDue(key)
    this.clear()
  }

  clear(): void {
    for (const { cancel } of this.#waiting.values()) cancel()
    this.#waiting.clear()
  }
}

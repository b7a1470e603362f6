import { type Clock, monotonicNow, startTimer } from '../lib/clock.ts'
import { abortable } from '../lib/deadline.ts'
import { backoff } from '../retry/policy.ts'

interface Waiter {
  isReached(): boolean
  resolve(): void
  reject(reason: Error): void
}

/** A change normally arrives through the watch within this time. */
const SLOW_MS = 200

/** Callers that are waiting for an informer to reach a state. */
export class Waiters {
  readonly #clock: Clock
  readonly #waiters = new Set<Waiter>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** @param onSlow called at growing intervals while the wait lasts */
  async until(
    isReached: () => boolean,
    signal: AbortSignal | undefined,
    onSlow?: (waitedMs: number) => void,
  ): Promise<void> {
    signal?.throwIfAborted()
    if (isReached()) return
    let waiter!: Waiter
    const settled = new Promise<void>((resolve, reject) => (waiter = { isReached, resolve, reject }))
    const cancelTimer = onSlow && this.#repeat(onSlow)
    this.#waiters.add(waiter)
    try {
      await abortable(settled, signal)
    } finally {
      cancelTimer?.()
      this.#waiters.delete(waiter)
    }
  }

  /** Resolves the waiters whose state has been reached. */
  notify(): void {
    for (const waiter of this.#waiters) if (waiter.isReached()) waiter.resolve()
  }

  rejectAll(reason: Error): void {
    for (const waiter of this.#waiters) waiter.reject(reason)
  }

  #repeat(callback: (waitedMs: number) => void): () => void {
    const startedAt = monotonicNow(this.#clock)
    let count = 0
    const tick = (): void => {
      cancel = startTimer(this.#clock, tick, backoff(SLOW_MS, ++count))
      callback(monotonicNow(this.#clock) - startedAt)
    }
    let cancel = startTimer(this.#clock, tick, SLOW_MS)
    return () => cancel()
  }
}

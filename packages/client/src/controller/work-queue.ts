import { type Clock, monotonicNow, startTimer } from '../lib/clock.ts'

interface Backoff {
  /** The delay after a key's first failure. It doubles with each further one. */
  readonly baseDelayMs: number
  readonly maxDelayMs: number
}

/** Time must pass between runs, or a key that always requeues would also spin on a fake clock. */
const MIN_DELAY_MS = 1

/**
 * A queue with the guarantees of client-go's `workqueue`: a key is queued at most once, is never processed twice at the
 * same time, and is queued again afterwards if it was added during processing.
 */
export class WorkQueue {
  readonly #clock: Clock
  readonly #backoff: Backoff
  readonly #onReady: () => void
  /** A FIFO made of two stacks, because `shift()` is linear on large arrays. */
  #incoming: string[] = []
  #outgoing: string[] = []
  /** Keys that need processing. */
  readonly #dirty = new Set<string>()
  readonly #processing = new Set<string>()
  readonly #delayed = new Map<string, { readonly dueAt: number; readonly cancel: () => void }>()
  readonly #failures = new Map<string, number>()

  /** @param onReady called when a key becomes available to {@link get} */
  constructor(clock: Clock, backoff: Backoff, onReady: () => void) {
    this.#clock = clock
    this.#backoff = backoff
    this.#onReady = onReady
  }

  /** Keys that are queued or being processed. Delayed keys do not count. */
  pendingKeys(): string[] {
    return [...new Set([...this.#processing, ...this.#dirty])]
  }

  /** How many keys are available to {@link get}. */
  get depth(): number {
    return this.#incoming.length + this.#outgoing.length
  }

  /** Whether there are no {@link pendingKeys}. */
  get isEmpty(): boolean {
    return this.#processing.size === 0 && this.#dirty.size === 0
  }

  add(key: string): void {
    if (this.#dirty.has(key)) return
    this.#dirty.add(key)
    if (this.#processing.has(key)) return
    this.#incoming.push(key)
    this.#onReady()
  }

  /** Adds a key after a delay. The earliest of several times wins. */
  addAfter(key: string, ms: number): void {
    if (ms === Infinity) return
    const delayMs = Math.max(MIN_DELAY_MS, ms)
    const dueAt = monotonicNow(this.#clock) + delayMs
    const scheduled = this.#delayed.get(key)
    if (scheduled && scheduled.dueAt <= dueAt) return
    scheduled?.cancel()
    const onDue = (): void => {
      this.#delayed.delete(key)
      this.add(key)
    }
    this.#delayed.set(key, { dueAt, cancel: startTimer(this.#clock, onDue, delayMs) })
  }

  /** Adds a failed key with exponential backoff. */
  addRateLimited(key: string): void {
    const { baseDelayMs, maxDelayMs } = this.#backoff
    const failures = this.failuresOf(key)
    this.#failures.set(key, failures + 1)
    this.addAfter(key, Math.min(maxDelayMs, Math.max(MIN_DELAY_MS, baseDelayMs) * 2 ** failures))
  }

  /** Adds now the failed keys that are backing off, unless they have more than `maxFailures`. */
  skipBackoff(maxFailures: number): void {
    for (const [key, failures] of this.#failures) {
      if (failures > maxFailures) continue
      this.#delayed.get(key)?.cancel()
      if (this.#delayed.delete(key)) this.add(key)
    }
  }

  /** The key's consecutive failures. */
  failuresOf(key: string): number {
    return this.#failures.get(key) ?? 0
  }

  /** Resets the key's backoff. */
  forget(key: string): void {
    this.#failures.delete(key)
  }

  /** Returns the next key, which counts as being processed until {@link done}. */
  get(): string | undefined {
    if (!this.#outgoing.length) this.#outgoing = this.#incoming.splice(0).toReversed()
    const key = this.#outgoing.pop()
    if (key === undefined) return undefined
    this.#dirty.delete(key)
    this.#processing.add(key)
    return key
  }

  /** Forgets that a key was added since {@link get}, because its processing starts only now. */
  markClean(key: string): void {
    this.#dirty.delete(key)
  }

  done(key: string): void {
    if (this.#processing.delete(key) && this.#dirty.delete(key)) this.add(key)
  }

  /** Drops all keys and timers. */
  clear(): void {
    for (const { cancel } of this.#delayed.values()) cancel()
    for (const keys of [this.#delayed, this.#dirty, this.#processing, this.#failures]) keys.clear()
    this.#incoming = []
    this.#outgoing = []
  }
}

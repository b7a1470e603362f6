import type { Clock } from '../lib/clock.ts'

/** How a {@link WorkQueue} spaces the retries of one key. */
export interface WorkQueueBackoff {
  /** After the first failure, in milliseconds; doubles with each. */
  readonly baseDelayMs: number
  readonly maxDelayMs: number
}

/**
 * A queue of keys with client-go's promises (`util/workqueue`): a key is in it once, however often it is added; it is
 * never worked on twice at a time; what is added while it is worked on comes again after that.
 */
export class WorkQueue {
  readonly #clock: Clock
  readonly #backoff: WorkQueueBackoff
  readonly #onReady: () => void
  /** Keys that are to be worked on, in order. */
  readonly #queue = new Set<string>()
  readonly #processing = new Set<string>()
  /** Of those in work, the keys that were added again. */
  readonly #again = new Set<string>()
  readonly #delayed = new Map<string, { readonly at: number; readonly timer: unknown }>()
  readonly #failures = new Map<string, number>()

  /** @param onReady called when a key has become ready to be taken */
  constructor(clock: Clock, backoff: WorkQueueBackoff, onReady: () => void) {
    this.#clock = clock
    this.#backoff = backoff
    this.#onReady = onReady
  }

  add(key: string): void {
    if (this.#processing.has(key)) {
      this.#again.add(key)
      return
    }
    this.#queue.add(key)
    this.#onReady()
  }

  /** Adds a key later. Of several times the earliest counts. */
  addAfter(key: string, ms: number): void {
    if (!(ms > 0)) return this.add(key)
    const at = this.#clock.now() + ms
    const planned = this.#delayed.get(key)
    if (planned && planned.at <= at) return
    this.#clock.clearTimeout(planned?.timer)
    const timer = this.#clock.setTimeout(() => {
      this.#delayed.delete(key)
      this.add(key)
    }, ms)
    this.#delayed.set(key, { at, timer })
  }

  /** Adds a key that has failed, each time later. */
  addRateLimited(key: string): void {
    const failures = this.#failures.get(key) ?? 0
    this.#failures.set(key, failures + 1)
    this.addAfter(key, Math.min(this.#backoff.maxDelayMs, this.#backoff.baseDelayMs * 2 ** failures))
  }

  /** How often a key has failed in a row. */
  failuresOf(key: string): number {
    return this.#failures.get(key) ?? 0
  }

  /** A key has succeeded. */
  forget(key: string): void {
    this.#failures.delete(key)
  }

  /** The next key, which is in work until {@link done}. */
  take(): string | undefined {
    const [key] = this.#queue
    if (key === undefined) return undefined
    this.#queue.delete(key)
    this.#processing.add(key)
    return key
  }

  done(key: string): void {
    this.#processing.delete(key)
    if (this.#again.delete(key)) this.add(key)
  }

  /** Drops all that waits. */
  clear(): void {
    for (const { timer } of this.#delayed.values()) this.#clock.clearTimeout(timer)
    for (const keys of [this.#delayed, this.#queue, this.#again, this.#failures]) keys.clear()
  }
}

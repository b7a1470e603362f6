import { monotonicNow, type Clock } from '../lib/timers.ts'
import { newTooManyRequests } from '../apimachinery/api-errors.ts'
import type { StatusError } from '../apimachinery/status.ts'

/** The result of {@link Ready.check}. */
export interface ReadyState {
  /** The number of times that the cache has become ready. */
  readonly generation: number
  /** The milliseconds since the cache's readiness last changed. */
  readonly elapsed: number
  /** Why the cache is not ready, or `undefined` if it is. */
  readonly error: Error | undefined
}

interface Waiter {
  readonly resolve: () => void
  readonly reject: (error: Error) => void
}

/** The cache's readiness: pending, ready, or permanently stopped (`pkg/storage/cacher/ready.go`). */
export class Ready {
  readonly #clock: Clock
  readonly #waiters = new Set<Waiter>()
  #state: 'pending' | 'ready' | 'stopped' = 'pending'
  #generation = 0
  #lastError: Error | undefined
  #lastChange: number

  constructor(clock: Clock) {
    this.#clock = clock
    this.#lastChange = monotonicNow(clock)
  }

  get isReady(): boolean {
    return this.#state === 'ready'
  }

  check(): ReadyState {
    return {
      generation: this.#generation,
      elapsed: monotonicNow(this.#clock) - this.#lastChange,
      error: this.#error(),
    }
  }

  /**
   * Resolves when the cache is ready. Rejects if the cache is stopped or the signal aborts. If the cache becomes
   * pending again before the caller resumes, the wait continues.
   */
  async wait(signal?: AbortSignal): Promise<void> {
    while (this.#state === 'pending') {
      if (signal?.aborted) throw signal.reason
      await new Promise<void>((resolve, reject) => {
        const done = (settle: () => void) => (): void => {
          this.#waiters.delete(waiter)
          signal?.removeEventListener('abort', onAbort)
          settle()
        }
        const waiter: Waiter = {
          resolve: done(resolve),
          reject: (error) => done(() => reject(error))(),
        }
        const onAbort = (): void => waiter.reject(signal!.reason as Error)
        this.#waiters.add(waiter)
        signal?.addEventListener('abort', onAbort, { once: true })
      })
    }
    if (this.#state === 'stopped') throw this.#error()!
  }

  setReady(): void {
    if (this.#state !== 'pending') return
    this.#change('ready')
    this.#generation++
    this.#lastError = undefined
    for (const waiter of this.#waiters) waiter.resolve()
  }

  /** Marks the cache as not ready, with the error that caused it, if any. */
  setPending(error?: Error): void {
    if (this.#state === 'stopped') return
    this.#lastError = error
    if (this.#state === 'ready') this.#change('pending')
  }

  stop(): void {
    if (this.#state === 'stopped') return
    this.#change('stopped')
    for (const waiter of this.#waiters) waiter.reject(this.#error()!)
  }

  #change(state: 'pending' | 'ready' | 'stopped'): void {
    this.#state = state
    this.#lastChange = monotonicNow(this.#clock)
  }

  #error(): Error | undefined {
    switch (this.#state) {
      case 'ready':
        return undefined
      case 'stopped':
        return new Error('apiserver cacher is stopped')
      case 'pending': {
        const why = this.#lastError === undefined ? '' : `: ${this.#lastError.message}`
        return new Error(`storage is (re)initializing${why}`)
      }
    }
  }
}

/**
 * Returns the Retry-After, in seconds, for a cache that has been unavailable for `downtime` milliseconds
 * (`pkg/storage/cacher/util.go: calculateRetryAfterForUnreadyCache`).
 */
export function retryAfterForUnreadyCache(downtime: number): number {
  return Math.trunc(Math.min(30, Math.max(1, Math.exp((0.06 * downtime) / 1000))))
}

/** Creates the 429 error for a cache that is not ready. The message comes from `state.error`. */
export function newUnreadyError(state: ReadyState): StatusError {
  return newTooManyRequests(state.error?.message ?? '', retryAfterForUnreadyCache(state.elapsed))
}

import { type Clock, delay } from '../lib/clock.ts'
import type { CallLimits } from '../lib/deadline.ts'
import { backoff } from '../retry/policy.ts'

interface SessionObserver {
  readonly running: boolean
  waitForSession(limits: CallLimits): Promise<void>
}

const RETRY_MS = 200

/** Waits until informers reflect their sessions' writes. Callers share one wait, however many there are. */
export class WriteBarrier {
  readonly #informers: readonly SessionObserver[]
  readonly #clock: Clock
  readonly #signal: AbortSignal
  readonly #callbacks: (() => void)[] = []
  #isDraining = false

  /** @param signal ends all waits */
  constructor(informers: readonly SessionObserver[], clock: Clock, signal: AbortSignal) {
    this.#informers = informers
    this.#clock = clock
    this.#signal = signal
  }

  /** Resolves once all writes so far are reflected, or on abort. Continuous writes delay it by one round at most. */
  wait(): Promise<void> {
    return new Promise((resolve) => {
      this.#callbacks.push(resolve)
      if (!this.#isDraining) void this.#drain()
    })
  }

  async #drain(): Promise<void> {
    this.#isDraining = true
    while (this.#callbacks.length) {
      const batch = this.#callbacks.splice(0)
      await Promise.all(this.#informers.map((informer) => this.#waitFor(informer)))
      for (const callback of batch) callback()
    }
    this.#isDraining = false
  }

  /** Retries, because continuing with a stale store would repeat the writes. */
  async #waitFor(informer: SessionObserver): Promise<void> {
    const signal = this.#signal
    for (let attempt = 0; informer.running && !signal.aborted; attempt++) {
      try {
        return await informer.waitForSession({ signal })
      } catch {
        await delay(this.#clock, backoff(RETRY_MS, attempt), signal).catch(() => {})
      }
    }
  }
}

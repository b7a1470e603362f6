import { onAbort } from '@freshread/core/apiserver'
import type { VirtualTime } from './virtual-time.ts'

/** The requests of one run that get no response, and whose callers are still waiting. */
export class Silences {
  readonly #time: VirtualTime
  /** Maps the function that cancels a silence to the values that identify it, and the function that ends it. */
  readonly #open = new Map<() => void, { readonly state: readonly number[]; readonly end: () => void }>()

  constructor(time: VirtualTime) {
    this.#time = time
  }

  get size(): number {
    return this.#open.size
  }

  /** Identifies the waiting requests and their deadlines, for the hash of the run's state. */
  get state(): number[] {
    return [...this.#open.values()].flatMap(({ state }) => state)
  }

  /** Calls `onEnd` after `ms`, or as soon as `signal` aborts. */
  begin(requestKey: number, ms: number, signal: AbortSignal, onEnd: () => void): void {
    if (signal.aborted) return onEnd()
    const stop = (): void => {
      this.#open.delete(stop)
      cancelTimer()
      unsubscribe()
    }
    const end = (): void => {
      stop()
      onEnd()
    }
    const cancelTimer = this.#time.after(ms, end)
    const unsubscribe = onAbort(signal, end)
    this.#open.set(stop, { state: [requestKey, this.#time.elapsed + ms], end })
  }

  /** Ends all silences early. */
  endAll(): void {
    for (const { end } of this.#open.values()) end()
  }

  /** Cancels all silences, so that their timers cannot fire in the next run. */
  clear(): void {
    for (const stop of this.#open.keys()) stop()
  }
}

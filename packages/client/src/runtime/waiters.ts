import type { Clock } from '../lib/clock.ts'
import { type CallLimits, timeoutError } from '../lib/deadline.ts'
import { backoff } from '../retry/policy.ts'

interface Waiter {
  readonly isReached: () => boolean
  /** It waits for a state that may never come if the server goes back in time. */
  readonly isPast: boolean
  readonly done: () => void
  readonly fail: (reason: Error) => void
}

/** Milliseconds in which a change usually arrives by itself. */
const PATIENCE_MS = 200

/** Those who wait until something shows a state. */
export class Waiters {
  readonly #clock: Clock
  readonly #stopped: () => AbortSignal
  readonly #waiters = new Set<Waiter>()

  /** @param stopped gives the signal that ends a wait with its reason */
  constructor(clock: Clock, stopped: () => AbortSignal) {
    this.#clock = clock
    this.#stopped = stopped
  }

  /**
   * Resolves when `isReached`; rejects with a signal's reason or a TimeoutError.
   *
   * @param onImpatient told how many milliseconds it has taken, when that is longer than a change does, again and again,
   * ever more rarely; without it, {@link fail} does not end the wait
   */
  until(
    isReached: () => boolean,
    { signal, timeoutMs }: CallLimits,
    onImpatient?: (waitedMs: number) => void,
  ): Promise<void> {
    return new Promise((resolve, reject) => {
      const stopped = this.#stopped()
      for (const given of [signal, stopped]) if (given?.aborted) return reject(given.reason as Error)
      if (isReached()) return resolve()
      const clock = this.#clock
      const began = clock.now()
      const end = (settle: () => void) => (): void => {
        this.#waiters.delete(waiter)
        clock.clearTimeout(deadline)
        clock.clearTimeout(patience)
        signal?.removeEventListener('abort', onAbort)
        stopped.removeEventListener('abort', onStop)
        settle()
      }
      const waiter: Waiter = {
        isReached,
        isPast: !!onImpatient,
        done: end(resolve),
        fail: (reason) => end(() => reject(reason))(),
      }
      const onAbort = end(() => reject(signal!.reason as Error))
      const onStop = end(() => reject(stopped.reason as Error))
      const deadline =
        timeoutMs === undefined
          ? undefined
          : clock.setTimeout(
              end(() => reject(timeoutError(timeoutMs))),
              timeoutMs,
            )
      let patience: unknown
      const wait = (earlier: number): void => {
        patience = clock.setTimeout(
          () => {
            wait(earlier + 1)
            onImpatient!(clock.now() - began)
          },
          backoff(PATIENCE_MS, earlier),
        )
      }
      if (onImpatient) wait(0)
      signal?.addEventListener('abort', onAbort)
      stopped.addEventListener('abort', onStop)
      this.#waiters.add(waiter)
    })
  }

  /** Lets go those whose state is reached. */
  wake(): void {
    for (const waiter of this.#waiters) if (waiter.isReached()) waiter.done()
  }

  /** Lets down those who wait for a state that there may never be. */
  fail(reason: Error): void {
    for (const waiter of this.#waiters) if (waiter.isPast) waiter.fail(reason)
  }
}

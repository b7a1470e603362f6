import { startWatchdog, systemClock } from '../../lib/clock.ts'
import { abortable } from '../../lib/deadline.ts'
import { onAbort } from '../../lib/signal.ts'

/**
 * One attempt to get a credential, which several clients may await.
 *
 * A person may still be typing, so a call's timeout never ends it. It is abandoned once all of its clients have closed,
 * and then ends as soon as it has run for `minMs`. A client that joins later cannot prevent that, or a hung plugin would
 * survive every reconnect.
 */
export class Login<Result> {
  /** Rejects as soon as the login is ended, without waiting for `run`. */
  readonly result: Promise<Result>
  readonly #controller = new AbortController()
  /** The signal of each open client, and the function that removes its listener. */
  readonly #clients = new Map<AbortSignal, () => void>()
  #isAbandoned = false
  #isSlow = false

  /** @param run receives a signal that aborts if the login is ended */
  constructor(run: (ended: AbortSignal) => Promise<Result>, minMs: number) {
    const { ended } = this
    const onSlow = (): void => {
      this.#isSlow = true
      this.#endIfDue()
    }
    // A plugin runs in real time, whatever the session's clock.
    const cancelTimer = startWatchdog(systemClock, onSlow, minMs)
    this.result = abortable(run(ended), ended).finally(() => {
      cancelTimer()
      for (const removeListener of this.#clients.values()) removeListener()
    })
  }

  get ended(): AbortSignal {
    return this.#controller.signal
  }

  /** @param closed aborts when the client closes */
  join(closed: AbortSignal): void {
    if (this.#clients.has(closed)) return
    const leave = (): void => {
      this.#clients.delete(closed)
      this.#isAbandoned ||= this.#clients.size === 0
      this.#endIfDue()
    }
    this.#clients.set(closed, onAbort(closed, leave))
  }

  #endIfDue(): void {
    if (this.#isAbandoned && this.#isSlow) this.#controller.abort()
  }
}

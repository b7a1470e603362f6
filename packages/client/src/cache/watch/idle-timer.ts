import { type Clock, monotonicNow, startTimer } from '../../lib/clock.ts'

/** Calls `onIdle` each time that `timeoutMs` passes without a call of `touch()`. */
export class IdleTimer {
  readonly #clock: Clock
  readonly timeoutMs: number
  readonly #onIdle: () => void
  #lastActivity: number
  #cancel: () => void

  constructor(clock: Clock, timeoutMs: number, onIdle: () => void) {
    this.#clock = clock
    this.timeoutMs = timeoutMs
    this.#onIdle = onIdle
    this.#lastActivity = monotonicNow(clock)
    this.#cancel = this.#schedule()
  }

  /** Records activity. It does not reschedule the timer, which would be costly for every batch of events. */
  touch(): void {
    this.#lastActivity = monotonicNow(this.#clock)
  }

  stop(): void {
    this.#cancel()
  }

  #schedule(): () => void {
    const since = this.#lastActivity
    const check = (): void => {
      const isIdle = this.#lastActivity === since
      if (isIdle) this.touch()
      this.#cancel = this.#schedule()
      if (isIdle) this.#onIdle()
    }
    return startTimer(this.#clock, check, since + this.timeoutMs - monotonicNow(this.#clock))
  }
}

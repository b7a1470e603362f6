import type { Clock } from '../lib/clock.ts'

/** Notices that nothing has been heard for a while. */
export class SilenceAlarm {
  readonly #clock: Clock
  readonly #onSilence: (ms: number) => void
  #heard: number
  #timer: unknown

  /**
   * @param firstMs milliseconds of silence that are too long in the beginning
   * @param ms the same from then on
   * @param onSilence told, again and again while it lasts, which of the two has passed
   */
  constructor(clock: Clock, firstMs: number, ms: number, onSilence: (ms: number) => void) {
    this.#clock = clock
    this.#onSilence = onSilence
    this.#heard = clock.now()
    this.#listen(firstMs, ms, this.#heard)
  }

  /** Something was heard. Costs nothing but a look at the clock. */
  hear(): void {
    this.#heard = this.#clock.now()
  }

  stop(): void {
    this.#clock.clearTimeout(this.#timer)
  }

  #listen(ms: number, nextMs: number, since: number): void {
    this.#timer = this.#clock.setTimeout(
      () => {
        if (this.#heard > since) return this.#listen(nextMs, nextMs, this.#heard)
        this.#listen(nextMs, nextMs, this.#clock.now())
        this.#onSilence(ms)
      },
      since + ms - this.#clock.now(),
    )
  }
}

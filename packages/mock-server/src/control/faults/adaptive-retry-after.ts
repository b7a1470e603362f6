const MAX_SECONDS = 32
/** The rate of refusals, per second, at which the delay doubles. */
const OVERLOAD_RATE = 3

/**
 * The Retry-After of a priority level, which follows its recent refusals. Neither time nor a success lowers it
 * (`pkg/util/flowcontrol/dropped_requests_tracker.go`).
 */
export class AdaptiveRetryAfter {
  #seconds = 1
  #doubledAt = -Infinity
  /** The number of refusals in each recent whole second. */
  readonly #refusals = new Map<number, number>()

  /** Counts a refusal, and returns its Retry-After in seconds. */
  recordRefusal(nowMs: number): number {
    const now = Math.floor(nowMs / 1000)
    const count = this.#refusals.get(now) ?? 0
    if (count === 0) this.#adjust(now)
    this.#refusals.set(now, count + 1)
    return this.#seconds
  }

  #adjust(now: number): void {
    const seconds = this.#seconds
    let recent = 0
    for (const [second, count] of this.#refusals) {
      if (now - second <= seconds) recent += count
      else if (now - second > MAX_SECONDS) this.#refusals.delete(second)
    }
    if (recent >= OVERLOAD_RATE * seconds && now - this.#doubledAt >= seconds) {
      this.#seconds = Math.min(2 * seconds, MAX_SECONDS)
      this.#doubledAt = now
    } else if (recent < seconds) {
      this.#seconds = Math.max(1, seconds - 1)
    }
  }
}

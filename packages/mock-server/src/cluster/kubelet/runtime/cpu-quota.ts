import type { Clock } from '@freshread/core'
import { monotonicNow, pause } from '@freshread/core/apiserver'

const MAX_STEPS = 25_000
const FIRST_PAUSE_MS = 1000

/** Throttles a script that never sleeps, which would otherwise block the server and keep the cluster from settling. */
export class CpuQuota {
  readonly #clock: Clock
  #steps = 0
  #pauseMs = FIRST_PAUSE_MS
  #pausedUntil = -Infinity

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Counts one command against the quota, and pauses the script if the quota is used up. Each pause is twice as long as
   * the last, so that a busy loop resumes only a few times when a test advances a fake clock by days.
   */
  spend(signal: AbortSignal): Promise<void> {
    const now = monotonicNow(this.#clock)
    if (++this.#steps > MAX_STEPS) {
      this.#steps = 0
      this.#pausedUntil = now + this.#pauseMs
      this.#pauseMs *= 2
    }
    return pause(this.#clock, this.#pausedUntil - now, signal)
  }

  /** Resets the quota after the script has slept. */
  refill(): void {
    this.#steps = 0
    this.#pauseMs = FIRST_PAUSE_MS
  }
}

const INITIAL_MS = 10_000
const MAX_MS = 300_000

/**
 * The kubelet's backoff for restarts and image pulls. The delay starts at 10 s and doubles up to 5 min. It resets if a
 * failure comes more than 10 min after the last attempt.
 */
export class Backoff {
  #attempts: number
  #lastAttempt: number

  constructor(attempts = 0, lastAttempt = 0) {
    this.#attempts = attempts
    this.#lastAttempt = lastAttempt
  }

  /** How long to wait after a failure at `time`. */
  delayAfter(time: number): number {
    if (time - this.#lastAttempt > 2 * MAX_MS) this.#attempts = 0
    return this.#attempts === 0 ? 0 : Math.min(MAX_MS, INITIAL_MS * 2 ** (this.#attempts - 1))
  }

  recordAttempt(time: number): void {
    this.#attempts++
    this.#lastAttempt = time
  }
}

/** Formats a delay as Go does: `40s`, `1m20s`. */
export function formatDelay(ms: number): string {
  const minutes = Math.floor(ms / 60_000)
  return `${minutes > 0 ? `${minutes}m` : ''}${(ms / 1000) % 60}s`
}

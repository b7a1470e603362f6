import { type Clock, monotonicNow } from '../../lib/clock.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { isPermanent } from '../../retry/classify.ts'
import { HEALTHY_MS } from './reconnects.ts'
import type { ReflectorEvent } from './reflector.ts'

const WARN_AFTER_FAILURES = 3

/**
 * Allows one warning for each series of a reflector's failures. A healthy watch ends the series. A watch that only opens
 * does not, because a server may accept every watch and then fail it.
 */
export class FailureSeries {
  readonly #clock: Clock
  readonly #store: { readonly resourceVersion: string }
  #opened: { readonly at: number; readonly version: string } | undefined
  /** How long watches have been open since the last failure. A proxy may end each of them early. */
  #openMs = 0
  /** The reflector's own count starts again after a long connection, so it never grows if each failure is slow. */
  #count = 0
  #isLasting = false
  #hasWarned = false

  constructor(clock: Clock, store: { readonly resourceVersion: string }) {
    this.#clock = clock
    this.#store = store
  }

  record(event: ReflectorEvent): void {
    switch (event.type) {
      case 'open':
        this.#opened = { at: monotonicNow(this.#clock), version: this.#store.resourceVersion }
        return
      case 'closed':
        return this.#onWatchEnded(event.isRoutine)
      case 'failed':
        this.#onWatchEnded(false)
        return this.#onFailed(event.error, event.failures)
    }
  }

  /** Whether the last failure needs a warning. After it has returned true, the rest of the series needs none. */
  takeWarning(): boolean {
    const isDue = this.#isLasting && !this.#hasWarned
    this.#hasWarned ||= isDue
    return isDue
  }

  #onWatchEnded(isRoutine: boolean): void {
    if (!this.#opened) return
    const { at, version } = this.#opened
    this.#opened = undefined
    this.#openMs += monotonicNow(this.#clock) - at
    if (isRoutine || this.#openMs >= HEALTHY_MS || version !== this.#store.resourceVersion) this.#endSeries()
  }

  #onFailed(error: unknown, failures: number): void {
    if (failures === 1) this.#endSeries()
    this.#openMs = 0
    this.#count++
    // A request that has timed out has already been failing for a long time.
    const hasTimedOut = fieldsOf(error).name === 'TimeoutError'
    this.#isLasting = isPermanent(error) || hasTimedOut || Math.max(failures, this.#count) >= WARN_AFTER_FAILURES
  }

  #endSeries(): void {
    this.#count = 0
    this.#hasWarned = false
  }
}

import { type Clock, monotonicNow } from '../../lib/clock.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { isPermanent } from '../../failures/classify.ts'
import { HEALTHY_MS } from './reconnects.ts'
import type { ReflectorEvent } from './reflector.ts'

const WARN_AFTER_FAILURES = 3

/** A timeout has its own warning, which must not hide the error that the server returns once it responds. */
type Problem = 'timeout' | 'error'

/**
 * Allows one warning for each problem in a series of a reflector's failures. A healthy watch ends the series. A watch that
 * only opens does not, because a server may accept every watch and then fail it.
 */
export class FailureSeries {
  readonly #clock: Clock
  readonly #store: { readonly resourceVersion: string }
  readonly #reported = new Set<Problem>()
  #opened: { readonly at: number; readonly version: string } | undefined
  /** How long watches have been open since the last failure. A proxy may end each of them early. */
  #openMs = 0
  /** The reflector's own count starts again after a long connection, so it never grows if each failure is slow. */
  #count = 0
  /** It is set if the last failure deserves a warning. */
  #problem: Problem | undefined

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
        return this.#onFailed(event.error, event.isPersistent)
    }
  }

  /** Whether the last failure needs a warning. Once it has returned true, the same problem needs no further one. */
  takeWarning(): boolean {
    if (!this.#problem || this.#reported.has(this.#problem)) return false
    this.#reported.add(this.#problem)
    return true
  }

  /** Ends the series. */
  reset(): void {
    this.#opened = undefined
    this.#count = 0
    this.#reported.clear()
  }

  #onWatchEnded(isRoutine: boolean): void {
    if (!this.#opened) return
    const { at, version } = this.#opened
    this.#opened = undefined
    this.#openMs += monotonicNow(this.#clock) - at
    if (isRoutine || this.#openMs >= HEALTHY_MS || version !== this.#store.resourceVersion) this.reset()
  }

  #onFailed(error: unknown, isOld = false): void {
    // A request that timed out has been failing for a long time, unless a deadline has only ended an open watch.
    const hasTimedOut = !this.#opened && fieldsOf(error).name === 'TimeoutError'
    this.#onWatchEnded(false)
    this.#openMs = 0
    const isPersistent = ++this.#count >= WARN_AFTER_FAILURES || isOld || isPermanent(error)
    this.#problem = hasTimedOut ? 'timeout' : isPersistent ? 'error' : undefined
  }
}

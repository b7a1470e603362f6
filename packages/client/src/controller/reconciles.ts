import { type Clock, monotonicNow, startTimer } from '../lib/clock.ts'
import { recordDeadline } from '../lib/deadline.ts'
import { timeoutError } from '../lib/timeout-error.ts'
import { onAbort } from '../lib/signal.ts'
import { checkOption } from '../lib/validate.ts'
import { checkResult } from './check-result.ts'
import { DELAY, type ReconcileContext, type Reconciler } from './options.ts'
import type { ActiveReconcile, ReconcileEnding } from './supervision.ts'

export interface AttemptResult {
  readonly ending: ReconcileEnding
  readonly durationMs: number
  readonly requeueAfterMs: number
  readonly error?: unknown
}

/** Calls a reconciler with a time limit, and tracks each call until it ends, even after a timeout. */
export class Reconciles {
  /** The running reconciles by key. One that ignores its timeout stays here even after the controller stops. */
  readonly active: Map<string, ActiveReconcile> = new Map()
  readonly #reconcile: Reconciler<string>
  readonly #clock: Clock

  constructor(reconcile: Reconciler<string>, clock: Clock) {
    this.#reconcile = reconcile
    this.#clock = clock
  }

  /** Resolves when the reconcile ends or times out. Never rejects. */
  async attempt(key: string, context: ReconcileContext, timeoutMs: number): Promise<AttemptResult> {
    const startedAt = monotonicNow(this.#clock)
    const durationMs = (): number => monotonicNow(this.#clock) - startedAt
    // Forward the abort manually, so that the link can be removed afterwards. `AbortSignal.any` would keep the new
    // signal and its listeners in memory.
    const own = timeoutMs === Infinity ? undefined : new AbortController()
    const unfollow = onAbort(own && context.signal, () => own?.abort(context.signal.reason))
    if (own) recordDeadline(own.signal, this.#clock, timeoutMs, context.signal)
    let hasTimedOut = false
    let cancelTimer!: () => void
    let settleTimeout!: (value?: undefined) => void
    // Stop waiting for the reconcile only on a timeout. After any other abort, wait for it to finish.
    const timeout = new Promise<undefined>((resolve, reject) => {
      settleTimeout = resolve
      const onTimeout = (): void => {
        const error = timeoutError(timeoutMs, `the reconcile of ${key}`)
        hasTimedOut = true
        reject(error)
        own?.abort(error)
      }
      cancelTimer = startTimer(this.#clock, onTimeout, timeoutMs)
    })
    try {
      const work = Promise.resolve(this.#reconcile(key, { ...context, signal: own?.signal ?? context.signal }))
      const onEnded = (): void => void this.active.delete(key)
      this.active.set(key, { key, startedAt, ended: work.then(onEnded, onEnded) })
      const returned = await Promise.race([work, timeout])
      checkResult('reconcile', returned)
      const requeueAfterMs = returned?.requeueAfterMs ?? Infinity
      checkOption('reconcile', 'requeueAfterMs', requeueAfterMs, DELAY)
      const ending = requeueAfterMs === Infinity ? 'success' : 'requeue'
      return { ending, durationMs: durationMs(), requeueAfterMs }
    } catch (error) {
      const ending = hasTimedOut ? 'timeout' : 'error'
      return { ending, durationMs: durationMs(), requeueAfterMs: Infinity, error }
    } finally {
      cancelTimer()
      // Leak detectors report a promise that never settles.
      settleTimeout()
      unfollow()
    }
  }
}

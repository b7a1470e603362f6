import { type Clock, monotonicNow } from '../../lib/clock.ts'
import { mayBeStartUpDenial } from '../../retry/refusals.ts'
import { KubeError } from '../kube-error.ts'
import { retryAfter } from './transient-errors.ts'

const START_UP_MS = 10_000

/** Whether the server or a node is unavailable. The API server reports an unreachable kubelet or etcd with 500. */
export function isOutage(error: unknown): boolean {
  if (error instanceof KubeError && error.code >= 500) return error.code !== 501
  return retryAfter(error, 0) !== undefined || (error as Error | undefined)?.name === 'TimeoutError'
}

/** Tells an outage from a lasting failure, for a read that is repeated for as long as its caller waits. */
export class OutagePolicy {
  readonly #clock: Clock
  #isFirstAttempt = true
  #deniedSince: number | undefined

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /** Records an attempt that the server did not deny. */
  recordAttempt(): void {
    this.#isFirstAttempt = false
    this.#deniedSince = undefined
  }

  shouldRetry(error: unknown): boolean {
    if (isOutage(error)) {
      this.recordAttempt()
      return true
    }
    // A restarted server denies every request until it has loaded its RBAC rules.
    const isDenial = error instanceof KubeError && mayBeStartUpDenial({ status: error.code, body: error.status })
    if (!isDenial || this.#isFirstAttempt) return false
    const now = monotonicNow(this.#clock)
    this.#deniedSince ??= now
    return now - this.#deniedSince < START_UP_MS
  }
}

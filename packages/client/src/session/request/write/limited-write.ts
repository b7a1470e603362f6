// Applies `maxConcurrentWrites` to one write. `retry/write-limit.ts` has the limit itself.
import { delay } from '../../../lib/clock.ts'
import { deadlineOf } from '../../../lib/deadline.ts'
import { digest } from '../../../lib/digest.ts'
import { type RequestInfo, isUnstoredSubresource } from '../../../protocol/request-path.ts'
import type { Place, WriteLimit } from '../../../retry/write-limit.ts'
import type { Answered } from '../../exchange.ts'
import type { Call } from '../call.ts'
import { isForAnotherRequest } from '../nested-requests.ts'
import { isReview } from './dry-run.ts'
import { identityOf } from './held-write.ts'

/** A write that has waited is not sent this close to its timeout. */
const MIN_TIME_LEFT_MS = 50

export class LimitedWrite {
  readonly #write: Call<Answered>
  readonly #limit: WriteLimit
  readonly #max: number
  #isWaiting = false
  /** A write that has left the head of the queue for a hold returns to that position. */
  #hasWaited = false

  /** Returns `undefined` if no limit applies. Call it as the write starts, while its async context is the caller's. */
  static of(write: Call<Answered>): LimitedWrite | undefined {
    const max = write.settings.maxConcurrentWrites
    // A request for another request must not wait for the place that the other one holds.
    return max && !isExempt(write.request) && !isForAnotherRequest() ? new LimitedWrite(write, max) : undefined
  }

  private constructor(write: Call<Answered>, max: number) {
    this.#write = write
    // The key outlives the call, so it must not contain credentials.
    this.#limit = write.traffic.state.writeLimitOf(digest(identityOf(write.exchange)), write.settings.clock)
    this.#max = max
  }

  tryAcquire(): Place | undefined {
    return this.#limit.tryAcquire(this.#max)
  }

  /** Waits for a place, and reports that wait. */
  async acquire(): Promise<Place> {
    const { log, time, context } = this.#write
    const isRetry = log.tries.length > 0
    const startedAt = time.now
    log.held('throttled')
    this.#isWaiting = true
    try {
      return await this.#acquireInTime(isRetry || this.#hasWaited)
    } finally {
      this.#isWaiting = false
      this.#hasWaited = true
      const waitedMs = time.now - startedAt
      context.counters.waitedMs += Math.round(waitedMs)
      if (!isRetry) time.postponeStart(waitedMs)
    }
  }

  /** Explains a timeout during the wait. */
  get waitError(): Error | undefined {
    if (!this.#isWaiting) return undefined
    return new Error('The write was still waiting for "maxConcurrentWrites"; raise "timeoutMs" for a long job')
  }

  /**
   * The writes of a burst time out together, and each timeout frees a place. Without a margin, the whole queue would be
   * sent and aborted in that instant, and every write would be in doubt.
   */
  async #acquireInTime(goesFirst: boolean): Promise<Place> {
    const { settings, signal } = this.#write
    const place = await this.#limit.acquire(this.#max, goesFirst, signal)
    if ((deadlineOf(signal)?.remainingMs() ?? Infinity) >= MIN_TIME_LEFT_MS) return place
    place.release()
    await delay(settings.clock, 2 * MIN_TIME_LEFT_MS, signal)
    // The timeout no longer applies, as with the signal of a finished reconcile.
    return this.#limit.acquire(this.#max, goesFirst, signal)
  }
}

/** Behind a bulk job, a leader would lose its Lease. Reads wait for reviews and tokens, and streams need no seat. */
function isExempt(request: RequestInfo): boolean {
  const isLease = request.group === 'coordination.k8s.io' && request.resource === 'leases'
  return isLease || isReview(request) || isUnstoredSubresource(request)
}

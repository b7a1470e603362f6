// Applies `maxConcurrentWrites` to one write. `retry/write-limit.ts` has the limit itself.
import { digest } from '../../../lib/digest.ts'
import { type RequestInfo, isUnstoredSubresource } from '../../../protocol/request-path.ts'
import type { Place, WriteLimit } from '../../../retry/write-limit.ts'
import type { Answered } from '../../exchange.ts'
import type { Call } from '../call.ts'
import { isForAnotherRequest } from '../nested-requests.ts'
import { isReview } from './dry-run.ts'
import { identityOf } from './held-write.ts'

export class LimitedWrite {
  readonly #write: Call<Answered>
  readonly #limit: WriteLimit
  readonly #max: number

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
    const { log, time, context, signal } = this.#write
    const isRetry = log.tries.length > 0
    const startedAt = time.now
    log.held('throttled')
    try {
      return await this.#limit.acquire(this.#max, isRetry, signal)
    } finally {
      const waitedMs = time.now - startedAt
      context.counters.waitedMs += Math.round(waitedMs)
      if (!isRetry) time.postponeStart(waitedMs)
    }
  }
}

/** Behind a bulk job, a leader would lose its Lease. Reads wait for reviews and tokens, and streams need no seat. */
function isExempt(request: RequestInfo): boolean {
  const isLease = request.group === 'coordination.k8s.io' && request.resource === 'leases'
  return isLease || isReview(request) || isUnstoredSubresource(request)
}

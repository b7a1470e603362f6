// Applies `maxConcurrentWrites` to one write. `session/retry/write-limit.ts` has the limit itself.
import { digest } from '../../../lib/digest.ts'
import type { WritePermit, WriteLimit } from '../../retry/write-limit.ts'
import type { AdapterResponse } from '../../exchange.ts'
import { identityOf } from '../attempt.ts'
import type { Call } from '../call.ts'
import { awaitTimeout, isAboutToTimeOut, mustNotQueue, waitUntil } from './queueing.ts'

export class LimitedWrite {
  readonly #write: Call<AdapterResponse>
  readonly #limit: WriteLimit
  readonly #max: number
  /** A write that has left the head of the queue for a hold returns to that position. */
  #hasWaited = false

  /** Returns `undefined` if no limit applies. Call it as the write starts, while its async context is the caller's. */
  static of(write: Call<AdapterResponse>): LimitedWrite | undefined {
    const max = write.settings.maxConcurrentWrites
    // Behind a bulk job, a leader would lose its Lease.
    const isLease = write.request.group === 'coordination.k8s.io' && write.request.resource === 'leases'
    return max && !isLease && !mustNotQueue(write.request) ? new LimitedWrite(write, max) : undefined
  }

  private constructor(write: Call<AdapterResponse>, max: number) {
    this.#write = write
    // The key outlives the call, so it must not contain credentials.
    this.#limit = write.traffic.state.writeLimitOf(digest(identityOf(write.exchange)), write.settings.clock)
    this.#max = max
  }

  tryAcquire(): WritePermit | undefined {
    return this.#limit.tryAcquire(this.#max)
  }

  /** Waits for a place, and reports that wait. Resolves to `undefined` if a retry runs out of time. */
  async acquire(): Promise<WritePermit | undefined> {
    const { log, time } = this.#write
    const isRetry = log.tries.length > 0
    const startedAt = time.now
    // A bulk job's last writes can wait for any time before their first attempts.
    const limitMs = isRetry ? time.lastAttemptMs : Infinity
    const place = await this.#write.waitIn('limit', (ended) =>
      waitUntil(this.#write, limitMs, ended, (limited) => this.#acquireInTime(isRetry || this.#hasWaited, limited)),
    )
    this.#hasWaited = true
    if (!isRetry) time.exclude(time.now - startedAt)
    return place
  }

  /** Explains a timeout during the wait. */
  get waitError(): Error | undefined {
    if (this.#write.queue !== 'limit') return undefined
    return new Error('The write was still waiting for "maxConcurrentWrites"; raise "timeoutMs" for a long job')
  }

  async #acquireInTime(goesFirst: boolean, ended: AbortSignal | undefined): Promise<WritePermit> {
    const { settings, signal } = this.#write
    const place = await this.#limit.acquire(this.#max, goesFirst, ended)
    if (!isAboutToTimeOut(signal)) return place
    place.release()
    await awaitTimeout(settings.clock, ended)
    return this.#limit.acquire(this.#max, goesFirst, ended)
  }
}

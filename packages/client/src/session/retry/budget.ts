import { isInstance, markInstances } from '../../lib/across-copies.ts'
import type { Clock } from '../../lib/clock.ts'
import { LruMap } from '../../lib/lru-map.ts'
import { atLeast, validateOptions } from '../../lib/validate.ts'
import { ProbeQueue } from './probe-queue.ts'

/** Options of a {@link RetryBudget}. */
export interface RetryBudgetOptions {
  /** Tokens in each cluster's bucket. A retry costs one. Default 100. */
  readonly capacity?: number
  /**
   * Tokens that each successful response adds to the bucket. Default 0.2, which allows one retry per five successes.
   */
  readonly refillPerSuccess?: number
}

const MAX_ENTRIES = 1000

/**
 * Returns the key of a separate token bucket for calls that wait for the server. This keeps them from draining the main
 * bucket. An ordinary call fails if its bucket is empty, whereas these callers only retry later.
 */
export function waitersBucket(cluster: string): string {
  return `waiters ${cluster}`
}

/**
 * Limits the load that retries add to a failing cluster. Pass one instance to several sessions to share it.
 *
 * While a server keeps throttling, retries wait in a queue for each resource. The queue sends four retries a second as
 * probes, and each success releases two more. If the server seems to reject requests at random, the queue sends more
 * probes. A first attempt is never delayed. The delays in a session's events and counters exclude the time in the
 * queue.
 */
export class RetryBudget {
  /** Also accepts instances from other copies of this package. */
  static [Symbol.hasInstance](value: unknown): boolean {
    return isInstance(value, this, RetryBudget, 'RetryBudget')
  }

  readonly #capacity: number
  readonly #refillPerSuccess: number
  readonly #tokens = new LruMap<number>(MAX_ENTRIES)
  readonly #queues = new LruMap<ProbeQueue>(MAX_ENTRIES)

  constructor(options?: RetryBudgetOptions) {
    const rules = { capacity: atLeast(0), refillPerSuccess: atLeast(0) }
    const { capacity = 100, refillPerSuccess = 0.2 } = validateOptions('RetryBudget', options, rules)
    this.#capacity = capacity
    this.#refillPerSuccess = refillPerSuccess
    markInstances(RetryBudget, 'RetryBudget')
  }

  /** Spends a token to retry a failure that has no `Retry-After`. Returns false if no token is left. */
  trySpend(cluster: string): boolean {
    const tokens = this.#tokens.get(cluster) ?? this.#capacity
    if (tokens < 1) return false
    this.#tokens.set(cluster, tokens - 1)
    return true
  }

  /** Records a successful response. */
  refill(cluster: string): void {
    for (const bucket of [cluster, waitersBucket(cluster)]) {
      const tokens = this.#tokens.get(bucket)
      if (tokens !== undefined) this.#tokens.set(bucket, Math.min(this.#capacity, tokens + this.#refillPerSuccess))
    }
  }

  /** Returns the queue for retries after a `Retry-After`. Each resource has its own, so none can starve the others. */
  queueFor(cluster: string, resource: string, clock: Clock): ProbeQueue {
    const key = `${cluster} ${resource}`
    return this.#queues.getOrInsertComputed(key, () => new ProbeQueue(clock))
  }
}

import { isInstance, markInstances } from '../lib/across-copies.ts'
import type { Clock } from '../lib/clock.ts'
import { LruMap } from '../lib/lru-map.ts'
import { atLeast, validateOptions } from '../lib/validate.ts'
import { ProbeQueue } from './probe-queue.ts'

/** Options of a {@link RetryBudget}. */
export interface RetryBudgetOptions {
  /** Tokens in each cluster's bucket. A retry costs one. Default 100. */
  readonly capacity?: number
  /** Tokens that each successful response returns. Default 0.2: one retry per five successes. */
  readonly refillPerSuccess?: number
}

const MAX_ENTRIES = 1000

/** Informers and waiting calls only speed up with their tokens, so they must not use those without which other calls fail. */
export function waitersBucket(cluster: string): string {
  return `waiters ${cluster}`
}

/**
 * Limits the load that retries add to a failing cluster. Pass one instance to several sessions to share it.
 *
 * While a server keeps throttling, waiting retries go out as four probes a second for each resource, and each success
 * releases two more. If the server rejects at random, the probes increase too. A first attempt is never delayed. The delays in a session's events and counters exclude the time
 * in that queue.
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

  /** Spends a token on a retry that the server did not ask for. Returns false if none is left. */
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

  /** The queue for retries that the server asked for. One per resource, so a stalled cache cannot starve the others. */
  queueFor(cluster: string, resource: string, clock: Clock): ProbeQueue {
    const key = `${cluster} ${resource}`
    return this.#queues.get(key) ?? this.#queues.set(key, new ProbeQueue(clock))
  }
}

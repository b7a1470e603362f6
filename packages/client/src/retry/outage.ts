// The state that calls share while they wait for one cluster, as `waitForServerMs` allows. Times are monotonic.
import type { Clock } from '../lib/clock.ts'
import { LruMap } from '../lib/lru-map.ts'
import { sharedState } from '../lib/shared-state.ts'
import type { RetryBudget } from './budget.ts'
import { ProbeQueue } from './probe-queue.ts'

const MAX_CLUSTERS = 1000
/** One probe at a time notices a recovery sooner than several together. */
const ROUND_MS = 250
const REPORT_AFTER_MS = 5000
/** Failures that are further apart belong to different outages. A connection can take 30 seconds to time out. */
const MAX_GAP_MS = 45_000

/** kube-apiserver responds before it has loaded its RBAC rules. */
export const START_UP_MS = 10_000

/** Limits how long a starting server can explain a run of 403s, in case the denial is real. */
export class StartUpGrace {
  /** `undefined` until the first 403 of a run. */
  #endsAt: number | undefined

  /** @param isAvailable false if the first request must not be denied */
  constructor(isAvailable = true) {
    if (!isAvailable) this.#endsAt = -Infinity
  }

  /** Records a 403, and returns whether the time allows another attempt. */
  covers(now: number): boolean {
    return now < (this.#endsAt ??= now + START_UP_MS)
  }

  /** Records any other result. */
  renew(): void {
    this.#endsAt = undefined
  }
}

interface Failures {
  readonly since: number
  lastAt: number
  /** The resource that got the latest error response; `undefined` if the whole server was unreachable. */
  resource: string | undefined
  isReported: boolean
}

export class Outage {
  /** Absent until a call waits. */
  queue: ProbeQueue | undefined
  #failures: Failures | undefined
  #unreachableAt = -Infinity
  /** When the first response after that arrived. */
  #returnedAt = -Infinity

  queueOn(clock: Clock): ProbeQueue {
    return (this.queue ??= new ProbeQueue(clock, ROUND_MS))
  }

  /** Records that an attempt got a response from the API server, or else a network error or a gateway's error. */
  recordContact(isReachable: boolean, now: number): void {
    if (isReachable && now - this.#unreachableAt <= MAX_GAP_MS) this.#returnedAt = now
    this.#unreachableAt = isReachable ? -Infinity : now
  }

  /** Whether the server has only just become reachable again, or `ask` finds that it is not ready. */
  async isStarting(now: number, ask: (() => Promise<boolean>) | undefined): Promise<boolean> {
    if (now - this.#returnedAt >= START_UP_MS && (await ask?.())) this.#returnedAt = now
    return now - this.#returnedAt < START_UP_MS
  }

  /** Returns true once in each outage, when it has lasted long enough to be logged. */
  recordFailure(resource: string | undefined, now: number): boolean {
    if (!this.#failures || now - this.#failures.lastAt > MAX_GAP_MS) {
      this.#failures = { since: now, lastAt: now, resource, isReported: false }
    }
    const failures = Object.assign(this.#failures, { lastAt: now, resource })
    const isDue = !failures.isReported && now - failures.since >= REPORT_AFTER_MS
    failures.isReported ||= isDue
    return isDue
  }

  /** An aggregated API may stay unavailable while other resources are served. */
  recordSuccess(resource: string): void {
    if ((this.#failures?.resource ?? resource) === resource) this.#failures = undefined
  }
}

const outages = /* @__PURE__ */ sharedState('outages', () => new WeakMap<RetryBudget, LruMap<Outage>>())

/** Calls that share a retry budget share this too. */
export function outageOf(budget: RetryBudget, cluster: string): Outage {
  const clusters = outages.get(budget) ?? new LruMap<Outage>(MAX_CLUSTERS)
  outages.set(budget, clusters)
  return clusters.get(cluster) ?? clusters.set(cluster, new Outage())
}

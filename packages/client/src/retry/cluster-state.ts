// All that the calls to one cluster know about its availability. Times are monotonic.
//
// Calls with `waitForServerMs` share its queue of retries and the times of its outage. Only `resilient` calls record
// doubts, and hold writes back because of them.
import type { Clock } from '../lib/clock.ts'
import { LruMap } from '../lib/lru-map.ts'
import { sharedState } from '../lib/shared-state.ts'
import type { RetryBudget } from './budget.ts'
import { Doubt, ROUND_MS } from './doubt.ts'
import { ProbeQueue } from './probe-queue.ts'
import { START_UP_MS } from './start-up.ts'
import { WriteQueue } from './write-queue.ts'

const MAX_CLUSTERS = 1000
const MAX_GROUPS = 1000
const REPORT_AFTER_MS = 5000
/** Failures that are further apart belong to different outages. A connection can take 30 seconds to time out. */
const MAX_GAP_MS = 45_000

interface Failures {
  readonly since: number
  lastAt: number
  /** The resource that got the latest error response; `undefined` if the whole server was unreachable. */
  resource: string | undefined
  isReported: boolean
}

export class ClusterState {
  /** Only a response from storage proves that the cluster is up. */
  readonly doubt: Doubt = new Doubt()
  readonly heldWrites: WriteQueue = new WriteQueue()
  /** Paces retries. It is absent until a call waits. */
  queue: ProbeQueue | undefined
  readonly #groups = new LruMap<Doubt>(MAX_GROUPS)
  #failures: Failures | undefined
  #unreachableAt = -Infinity
  /** When the first response after that arrived. */
  #returnedAt = -Infinity

  /** An aggregated API can stay down in a cluster that is up. Any response but a failure proves that it is back. */
  doubtOfGroup(group: string): Doubt {
    return this.#groups.get(group) ?? this.#groups.set(group, new Doubt())
  }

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

const states = /* @__PURE__ */ sharedState('clusterStates', () => new WeakMap<RetryBudget, LruMap<ClusterState>>())

/** Calls that share a retry budget share this too. */
export function clusterStateOf(budget: RetryBudget, cluster: string): ClusterState {
  const clusters = states.get(budget) ?? new LruMap<ClusterState>(MAX_CLUSTERS)
  states.set(budget, clusters)
  return clusters.get(cluster) ?? clusters.set(cluster, new ClusterState())
}

// Tracks the availability of one cluster for all its calls. Times are monotonic.
//
// Calls share the cluster's retry queue and outage times. They record suspected outages (see `outage-detector.ts`), and hold
// writes back during them.
import type { Clock } from '../../lib/clock.ts'
import { LruMap } from '../../lib/lru-map.ts'
import { sharedState } from '../../lib/shared-state.ts'
import type { RetryBudget } from './budget.ts'
import { OutageDetector, ROUND_MS } from './outage-detector.ts'
import { ProbeQueue } from './probe-queue.ts'
import { START_UP_MS } from '../../failures/start-up.ts'
import { WriteLimit } from './write-limit.ts'
import { WriteQueue } from './write-queue.ts'

const MAX_CLUSTERS = 1000
const MAX_GROUPS = 1000
const MAX_IDENTITIES = 1000
const REPORT_AFTER_MS = 5000
/** The longest gap between two failures of the same outage. It allows for a 30-second connection timeout. */
const MAX_GAP_MS = 45_000

interface Failures {
  readonly since: number
  lastAt: number
  /** The resource that got the latest error response; `undefined` if the whole server was unreachable. */
  resource: string | undefined
  isReported: boolean
}

export class ClusterState {
  /** Tracks whether the whole cluster may be down. Only a response from storage proves that it is up. */
  readonly detector: OutageDetector = new OutageDetector()
  readonly heldWrites: WriteQueue = new WriteQueue()
  /** Paces retries during an outage. It is created when the first call waits for the server. */
  queue: ProbeQueue | undefined
  readonly #groups = new LruMap<OutageDetector>(MAX_GROUPS)
  readonly #writeLimits = new LruMap<WriteLimit>(MAX_IDENTITIES)
  #failures: Failures | undefined
  #unreachableAt = -Infinity
  /** When the server first responded again after being unreachable. */
  #returnedAt = -Infinity

  /**
   * Returns the state of one API group, because an aggregated API can be down while its cluster is up. Any response
   * except a transient failure proves that the group is up.
   */
  detectorOfGroup(group: string): OutageDetector {
    return this.#groups.getOrInsertComputed(group, () => new OutageDetector())
  }

  /** Each identity has its own limit, because the server may throttle one user and not the others. */
  writeLimitOf(identity: string, clock: Clock): WriteLimit {
    return this.#writeLimits.getOrInsertComputed(identity, () => new WriteLimit(clock))
  }

  queueOn(clock: Clock): ProbeQueue {
    return (this.queue ??= new ProbeQueue(clock, ROUND_MS))
  }

  /** Records whether an attempt reached the API server, as opposed to getting a network error or a gateway's error. */
  recordContact(isReachable: boolean, now: number): void {
    // The gap is negative if the clock has stepped back.
    const gapMs = now - this.#unreachableAt
    if (isReachable && gapMs >= 0 && gapMs <= MAX_GAP_MS) this.#returnedAt = now
    this.#unreachableAt = isReachable ? -Infinity : now
  }

  /**
   * Whether the server may still be starting. This is assumed for `START_UP_MS` after it becomes reachable again, or
   * after a response has shown it. The responses to logs and exec never show it, as they bypass flow control.
   */
  isStarting(now: number, isShown: boolean): boolean {
    // The clock steps back when a test installs or removes fake timers.
    if (now < this.#returnedAt) this.#returnedAt = -Infinity
    if (now - this.#returnedAt >= START_UP_MS && isShown) this.#returnedAt = now
    return now - this.#returnedAt < START_UP_MS
  }

  /** Records a failure. Returns true once per outage, when the outage has lasted long enough to be logged. */
  recordFailure(resource: string | undefined, now: number): boolean {
    if (!this.#failures || now - this.#failures.lastAt > MAX_GAP_MS) {
      this.#failures = { since: now, lastAt: now, resource, isReported: false }
    }
    const failures = Object.assign(this.#failures, { lastAt: now, resource })
    const isDue = !failures.isReported && now - failures.since >= REPORT_AFTER_MS
    failures.isReported ||= isDue
    return isDue
  }

  /**
   * Ends the recorded outage after a successful request. If only one resource was failing, the success must be for that
   * resource, because an aggregated API can be down while the rest of the cluster is up.
   */
  recordSuccess(resource: string): void {
    if ((this.#failures?.resource ?? resource) === resource) this.#failures = undefined
  }
}

const states = /* @__PURE__ */ sharedState('clusterStates', () => new WeakMap<RetryBudget, LruMap<ClusterState>>())

/** Returns a cluster's state, which is shared by all calls that use the same retry budget. */
export function clusterStateOf(budget: RetryBudget, cluster: string): ClusterState {
  const clusters = states.getOrInsertComputed(budget, () => new LruMap<ClusterState>(MAX_CLUSTERS))
  return clusters.getOrInsertComputed(cluster, () => new ClusterState())
}

import type { RequestInfo } from '../apiserver/wire/request-info.ts'
import { isLeaseRequest, isWriteRequest, keyOf } from './request-labels.ts'

/** Describes a point in a run without its request number, so that points of different runs can be compared. */
export interface Site {
  /** The request's key (see `keyOf`). Empty if the site is a timer or an idle point. */
  readonly key: string
  /** Whether the request writes an object other than a Lease. */
  readonly isWrite: boolean
  /** Whether the request is a Lease request that this run has already made before. */
  readonly isRenewal: boolean
  /**
   * Whether an actor (another client's action) probably caused the request. This is assumed if an actor has run, and
   * this run makes the request more often than the fault-free run does.
   */
  readonly isCausedByActor: boolean
  /** Whether an actor has run without changing the cluster, for example by creating an object that already exists. */
  readonly followsNoOpActor: boolean
  /**
   * For each phase of the run so far, the keys of the program's distinct writes. A new phase starts when an actor runs.
   */
  readonly phases: readonly string[]
}

/** Records one run's requests and actors. */
export class RequestHistory {
  readonly #baseline: ReadonlyMap<string, number>
  readonly #counts = new Map<string, number>()
  readonly #earlierPhases: string[] = []
  readonly #writes = new Set<string>()
  #hasNoOpActor = false

  /** @param baseline how often the fault-free run makes each request, by request key (see `keyOf`) */
  constructor(baseline: ReadonlyMap<string, number>) {
    this.#baseline = baseline
  }

  /**
   * Returns the {@link Site} of a request that has not been recorded yet. Without `info`, it returns the site of the
   * current point between two requests.
   */
  siteOf(info?: RequestInfo): Site {
    const phases = [...this.#earlierPhases, [...this.#writes].join()]
    const past = { phases, followsNoOpActor: this.#hasNoOpActor }
    if (info === undefined) return { key: '', isWrite: false, isRenewal: false, isCausedByActor: false, ...past }
    const key = keyOf(info)
    const count = this.#counts.get(key) ?? 0
    const isLease = isLeaseRequest(info)
    return {
      key,
      isWrite: !isLease && isWriteRequest(info),
      isRenewal: isLease && count > 0,
      isCausedByActor: !isLease && phases.length > 1 && count >= (this.#baseline.get(key) ?? 0),
      ...past,
    }
  }

  recordRequest(info: RequestInfo): void {
    const key = keyOf(info)
    this.#counts.set(key, (this.#counts.get(key) ?? 0) + 1)
    if (isWriteRequest(info) && !isLeaseRequest(info)) this.#writes.add(key)
  }

  recordActor(hasChanged: boolean): void {
    this.#hasNoOpActor ||= !hasChanged
    this.#earlierPhases.push([...this.#writes].join())
    this.#writes.clear()
  }
}

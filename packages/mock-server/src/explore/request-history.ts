import type { RequestInfo } from '../apiserver/wire/request-info.ts'
import { isLeaseRequest, isWriteRequest, keyOf } from './request-labels.ts'

/** Describes a point in a run without its request number, so that points of different runs can be compared. */
export interface Site {
  /** The request's key (see `keyOf`). Empty if the site is a timer or an idle point. */
  readonly key: string
  /** A write to anything but a Lease. */
  readonly isWrite: boolean
  /** A Lease request that the run has made before. */
  readonly isRenewal: boolean
  /** Whether an actor probably caused the request: an actor has run, and the fault-free run makes the request less often. */
  readonly isCausedByActor: boolean
  /** Whether an actor has run without changing the cluster, for example by creating an object that already exists. */
  readonly followsNoOpActor: boolean
  /** The distinct writes in each phase of the run. Each actor starts a new phase. */
  readonly phases: readonly string[]
}

/** Records one run's requests and actors. */
export class RequestHistory {
  readonly #baseline: ReadonlyMap<string, number>
  readonly #counts = new Map<string, number>()
  readonly #earlierPhases: string[] = []
  readonly #writes = new Set<string>()
  #hasNoOpActor = false

  /** @param baseline how often the fault-free run makes each request */
  constructor(baseline: ReadonlyMap<string, number>) {
    this.#baseline = baseline
  }

  /** The site of a request that has not been recorded yet, or of the time between requests. */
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

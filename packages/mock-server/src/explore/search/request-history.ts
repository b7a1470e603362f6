import type { RequestInfo } from '../../apiserver/wire/request-info.ts'
import { isLeaseRequest, isWriteRequest, keyOf } from '../report/request-labels.ts'

/**
 * Describes where in a run a fault or other event is injected. It omits the request number, so that positions in
 * different runs can be compared.
 */
export interface Site {
  /**
   * The request's verb and target, such as `GET pods/a`. Empty if the event occurs at a timer or while the program is
   * idle.
   */
  readonly key: string
  /** Whether the request writes an object other than a Lease. */
  readonly isWrite: boolean
  /** Whether the request is a Lease request that this run has already made before. */
  readonly isRenewal: boolean
  /**
   * Whether another client's action (an actor) probably caused the request. True if an actor has run, and the request
   * now occurs more often than it does without faults.
   */
  readonly isCausedByActor: boolean
  /**
   * Whether an earlier action of another client left the cluster unchanged, for example by creating an object that
   * already exists.
   */
  readonly followsNoOpActor: boolean
  /**
   * The program's distinct writes so far, as one comma-separated string per phase. Each action of another client starts
   * a new phase.
   */
  readonly phases: readonly string[]
}

/** Records the requests of the program under test, and the actions of other clients, during one run. */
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

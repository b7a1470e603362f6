// Turns the attempts of a `resilient` call into evidence about its cluster and its API group.
import { monotonicNow } from '../../lib/clock.ts'
import { nextSequence } from '../../lib/sequence.ts'
import { causeOf } from '../../lib/timeout-error.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import { clusterKey } from '../../protocol/cluster.ts'
import type { Status } from '../../protocol/kube-types.ts'
import { isPassedOn, isRead } from '../../protocol/request-path.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import { type Availability, type Departure, availabilityOf } from '../../retry/availability.ts'
import { awaitedVersion, isClusterWide, isTimeout } from '../../retry/classify.ts'
import { isNotServing, reportsAdmissionFailure } from '../../retry/refusals.ts'
import { metadataOf } from '../observe-stream.ts'
import type { Plan } from '../pin/read-planner.ts'
import type { AttemptInput, Received } from './attempt.ts'
import { storesNothing } from './dry-run.ts'
import type { Answered } from '../exchange.ts'

export class AvailabilityObserver {
  /** Only a response from storage proves that it is up. */
  readonly cluster: Availability
  /** An aggregated API can stay down in a cluster that is up. Any response but a failure proves that it is back. */
  readonly group: Availability
  /** Whether the call is a write that would be stored. */
  readonly isStored: boolean
  readonly #call: AttemptInput<Answered>

  constructor(call: AttemptInput<Answered>) {
    const { request, settings } = call
    const cluster = clusterKey(request)
    this.cluster = availabilityOf(settings.retryBudget, cluster, settings.clock)
    this.group = availabilityOf(settings.retryBudget, `${cluster} /${request.group}`, settings.clock)
    this.isStored = !isRead(request) && !storesNothing(call)
    this.#call = call
  }

  /** The first of the two scopes that may be down. */
  get scopeInDoubt(): Availability | undefined {
    const now = this.#now
    return [this.cluster, this.group].find((scope) => !scope.isUp(now))
  }

  /** Call this when an attempt is sent, and the returned function with its result. */
  observeAttempt(plan: Plan): (result: Received<unknown>) => void {
    const { request } = this.#call
    // The response comes from a node or an application.
    if (isPassedOn(request) && request.subresource !== 'token') return () => {}
    const departure = this.#depart()
    // A read with a version may be waiting for the watch cache.
    const isConsistent = plan.resourceVersion === undefined
    if (isConsistent) this.cluster.expectResponse(departure)
    const mayProve = this.isStored || (request.verb === 'get' && isConsistent)
    return (result) => {
      const isSilent = result.status === 0 && (this.cluster.isOverdue(departure, this.#now) || isTimeout(result.error))
      const hasFailed = isInterruption(result) || (isSilent && isConsistent)
      this.#record(departure, result, { hasFailed, isProof: mayProve && isFromStorage(result, this.isStored) })
    }
  }

  /** The same for a probe of one scope. That of a group says nothing against the cluster. */
  observeProbe(scope: Availability): (result: Received<unknown>) => void {
    const departure = this.#depart()
    return (result) => {
      const evidence = { hasFailed: isInterruption(result), isProof: isFromStorage(result, false) }
      this.#record(departure, result, evidence, scope === this.cluster)
    }
  }

  #record(
    departure: Departure,
    result: Received<unknown>,
    { hasFailed, isProof }: { readonly hasFailed: boolean; readonly isProof: boolean },
    mayBlameCluster = true,
  ): void {
    const concernsCluster = isClusterWide(result, result.outcome) || isNotServing(this.#call.request, result)
    const blamesCluster = hasFailed && mayBlameCluster && concernsCluster
    if (hasFailed) this.group.lastError = describe(result)
    if (blamesCluster) this.cluster.lastError = this.group.lastError
    this.group.record(departure, hasFailed ? 'failure' : result.status > 0 ? 'proof' : 'neither', this.#now)
    this.cluster.record(departure, blamesCluster ? 'failure' : isProof ? 'proof' : 'neither', this.#now)
  }

  #depart(): Departure {
    return { at: this.#now, sequence: nextSequence() }
  }

  get #now(): number {
    return monotonicNow(this.#call.settings.clock)
  }
}

/** Whether the next request would probably fail too, and leave a write in doubt. A 504 is also the API server's own timeout. */
export function isInterruption(result: Received<unknown>): boolean {
  const { status, outcome } = result
  const isTimedOut = outcome.kind === 'failed' && (status === 504 || status === 408)
  return (outcome.kind === 'unavailable' || isTimedOut) && !reportsAdmissionFailure(result)
}

/** An API without storage, such as that of metrics, has no versions. A 404 that names no object may be a gateway's. */
function isFromStorage({ status, body }: Received<unknown>, isWrite: boolean): boolean {
  // A lagging cache's 429 names the revision that the server has just read from storage.
  if (status === 429) return awaitedVersion(body) !== undefined
  if (status === 404 || status === 409) return Boolean((Object(body) as Status).details?.name)
  return status >= 200 && status < 300 && (isWrite || isComparable(metadataOf(body)?.resourceVersion))
}

/** Other users may receive this, so it has neither the URL nor the body. */
function describe({ status, error }: Received<unknown>): Error {
  if (status > 0) return new Error(`The server responded with ${status}`)
  const { code } = fieldsOf(causeOf(error) ?? error)
  if (typeof code !== 'string')
    return new Error(isTimeout(error) ? 'The server did not respond' : 'The connection failed')
  return Object.assign(new Error(`The connection failed with ${code}`), { code })
}

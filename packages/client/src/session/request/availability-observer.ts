// Turns the attempts of a `resilient` call into evidence about its cluster and its API group.
import { monotonicNow } from '../../lib/clock.ts'
import { nextSequence } from '../../lib/sequence.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import type { Status } from '../../protocol/kube-types.ts'
import { isPassedOn } from '../../protocol/request-path.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import type { ClusterState } from '../../retry/cluster-state.ts'
import type { Departure, Doubt, Evidence } from '../../retry/doubt.ts'
import { outageError } from '../../retry/outage-cause.ts'
import { awaitedVersion, isClusterWide, isTimeout } from '../../retry/classify.ts'
import { isNotServing, reportsAdmissionFailure } from '../../retry/refusals.ts'
import { metadataOf } from '../observe-stream.ts'
import type { Attempt, AttemptInput, Received, SentAs } from './attempt.ts'
import type { Answered } from '../exchange.ts'

export class AvailabilityObserver {
  readonly #cluster: Doubt
  readonly #group: Doubt
  readonly #call: AttemptInput<Answered>

  constructor(call: AttemptInput<Answered>, state: ClusterState) {
    this.#cluster = state.doubt
    this.#group = state.doubtOfGroup(call.request.group)
    this.#call = call
  }

  /** The first of the two scopes that may be down. */
  get scopeInDoubt(): Doubt | undefined {
    const now = this.#now
    return [this.#cluster, this.#group].find((scope) => !scope.isUp(now))
  }

  /**
   * Call this when an attempt is sent, and the returned function with its result.
   *
   * @param needsStorage it is a stored write or a consistent get. A list may be slow because of its size
   */
  observeAttempt(needsStorage: boolean): (result: Attempt<unknown>) => void {
    const { request } = this.#call
    // The response comes from a node or an application.
    if (isPassedOn(request) && request.subresource !== 'token') return () => {}
    const departure = this.#depart()
    if (needsStorage) this.#cluster.expectResponse(departure)
    return (result) => {
      // A read with a version may be waiting for the watch cache.
      const isLate = result.status === 0 && isTimeout(result.error) && result.plan.resourceVersion === undefined
      let evidence: Evidence = 'none'
      if (isInterruption(result)) evidence = 'failure'
      else if (result.status === 0 && (isLate || this.#cluster.isSilent(departure, this.#now))) evidence = 'timeout'
      // A pinned attempt that has won a race says nothing about storage.
      else if (needsStorage && !result.plan.pin && isFromStorage(result, request.verb !== 'get')) evidence = 'proof'
      for (const scope of this.#record(departure, result, evidence, true)) scope.triedAt = this.#now
    }
  }

  /** Records a probe's result. A failed probe of one API group does not mark the cluster as down. */
  observeProbe(scope: Doubt): (result: Received<unknown>) => void {
    const departure = this.#depart()
    return (result) => {
      // A probe can only confirm a doubt. On some routes every probe fails, which must not outdate the proof of other requests.
      const hasFailed = isInterruption(result) && scope.isUnconfirmed(this.#now) && !mayBeCorsError(result)
      if (hasFailed) for (const each of [scope, this.#group]) each.triedAt = this.#now
      const evidence = isFromStorage(result, false) ? 'proof' : hasFailed ? 'failure' : 'none'
      if (isInterruption(result)) scope.probeFailure = nextSequence()
      else if (departure.sequence < scope.probeFailure) return
      this.#record(departure, result, evidence, scope === this.#cluster)
    }
  }

  /** Records the version of a list as its body passes. For a consistent first page, the server has asked storage. */
  recordList({ plan, sentAt, baseline }: SentAs, version: unknown): void {
    if (baseline.isConsistent && !plan.isNamed && isComparable(version))
      this.#cluster.record({ at: sentAt, sequence: baseline.tick }, 'proof', this.#now)
  }

  /** Returns the scopes that the result has put in doubt. */
  #record(departure: Departure, result: Received<unknown>, evidence: Evidence, mayBlameCluster: boolean): Doubt[] {
    const hasFailed = evidence === 'failure' || evidence === 'timeout'
    const concernsCluster =
      mayBlameCluster && (isClusterWide(result, result.outcome) || isNotServing(this.#call.request, result))
    this.#group.record(departure, result.status > 0 && !isInterruption(result) ? 'proof' : evidence, this.#now)
    this.#cluster.record(departure, hasFailed && !concernsCluster ? 'none' : evidence, this.#now)
    if (!hasFailed) return []
    const blamed = concernsCluster ? [this.#group, this.#cluster] : [this.#group]
    for (const scope of blamed) scope.lastError = outageError(result)
    return blamed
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

/** A browser reports a response without CORS headers as a network error, whose only code is axios's general one. */
function mayBeCorsError(result: Received<unknown>): boolean {
  const { code } = fieldsOf(outageError(result))
  return result.status === 0 && (code === undefined || code === 'ERR_NETWORK')
}

/** An API without storage, such as that of metrics, has no versions. A 404 that names no object may be a gateway's. */
function isFromStorage({ status, body }: Received<unknown>, isWrite: boolean): boolean {
  // A lagging cache's 429 names the revision that the server has just read from storage.
  if (status === 429) return awaitedVersion(body) !== undefined
  if (status === 404 || status === 409) return Boolean((Object(body) as Status).details?.name)
  return status >= 200 && status < 300 && (isWrite || isComparable(metadataOf(body)?.resourceVersion))
}

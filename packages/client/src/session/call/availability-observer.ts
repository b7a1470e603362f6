// Records what the attempts of a call reveal about the availability of its cluster and its API group.
import { nextSequence } from '../../lib/sequence.ts'
import { fieldsOf } from '../../lib/thrown.ts'
import type { Status } from '../../protocol/kube-types.ts'
import { isUnstoredSubresource } from '../../protocol/request-path.ts'
import { isComparable } from '../../protocol/resource-version.ts'
import type { ClusterState } from '../retry/cluster-state.ts'
import type { SendTime, OutageDetector, Evidence } from '../retry/outage-detector.ts'
import { outageError } from '../retry/outage-cause.ts'
import { type AttemptResponse, isClusterWide, isTimeout, suggestsOutage } from '../../failures/classify.ts'
import { isNotServing, reportsAdmissionFailure } from '../../failures/refusals.ts'
import { metadataOf } from '../../facts/observe-stream.ts'
import type { Attempt, AttemptInput } from './attempt.ts'
import type { AdapterResponse } from '../exchange.ts'
import type { AttemptRequest } from '../pin/read-planner.ts'

export class AvailabilityObserver {
  readonly #cluster: OutageDetector
  readonly #group: OutageDetector
  readonly #call: AttemptInput<AdapterResponse>

  constructor(call: AttemptInput<AdapterResponse>, state: ClusterState) {
    this.#cluster = state.detector
    this.#group = state.detectorOfGroup(call.request.group)
    this.#call = call
  }

  /** Returns the cluster's state if it may be down, else the API group's state if it may be down, else `undefined`. */
  get suspectScope(): OutageDetector | undefined {
    const now = this.#call.time.now
    return [this.#cluster, this.#group].find((scope) => !scope.isUp(now))
  }

  /**
   * Starts observing an attempt as it is sent. Call the returned function with the attempt's result.
   *
   * @param needsStorage whether a slow response suggests that storage is down. Pass true for a stored write or a
   * consistent get, and false for a list, which may just be large
   */
  observeAttempt(needsStorage: boolean): (result: Attempt<unknown>) => void {
    const { request } = this.#call
    // Ignore proxied requests, whose responses come from a node or an application.
    if (isUnstoredSubresource(request) && request.subresource !== 'token') return () => {}
    const sendTime = this.#sendTimeNow()
    if (needsStorage) this.#cluster.expectResponse(sendTime)
    return (result) => {
      // Ignore the timeout of a read with a resourceVersion, which may have been waiting for the watch cache.
      const isLate = result.status === 0 && isTimeout(result.error) && result.plan.resourceVersion === undefined
      let evidence: Evidence = 'none'
      if (isInterruption(result)) evidence = 'failure'
      else if (result.status === 0 && (isLate || this.#cluster.isSilent(sendTime, this.#call.time.now)))
        evidence = 'timeout'
      else if (needsStorage && isFromStorage(result, request.verb !== 'get')) evidence = 'proof'
      this.#record(sendTime, result, evidence, true)
    }
  }

  /** Records a probe's result. A failed probe of one API group does not mark the cluster as down. */
  observeProbe(scope: OutageDetector): (result: AttemptResponse, isProof?: boolean) => void {
    const sendTime = this.#sendTimeNow()
    return (result, isProof = isFromStorage(result, false)) => {
      // A failed probe may confirm a suspected outage, but must not start or prolong one. Behind some gateways, every
      // probe fails even though other requests succeed.
      const hasFailed = isInterruption(result) && scope.isUnconfirmed(this.#call.time.now) && !mayBeCorsError(result)
      if (hasFailed) scope.restartCountdown(this.#call.time.now)
      const evidence = isProof ? 'proof' : hasFailed ? 'failure' : 'none'
      if (!scope.acceptProbe(sendTime, isInterruption(result))) return
      this.#record(sendTime, result, evidence, scope === this.#cluster)
    }
  }

  /**
   * Records that storage is up if a consistent list returned a version, which the server must have read from storage.
   */
  recordList({ plan, sentAt, baseline }: AttemptRequest, version: unknown): void {
    if (baseline.isConsistent && plan.source !== 'named' && isComparable(version))
      this.#cluster.record({ at: sentAt, sequence: baseline.tick }, 'proof', this.#call.time.now)
  }

  /** Records evidence for the API group and the cluster. */
  #record(sendTime: SendTime, result: AttemptResponse, evidence: Evidence, mayBlameCluster: boolean): void {
    const hasFailed = evidence === 'failure' || evidence === 'timeout'
    const concernsCluster = mayBlameCluster && (isClusterWide(result) || isNotServing(this.#call.request, result))
    this.#group.record(sendTime, result.status > 0 && !isInterruption(result) ? 'proof' : evidence, this.#call.time.now)
    this.#cluster.record(sendTime, hasFailed && !concernsCluster ? 'none' : evidence, this.#call.time.now)
    if (hasFailed) this.#group.restartCountdown(this.#call.time.now, outageError(result))
    if (hasFailed && concernsCluster) this.#cluster.restartCountdown(this.#call.time.now, outageError(result))
  }

  #sendTimeNow(): SendTime {
    return { at: this.#call.time.now, sequence: nextSequence() }
  }
}

/** Whether a failure suggests an outage of more than an admission webhook. */
export function isInterruption(result: AttemptResponse): boolean {
  return suggestsOutage(result) && !reportsAdmissionFailure(result)
}

/**
 * Whether a network error may be a response that CORS has blocked. Such an error has no code, or axios's generic one.
 */
export function mayBeCorsError(result: AttemptResponse): boolean {
  const { code } = fieldsOf(outageError(result))
  return result.status === 0 && (code === undefined || code === 'ERR_NETWORK')
}

/**
 * Whether a response proves that the API server can reach its storage. A successful read must contain a resource
 * version, because APIs such as metrics have no storage. A 404 must name an object, or it could come from a gateway.
 */
function isFromStorage({ status, body, classification }: AttemptResponse, isWrite: boolean): boolean {
  // A lagging cache's 429 names the revision that the server has just read from storage.
  if (classification.isThrottled) return classification.cache?.awaited !== undefined
  if (status === 404 || status === 409) return Boolean((Object(body) as Status).details?.name)
  return status >= 200 && status < 300 && (isWrite || isComparable(metadataOf(body)?.resourceVersion))
}

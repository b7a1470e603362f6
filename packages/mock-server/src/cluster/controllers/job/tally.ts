import type { Job, Pod } from '../../framework/objects.ts'
import { isPodActive } from '../common/pods.ts'
import { isFailureIgnored, matchFailurePolicy } from './failure-policy.ts'
import { IndexSet } from './index-set.ts'
import { completionIndex, earlierFailures, hasFailed, hasSucceeded, isIndexed, isTracked } from './job-state.ts'

/** A Job's results so far: the counts in its status, plus the pods that have finished since the last status update. */
export interface Tally {
  readonly succeeded: number
  readonly failed: number
  /** The finished pods that are not recorded in the status yet. */
  readonly newlyFinished: readonly Pod[]
  readonly completedIndexes: IndexSet
  readonly failedIndexes: IndexSet
  /**
   * Maps each completion index that awaits a retry to the last pod that failed there (`backoffLimitPerIndex` only).
   * That pod is kept until it is replaced, because the pod's annotations hold the failure count.
   */
  readonly awaitingRetry: ReadonlyMap<number, Pod>
}

export function tallyPods(job: Job, pods: readonly Pod[]): Tally {
  const { status, spec } = job
  const { succeeded: succeededUids = [], failed: failedUids = [] } = status.uncountedTerminatedPods ?? {}
  const known = new Set([...succeededUids, ...failedUids])
  const indexOf = (pod: Pod): number | undefined => completionIndex(job, pod)
  const countable = pods.filter(
    (pod) => isTracked(pod) && !known.has(pod.metadata.uid) && (!isIndexed(job) || indexOf(pod) !== undefined),
  )
  const succeeded = countable.filter(hasSucceeded)
  const failed = countable.filter((pod) => hasFailed(job, pod))

  const limit = isIndexed(job) ? spec.completions! : 0
  const completedIndexes = new IndexSet([status.completedIndexes, ...succeeded.map(indexOf)], limit)
  const failedPerIndex =
    spec.backoffLimitPerIndex === undefined ? [] : failed.filter((pod) => !completedIndexes.has(indexOf(pod)!))
  const failedIndexes = new IndexSet(
    [status.failedIndexes, ...failedPerIndex.filter((pod) => failsIndex(job, pod)).map(indexOf)],
    limit,
  )
  const activeIndexes = new Set(pods.filter(isPodActive).map(indexOf))
  const awaitingRetry = failedPerIndex
    .toSorted((a, b) => earlierFailures(a).total - earlierFailures(b).total)
    .map((pod) => [indexOf(pod)!, pod] as const)
    .filter(([index]) => !failedIndexes.has(index) && !activeIndexes.has(index))

  return {
    succeeded: isIndexed(job)
      ? completedIndexes.size
      : (status.succeeded ?? 0) + succeededUids.length + succeeded.length,
    failed: (status.failed ?? 0) + failedUids.length + failed.filter((pod) => !isFailureIgnored(job, pod)).length,
    newlyFinished: [...succeeded, ...failed],
    completedIndexes,
    failedIndexes,
    awaitingRetry: new Map(awaitingRetry),
  }
}

function failsIndex(job: Job, pod: Pod): boolean {
  const action = matchFailurePolicy(job, pod)?.action
  return (
    action === 'FailIndex' || (action !== 'Ignore' && earlierFailures(pod).counted >= job.spec.backoffLimitPerIndex!)
  )
}

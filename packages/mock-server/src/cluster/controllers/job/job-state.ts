import { hasFinalizer, isConditionTrue } from '@freshread/client'
import type { Job, Pod } from '../../framework/objects.ts'
import { isDeleting } from '../common/metadata.ts'

/** Blocks the removal of a pod until its Job has counted it. */
export const TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking'
export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index'
export const FAILURE_COUNT = 'batch.kubernetes.io/job-index-failure-count'
export const IGNORED_FAILURE_COUNT = 'batch.kubernetes.io/job-index-ignored-failure-count'

export function isJobFinished(job: Job): boolean {
  return isConditionTrue(job, 'Complete') || isConditionTrue(job, 'Failed')
}

export function isManagedExternally({ spec }: Job): boolean {
  return spec.managedBy !== undefined && spec.managedBy !== 'kubernetes.io/job-controller'
}

export function isIndexed({ spec }: Job): boolean {
  return spec.completionMode === 'Indexed'
}

export function isTracked(pod: Pod): boolean {
  return hasFinalizer(pod, TRACKING_FINALIZER)
}

export function hasSucceeded({ status }: Pod): boolean {
  return status.phase === 'Succeeded'
}

/**
 * Whether the Job counts the pod as failed. A pod that is still terminating also counts, unless `podReplacementPolicy`
 * is `Failed`.
 */
export function hasFailed({ spec }: Job, pod: Pod): boolean {
  return (
    pod.status.phase === 'Failed' || (spec.podReplacementPolicy !== 'Failed' && isDeleting(pod) && !hasSucceeded(pod))
  )
}

/** Returns the pod's completion index, or `undefined` if it is missing or out of range. */
export function completionIndex({ spec }: Job, { metadata }: Pod): number | undefined {
  const index = Number.parseInt(metadata.annotations?.[COMPLETION_INDEX] ?? '')
  return index >= 0 && index < spec.completions! ? index : undefined
}

/** Returns how many earlier pods with the same completion index have failed. */
export function earlierFailures({ metadata: { annotations = {} } }: Pod): {
  counted: number
  ignored: number
  total: number
} {
  const counted = Number(annotations[FAILURE_COUNT]) || 0
  const ignored = Number(annotations[IGNORED_FAILURE_COUNT]) || 0
  return { counted, ignored, total: counted + ignored }
}

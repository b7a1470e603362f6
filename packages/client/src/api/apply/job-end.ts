import type { KubeObject } from '../../protocol/kube-types.ts'
import type { Job, JobCondition } from '../types/objects.generated.ts'

/** Returns the condition with which a Job has finished, `Complete` or `Failed`, or `undefined` if it has not. */
export function jobEndOf(job: KubeObject): JobCondition | undefined {
  return (job as Job).status?.conditions?.find?.(
    (each) => each?.status === 'True' && /^(Complete|Failed)$/.test(each.type),
  )
}

/** The tolerance for clock skew. The Job controller sets a Job's end time, but the API server sets its deletion time. */
const CLOCK_SKEW_MS = 10_000

/** Whether a Job is being deleted because its TTL has expired. With a TTL of 0, that can happen before the first read. */
export function isExpiredJob(object: KubeObject): boolean {
  const { metadata, spec } = object as Job
  const ttlSeconds = spec?.ttlSecondsAfterFinished
  const end = jobEndOf(object)
  if (!metadata?.deletionTimestamp || ttlSeconds === undefined || !end) return false
  const ageMs = Number(new Date(metadata.deletionTimestamp)) - Date.parse(end.lastTransitionTime ?? '')
  return !(ageMs < ttlSeconds * 1000 - CLOCK_SKEW_MS)
}

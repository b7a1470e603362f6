import type { Job } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { hasJobFinished } from './final-state.ts'

/**
 * The tolerance for clock skew. The Job controller sets a Job's end time, but the API server sets its deletion time.
 */
const CLOCK_SKEW_MS = 10_000

/**
 * Whether a Job is being deleted because its TTL has expired. With a TTL of 0, that can happen before the first read.
 */
export function isExpiredJob(object: KubeObject): boolean {
  const { metadata, spec, status } = object as Job
  const ttlSeconds = spec?.ttlSecondsAfterFinished
  if (!metadata?.deletionTimestamp || ttlSeconds === undefined || !hasJobFinished(object)) return false
  const end = status?.conditions?.find(({ type }) => type === 'Complete' || type === 'Failed')
  const ageMs = Number(new Date(metadata.deletionTimestamp)) - Date.parse(end?.lastTransitionTime ?? '')
  return !(ageMs < ttlSeconds * 1000 - CLOCK_SKEW_MS)
}

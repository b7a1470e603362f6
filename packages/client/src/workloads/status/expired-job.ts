import type { Job } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { hasJobFinished } from './final-state.ts'

/** Whether a Job is being deleted as planned. With `ttlSecondsAfterFinished: 0`, that can precede any read of its result. */
export function isExpiredJob(object: KubeObject): boolean {
  const { metadata, spec } = object as Job
  return !!metadata?.deletionTimestamp && spec?.ttlSecondsAfterFinished !== undefined && hasJobFinished(object)
}

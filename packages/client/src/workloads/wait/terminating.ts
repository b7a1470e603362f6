// A terminating object keeps its last status. If a program reuses the name, its wait must not succeed on the old object.
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { isJobs } from '../status/final-state.ts'
import { jobEndOf } from '../../api/apply/job-end.ts'
import { conditionOf } from '../status/object-state.ts'

const READINESS = /^(Ready|ContainersReady|Available)$/i
const REMOVAL = /Delet|Terminat|DisruptionTarget/i

/** Whether a condition is only left over from before the object's deletion. A finished Job's result stays valid. */
export function isLeftOver(resource: ResourceClient, object: KubeObject, type: string, status: string): boolean {
  if (!object.metadata?.deletionTimestamp || (isJobs(resource) && jobEndOf(object))) return false
  return !belongsToDeletion(object, type, status)
}

/** Whether the object's deletion may have caused this condition. A caller who waits for it expects the deletion. */
function belongsToDeletion(object: KubeObject, type: string, status: string): boolean {
  if (status.toLowerCase() !== 'true' || REMOVAL.test(type)) return true
  const { lastTransitionTime = '' } = Object(conditionOf(object, type)) as { lastTransitionTime?: string }
  const isEarlier = Date.parse(lastTransitionTime) < Number(new Date(object.metadata?.deletionTimestamp ?? ''))
  return !READINESS.test(type) && !isEarlier
}

import { findCondition, nextCondition } from '@freshread/client'
import type { ClusterContext } from './component.ts'
import type { Pod, PodCondition } from './objects.ts'

/**
 * Patches a condition into the pod's status, unless the pod already has an identical one. Returns true if a patch was
 * sent. Rejects with 409 if `pod` is stale.
 */
export async function patchPodCondition(context: ClusterContext, pod: Pod, condition: PodCondition): Promise<boolean> {
  const { name, namespace, resourceVersion, generation: observedGeneration } = pod.metadata
  const current = findCondition(pod, condition.type)
  if (
    current?.status === condition.status &&
    current.reason === condition.reason &&
    current.message === condition.message
  )
    return false
  const status = { conditions: [nextCondition(pod, { ...condition, observedGeneration }, context.clock.now())] }
  await context.api('pods', namespace).status.patch(name, { metadata: { resourceVersion }, status }, 'strategic')
  return true
}

import type { ClusterContext } from './component.ts'
import { timestamp, type Pod, type PodCondition } from './objects.ts'

/** Writes a condition, unless the pod has it already. Returns whether it wrote. Rejects with 409 if `pod` is stale. */
export async function patchPodCondition(context: ClusterContext, pod: Pod, condition: PodCondition): Promise<boolean> {
  const { name, namespace, resourceVersion, generation: observedGeneration } = pod.metadata
  const current = pod.status.conditions?.find(({ type }) => type === condition.type)
  const isTransition = current?.status !== condition.status
  if (!isTransition && current.reason === condition.reason && current.message === condition.message) return false
  const lastTransitionTime = isTransition ? timestamp(context.clock.now()) : current.lastTransitionTime
  const status = { conditions: [{ ...condition, observedGeneration, lastTransitionTime }] }
  await context.api('pods', namespace).status.patch(name, { metadata: { resourceVersion }, status }, 'strategic')
  return true
}

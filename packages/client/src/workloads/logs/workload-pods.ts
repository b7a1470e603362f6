import { ownError } from '../../lib/caller-stack.ts'
import { containerNames } from '../default-container.ts'
import type { DaemonSet, Deployment, Job, Pod } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { hasFinished, isUnstarted } from '../status/container-status.ts'
import { jobEndOf } from '../../api/apply/job-end.ts'
import { conditionOf } from '../status/object-state.ts'
import type { Workload } from '../status/cause/current-pods.ts'

const MAX_NAME_LENGTH = 253

/** Whether a pod that matches a workload's selector really belongs to that workload. Selectors can overlap. */
export function belongsTo({ metadata }: Pod, resource: string, workload: Workload): boolean {
  const owner = metadata?.ownerReferences?.find(({ controller }) => controller)
  if (!owner) return true
  if (resource !== 'deployments') return owner.uid === workload.metadata?.uid
  if (owner.kind !== 'ReplicaSet') return false
  // Infer the Deployment from the ReplicaSet's name, which avoids watching ReplicaSets and needing that permission.
  const suffix = `-${metadata?.labels?.['pod-template-hash']}`
  const prefix = workload.metadata?.name?.slice(0, MAX_NAME_LENGTH - suffix.length)
  return !owner.name.endsWith(suffix) || owner.name === `${prefix}${suffix}`
}

/** Throws if neither the pod template nor any pod has the container. A webhook can add containers to the pods. */
export function checkContainer(container: string, subject: string, { spec }: Workload, pods: readonly Pod[]): void {
  const names = new Set([...pods, spec?.template ?? {}].flatMap((each) => containerNames(each as Pod)))
  if (names.has(container)) return
  throw ownError(
    new TypeError(`followLogs: ${subject} has no container "${container}"; choose one of ${[...names].join(', ')}`),
  )
}

/** Whether a pod is waiting to start. A pod with a scheduling gate does not count, because it is held on purpose. */
export function isWaiting(pod: Pod, container: string | undefined): boolean {
  if (pod.status?.phase !== 'Pending' || conditionOf(pod, 'PodScheduled')?.reason === 'SchedulingGated') return false
  return container === undefined || isUnstarted(pod, container)
}

export function wantsPods(object: KubeObject): boolean {
  const count = (object as Deployment).spec?.replicas ?? (object as DaemonSet).status?.desiredNumberScheduled
  return count !== 0 && !(object as Job).spec?.suspend && !jobEndOf(object) && !hasFinished(object as Pod)
}

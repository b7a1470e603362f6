import type { DaemonSet, Deployment, StatefulSet } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'

export interface RolloutStatus {
  readonly phase: 'progressing' | 'complete' | 'failed'
  readonly detail: string
}

export const COMPLETE: RolloutStatus = { phase: 'complete', detail: 'complete' }
export const NOT_OBSERVED = 'its controller has not observed the latest spec'
export const progressing = (detail: string): RolloutStatus => ({ phase: 'progressing', detail })
export const failed = (detail: string): RolloutStatus => ({ phase: 'failed', detail })

const STATUS_BY_RESOURCE = new Map([
  ['deployments', deploymentStatus],
  ['statefulsets', statefulSetStatus],
  ['daemonsets', daemonSetStatus],
])

export const isOnDelete = (set: KubeObject): boolean => (set as StatefulSet).spec?.updateStrategy?.type === 'OnDelete'

/** Returns a function that judges a workload by the rules of `kubectl rollout status`. */
export function rolloutStatusOf(resource: string): (workload: KubeObject) => RolloutStatus {
  const statusOf = STATUS_BY_RESOURCE.get(resource)
  if (!statusOf) {
    throw new TypeError(
      `waitForRollout: expected deployments, statefulsets or daemonsets, got ${resource}; use waitForCondition, or waitForJob for a Job`,
    )
  }
  return (workload) => {
    const { metadata, status } = workload as Deployment
    if (isOnDelete(workload)) return failed('the OnDelete strategy has no rollout to wait for')
    const isObserved = (status?.observedGeneration ?? 0) >= (metadata?.generation ?? 1)
    return isObserved ? statusOf(workload) : progressing(NOT_OBSERVED)
  }
}

function deploymentStatus(workload: KubeObject): RolloutStatus {
  const { spec: { replicas: desired = 0, paused } = {}, status = {} } = workload as Deployment
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0, conditions } = status
  if (conditions?.some(({ type, reason }) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded'))
    return failed('it exceeded its progress deadline')
  if (updated < desired) return progressing(`${updated} of ${desired} replicas updated${paused ? ', paused' : ''}`)
  if (replicas > updated) return progressing(`${replicas - updated} of ${replicas} replicas still old`)
  return available < updated ? progressing(`${available} of ${updated} replicas available`) : COMPLETE
}

function statefulSetStatus(workload: KubeObject): RolloutStatus {
  const { spec, status } = workload as StatefulSet
  const { replicas: desired = 0, updateStrategy: { type, rollingUpdate } = {} } = spec ?? {}
  const { readyReplicas: ready = 0, updatedReplicas: updated = 0, currentRevision, updateRevision } = status ?? {}
  if (ready < desired) return progressing(`${ready} of ${desired} replicas ready`)
  const target = desired - (rollingUpdate?.partition ?? 0)
  // If `Recreate` is undone while the old pods terminate, the revisions are equal and those pods still count as ready.
  const isUpdated = rollingUpdate || type === 'Recreate' ? updated >= target : currentRevision === updateRevision
  return isUpdated ? COMPLETE : progressing(`${updated} of ${target} replicas updated`)
}

function daemonSetStatus(workload: KubeObject): RolloutStatus {
  const { status } = workload as DaemonSet
  const { desiredNumberScheduled: desired = 0, updatedNumberScheduled: updated = 0, numberAvailable = 0 } = status ?? {}
  if (updated < desired) return progressing(`${updated} of ${desired} pods updated`)
  return numberAvailable < desired ? progressing(`${numberAvailable} of ${desired} pods available`) : COMPLETE
}

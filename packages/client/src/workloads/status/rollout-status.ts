import type { Condition, KubeObject } from '../../protocol/kube-types.ts'

/** The fields of Deployments, StatefulSets and DaemonSets that describe a rollout. */
interface RolloutObject extends KubeObject {
  spec?: {
    replicas?: number
    paused?: boolean
    updateStrategy?: { type?: string; rollingUpdate?: { partition?: number } }
  }
  status?: {
    observedGeneration?: number
    conditions?: Condition[]
    replicas?: number
    updatedReplicas?: number
    readyReplicas?: number
    availableReplicas?: number
    currentRevision?: string
    updateRevision?: string
    desiredNumberScheduled?: number
    updatedNumberScheduled?: number
    numberAvailable?: number
  }
}

export interface RolloutStatus {
  readonly phase: 'progressing' | 'complete' | 'failed'
  readonly detail: string
}

export const COMPLETE: RolloutStatus = { phase: 'complete', detail: 'complete' }
export const NOT_OBSERVED: RolloutStatus = {
  phase: 'progressing',
  detail: 'its controller has not observed the latest spec',
}
export const progressing = (detail: string): RolloutStatus => ({ phase: 'progressing', detail })

const STATUS_BY_RESOURCE = new Map([
  ['deployments', deploymentStatus],
  ['statefulsets', statefulSetStatus],
  ['daemonsets', daemonSetStatus],
])

/** Returns a function that judges a workload by the rules of `kubectl rollout status`. */
export function rolloutStatusOf(resource: string): (workload: RolloutObject) => RolloutStatus {
  const statusOf = STATUS_BY_RESOURCE.get(resource)
  if (!statusOf) {
    throw new TypeError(
      `waitForRollout: expected deployments, statefulsets or daemonsets, got ${resource}; use waitForCondition, or waitForJob for a Job`,
    )
  }
  return (workload) => {
    const { metadata, spec, status } = workload
    if (spec?.updateStrategy?.type === 'OnDelete')
      return { phase: 'failed', detail: 'the OnDelete strategy has no rollout to wait for' }
    const isObserved = (status?.observedGeneration ?? 0) >= (metadata?.generation ?? 1)
    return isObserved ? statusOf(workload) : NOT_OBSERVED
  }
}

function deploymentStatus({ spec = {}, status = {} }: RolloutObject): RolloutStatus {
  const { replicas: desired = 0, paused } = spec
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0, conditions } = status
  if (conditions?.some(({ type, reason }) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded')) {
    return { phase: 'failed', detail: 'it exceeded its progress deadline' }
  }
  if (updated < desired) return progressing(`${updated} of ${desired} replicas updated${paused ? ', paused' : ''}`)
  if (replicas > updated) return progressing(`${replicas - updated} of ${replicas} replicas still old`)
  return available < updated ? progressing(`${available} of ${updated} replicas available`) : COMPLETE
}

function statefulSetStatus({ spec = {}, status = {} }: RolloutObject): RolloutStatus {
  const { replicas: desired = 0, updateStrategy: { type, rollingUpdate } = {} } = spec
  const { readyReplicas: ready = 0, updatedReplicas: updated = 0, currentRevision, updateRevision } = status
  if (ready < desired) return progressing(`${ready} of ${desired} replicas ready`)
  const target = desired - (rollingUpdate?.partition ?? 0)
  // If `Recreate` is undone while the old pods terminate, the revisions are equal and those pods still count as ready.
  const isUpdated = rollingUpdate || type === 'Recreate' ? updated >= target : currentRevision === updateRevision
  return isUpdated ? COMPLETE : progressing(`${updated} of ${target} replicas updated`)
}

function daemonSetStatus({ status = {} }: RolloutObject): RolloutStatus {
  const {
    desiredNumberScheduled: desired = 0,
    updatedNumberScheduled: updated = 0,
    numberAvailable: available = 0,
  } = status
  if (updated < desired) return progressing(`${updated} of ${desired} pods updated`)
  return available < desired ? progressing(`${available} of ${desired} pods available`) : COMPLETE
}

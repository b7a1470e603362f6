import { findCondition, nextCondition, removeCondition, setCondition } from '@freshread/client'
import { formatTime } from '../../../lib/format-time.ts'
import type { Deployment } from '../../framework/objects.ts'
import { sumOf } from '../common/counts.ts'
import { allReplicaSets, availableOf, minAvailable, sizeOf, type Rollout } from './strategy.ts'

type Status = Deployment['status']
export type Condition = NonNullable<Status['conditions']>[number]

/** The value of `progressDeadlineSeconds` that turns progress tracking off. */
const NO_DEADLINE = 2 ** 31 - 1
const COMPLETE = 'NewReplicaSetAvailable'
const UPDATED = 'ReplicaSetUpdated'
const TIMED_OUT = 'ProgressDeadlineExceeded'
const PAUSED = 'DeploymentPaused'

export function progressing(status: string, reason: string, message: string): Condition {
  return { type: 'Progressing', status, reason, message }
}

/**
 * Computes the Deployment's status.
 *
 * @param creation the Progressing condition to report if this reconcile tried to create a ReplicaSet
 */
export function deploymentStatus(rollout: Rollout, now: number, creation: Condition | undefined): Status {
  const { deployment } = rollout
  const status = { ...deployment.status, ...replicaCounts(rollout) }
  const replicaFailure = allReplicaSets(rollout)
    .map((replicaSet) => findCondition(replicaSet, 'ReplicaFailure'))
    .findLast(Boolean)

  updateCondition(status, availability(deployment, status), now)
  if (deployment.spec.progressDeadlineSeconds === NO_DEADLINE) {
    removeCondition({ status }, 'Progressing')
  } else {
    const progress = creation ?? pauseChange(deployment) ?? progressChange(rollout, status, now)
    if (progress) updateCondition(status, progress, now)
  }
  if (replicaFailure) updateCondition(status, replicaFailure, now)
  else removeCondition({ status }, 'ReplicaFailure')
  return status
}

export function isComplete(deployment: Deployment, status: Status): boolean {
  return [status.replicas, status.updatedReplicas, status.availableReplicas].every(
    (count = 0) => count === sizeOf(deployment),
  )
}

/** Returns the time at which the rollout times out unless it makes progress, or `Infinity`. */
export function progressDeadline({ spec, status }: Deployment): number {
  const { reason, lastUpdateTime } = findCondition({ status }, 'Progressing') ?? {}
  if (spec.paused || !lastUpdateTime || reason === COMPLETE || reason === TIMED_OUT) return Infinity
  return Date.parse(lastUpdateTime) + spec.progressDeadlineSeconds! * 1000
}

function replicaCounts(rollout: Rollout): Status {
  const all = allReplicaSets(rollout)
  const availableReplicas = sumOf(all, availableOf)
  return {
    observedGeneration: rollout.deployment.metadata.generation ?? 0,
    replicas: sumOf(all, ({ status }) => status.replicas),
    updatedReplicas: rollout.current?.status.replicas ?? 0,
    readyReplicas: sumOf(all, ({ status }) => status.readyReplicas),
    availableReplicas,
    unavailableReplicas: Math.max(0, sumOf(all, sizeOf) - availableReplicas),
    terminatingReplicas: sumOf(all, ({ status }) => status.terminatingReplicas),
  }
}

function availability(deployment: Deployment, { availableReplicas = 0 }: Status): Condition {
  const type = 'Available'
  return availableReplicas >= minAvailable(deployment)
    ? { type, status: 'True', reason: 'MinimumReplicasAvailable', message: 'Deployment has minimum availability.' }
    : {
        type,
        status: 'False',
        reason: 'MinimumReplicasUnavailable',
        message: 'Deployment does not have minimum availability.',
      }
}

function pauseChange({ spec, status }: Deployment): Condition | undefined {
  const previous = findCondition({ status }, 'Progressing')
  if (spec.paused)
    return previous?.reason === TIMED_OUT ? previous : progressing('Unknown', PAUSED, 'Deployment is paused')
  return previous?.reason === PAUSED ? progressing('Unknown', 'DeploymentResumed', 'Deployment is resumed') : undefined
}

function progressChange({ deployment, current }: Rollout, status: Status, now: number): Condition | undefined {
  const previous = findCondition({ status }, 'Progressing')
  // Keep the condition of a completed rollout while all pods have the current template. Scaling or losing pods does not
  // count as a new rollout.
  if (previous?.reason === COMPLETE && status.replicas === status.updatedReplicas) return undefined
  const { kind, metadata } = current ?? deployment
  const subject = `${kind} "${metadata.name}"`
  if (isComplete(deployment, status)) return progressing('True', COMPLETE, `${subject} has successfully progressed.`)
  if (hasProgressed(deployment.status, status)) return progressing('True', UPDATED, `${subject} is progressing.`)
  if (now >= progressDeadline(deployment))
    return progressing('False', TIMED_OUT, `${subject} has timed out progressing.`)
  if (current && !previous) return progressing('True', 'FoundNewReplicaSet', `Found new replica set "${metadata.name}"`)
  return undefined
}

function hasProgressed(before: Status, after: Status): boolean {
  const outdated = ({ replicas = 0, updatedReplicas = 0 }: Status): number => replicas - updatedReplicas
  const counts = ['updatedReplicas', 'readyReplicas', 'availableReplicas'] as const
  return outdated(after) < outdated(before) || counts.some((count) => (after[count] ?? 0) > (before[count] ?? 0))
}

function updateCondition(status: Status, condition: Condition, now: number): void {
  const previous = findCondition({ status }, condition.type)
  const isSameStatus = previous?.status === condition.status
  // Skip an unchanged condition unless its reason is `ReplicaSetUpdated`. That reason means that the rollout has
  // progressed, so `lastUpdateTime` must be refreshed to extend the progress deadline.
  if (isSameStatus && previous.reason === condition.reason && condition.reason !== UPDATED) return
  const next = nextCondition({ status }, { ...condition, lastUpdateTime: formatTime(now) }, now)
  // A changed condition moves to the end of the list, as it does upstream.
  removeCondition({ status }, condition.type)
  setCondition({ status }, next)
}

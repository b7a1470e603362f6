import { isRealExit, isSidecar } from '../../api/pods/container-status.ts'
import { STARTING_REASONS, podProblem, quote } from '../../api/pods/pod-problem.ts'
import type { ContainerStatus, Pod } from '../../api/types/objects.generated.ts'

/** Why a Job's pod failed. Each member is absent if it is unknown. */
export interface Failure {
  /** The pod's name. The pod may no longer exist. */
  readonly pod?: string
  readonly container?: string
  readonly exitCode?: number
  /** The reason of the pod or its container, such as `Evicted`, `OOMKilled` or `Error`. */
  readonly reason?: string
}

export interface PodFailure {
  readonly failure: Failure
  /** Empty if nothing is known except that the pod was deleted. */
  readonly text: string
  /** A Job deletes its other pods when it fails, so a deleted pod is less likely to be the cause than a failed one. */
  readonly rank: (typeof Rank)[keyof typeof Rank]
  readonly createdAt: string
}

const Rank = { deleted: 0, stuck: 1, failed: 2 } as const

/** Returns `undefined` for a pod that is healthy, or has succeeded. */
export function podFailureOf(pod: Pod): PodFailure | undefined {
  const { name = '', creationTimestamp: createdAt = '', deletionTimestamp } = pod.metadata ?? {}
  const {
    phase,
    reason,
    message,
    conditions = [],
    initContainerStatuses = [],
    containerStatuses = [],
  } = pod.status ?? {}
  if (phase === 'Succeeded') return undefined
  const statuses = [...initContainerStatuses, ...containerStatuses]
  // The kubelet kills sidecars when the pod ends, and their exits never fail it.
  const exit = statuses
    .filter((each) => !isSidecar(pod, each.name))
    .map(failedExitOf)
    .find(Boolean)
  const result = (rank: PodFailure['rank'], fields: Failure | undefined, text = podProblem(pod).text): PodFailure => ({
    failure: { pod: name, ...fields },
    text,
    rank,
    createdAt,
  })

  const disruption =
    phase === 'Failed' && reason
      ? { reason, message }
      : conditions.find(({ type, status }) => type === 'DisruptionTarget' && status === 'True')
  if (disruption?.reason)
    return result(Rank.failed, { ...exit, reason: disruption.reason }, quote(disruption.reason, disruption.message))
  // The deletion has killed the container, so its reason would mislead.
  const { reason: _, ...killed } = exit ?? {}
  if (deletionTimestamp) return result(Rank.deleted, killed, '')
  if (exit || phase === 'Failed') return result(Rank.failed, exit)
  const unscheduled = conditions.find(({ type, status }) => type === 'PodScheduled' && status === 'False')
  const stuck = unscheduled?.reason ? { reason: unscheduled.reason } : statuses.map(obstacleOf).find(Boolean)
  return stuck && result(Rank.stuck, stuck)
}

/** Returns the failure that explains a Job's failure better. On a tie, that is `next`. */
export function likelierCause(known: PodFailure | undefined, next: PodFailure | undefined): PodFailure | undefined {
  if (!known || !next) return known ?? next
  if (known.rank !== next.rank) return known.rank > next.rank ? known : next
  return known.createdAt > next.createdAt ? known : next
}

export function isOnlyStuck({ rank }: PodFailure): boolean {
  return rank === Rank.stuck
}

function failedExitOf({ name: container, state, lastState }: ContainerStatus): Failure | undefined {
  const { exitCode, reason } = [state?.terminated, lastState?.terminated].find(isRealExit) ?? {}
  return exitCode ? { container, exitCode, ...(reason && { reason }) } : undefined
}

function obstacleOf({ name: container, state }: ContainerStatus): Failure | undefined {
  const reason = state?.waiting?.reason
  return reason && !STARTING_REASONS.includes(reason) ? { container, reason } : undefined
}

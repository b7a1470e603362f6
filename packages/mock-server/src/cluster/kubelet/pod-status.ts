import { isConditionTrue } from '@freshread/client'
import { formatTime } from '../../lib/format-time.ts'
import type { Pod, PodCondition } from '../framework/objects.ts'
import type { ContainerRole, ContainerStatus } from './container-types.ts'
import type { ContainerWorker } from './container-worker.ts'
import type { Sandbox } from './sandbox.ts'

export type PodPhase = 'Pending' | 'Running' | 'Succeeded' | 'Failed'

type Verdict = Pick<PodCondition, 'status' | 'reason' | 'message'>

const TRUE: Verdict = { status: 'True' }

/** Returns the pod's status with updated values for the fields and conditions that the kubelet owns. */
export function buildPodStatus(
  { context, pod, hostIP, podIP }: Sandbox,
  containers: readonly ContainerWorker[],
  phase: PodPhase,
  hasSandbox: boolean,
): Pod['status'] {
  const now = formatTime(context.clock.now())
  const statusesOf = (...roles: ContainerRole[]): ContainerStatus[] =>
    containers.filter(({ role }) => roles.includes(role)).map((container) => container.status())
  const initContainerStatuses = statusesOf('init', 'sidecar')
  const ephemeralContainerStatuses = statusesOf('ephemeral')
  const containersReady = containersReadyVerdict(statusesOf('sidecar', 'app'), phase)
  const isTerminal = phase === 'Succeeded' || phase === 'Failed'
  return {
    ...pod.status,
    ...observedGeneration(pod),
    phase,
    conditions: mergeConditions(pod, now, {
      PodReadyToStartContainers: hasSandbox && !isTerminal ? TRUE : { status: 'False' },
      Initialized: initializedVerdict(pod, containers, phase),
      Ready: containersReady === TRUE ? readinessGatesVerdict(pod) : containersReady,
      ContainersReady: containersReady,
      PodScheduled: TRUE,
    }),
    ...(hostIP && { hostIP, hostIPs: [{ ip: hostIP }] }),
    ...(hasSandbox && podIP && { podIP, podIPs: [{ ip: podIP }] }),
    startTime: pod.status.startTime ?? now,
    containerStatuses: statusesOf('app').sort((a, b) => (a.name < b.name ? -1 : 1)),
    ...(initContainerStatuses.length > 0 && { initContainerStatuses }),
    ...(ephemeralContainerStatuses.length > 0 && { ephemeralContainerStatuses }),
  }
}

function observedGeneration({ metadata: { generation } }: Pod): { observedGeneration?: number } {
  return generation ? { observedGeneration: generation } : {}
}

/**
 * Updates the kubelet's conditions and keeps all others. `lastTransitionTime` changes only if the condition's status
 * changes.
 */
function mergeConditions(pod: Pod, now: string, verdicts: Readonly<Record<string, Verdict>>): PodCondition[] {
  const { conditions = [] } = pod.status
  const owned = Object.entries(verdicts).map(([type, verdict]): PodCondition => {
    const previous = conditions.find((condition) => condition.type === type && condition.status === verdict.status)
    const { reason: _reason, message: _message, ...unchanged } = previous ?? {}
    return {
      ...unchanged,
      type,
      ...observedGeneration(pod),
      ...verdict,
      lastTransitionTime: previous?.lastTransitionTime ?? now,
    }
  })
  return [...conditions.filter(({ type }) => !Object.hasOwn(verdicts, type)), ...owned]
}

function initializedVerdict(pod: Pod, containers: readonly ContainerWorker[], phase: PodPhase): Verdict {
  if (phase === 'Succeeded') return { status: 'True', reason: 'PodCompleted' }
  const incomplete = containers.filter(
    ({ role, hasSucceeded, isStarted }) => (role === 'init' && !hasSucceeded) || (role === 'sidecar' && !isStarted),
  )
  if (incomplete.length === 0 || isConditionTrue(pod, 'Initialized')) return TRUE
  return {
    status: 'False',
    reason: 'ContainersNotInitialized',
    message: `containers with incomplete status: ${formatNames(incomplete)}`,
  }
}

function containersReadyVerdict(statuses: readonly ContainerStatus[], phase: PodPhase): Verdict {
  if (phase === 'Succeeded') return { status: 'False', reason: 'PodCompleted' }
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' }
  const unready = statuses.filter(({ ready }) => !ready)
  if (unready.length === 0) return TRUE
  return {
    status: 'False',
    reason: 'ContainersNotReady',
    message: `containers with unready status: ${formatNames(unready)}`,
  }
}

function readinessGatesVerdict({ spec, status }: Pod): Verdict {
  const problems = (spec.readinessGates ?? []).flatMap(({ conditionType }) => {
    const condition = status.conditions?.find(({ type }) => type === conditionType)
    if (!condition) return [`corresponding condition of pod readiness gate "${conditionType}" does not exist.`]
    return condition.status === 'True'
      ? []
      : [`the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`]
  })
  return problems.length === 0
    ? TRUE
    : { status: 'False', reason: 'ReadinessGatesNotReady', message: problems.join(', ') }
}

function formatNames(containers: readonly { readonly name: string }[]): string {
  return `[${containers.map(({ name }) => name).join(' ')}]`
}

// Explains why a pod is not ready, from the status that the kubelet and the scheduler write.
import type { ContainerStateTerminated, ContainerStatus, Pod } from '../../api/types/objects.generated.ts'
import { escapeControls } from '../../lib/log-text.ts'
import { hasFinished, isSidecar } from './container-status.ts'

/** How likely a state is to be the cause of a failed wait. */
export const Severity = { none: 0, minor: 1, starting: 2, unready: 3, broken: 4 } as const

export interface Problem {
  readonly severity: (typeof Severity)[keyof typeof Severity]
  readonly text: string
}

const STARTING_REASONS: readonly string[] = ['ContainerCreating', 'PodInitializing']
const MAX_QUOTE_LENGTH = 500

/** Joins a reason and a message on one short line. Container output can be long and contain control characters. */
export function quote(...parts: readonly (string | undefined)[]): string {
  const text = parts
    .filter(Boolean)
    .join(': ')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
  return escapeControls(text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text)
}

/** Whether a pod is not meant to run, because it has finished, is terminating or has a scheduling gate. */
export function isIdle(pod: Pod): boolean {
  const isGated = pod.status?.conditions?.some(({ reason }) => reason === 'SchedulingGated')
  return hasFinished(pod) || !!pod.metadata?.deletionTimestamp || !!isGated
}

export function podProblem(pod: Pod): Problem {
  const { phase = 'Pending', reason, message, conditions = [] } = pod.status ?? {}
  // Prefer the pod's own reason. An eviction or a deadline kills the containers, so their exit codes would mislead.
  if (phase === 'Failed' && reason) return { severity: Severity.broken, text: quote(reason, message) }
  const unmet = conditions.filter(({ status }) => status === 'False')
  const scheduling = unmet.find(({ type }) => type === 'PodScheduled')
  if (scheduling) return { severity: Severity.broken, text: quote(scheduling.reason, scheduling.message) }
  const container = containerProblem(pod)
  if (container && container.severity > Severity.minor) return container
  // A pod can be unready with healthy containers, for example because of a readiness gate or an unreachable node.
  const readiness = unmet.find(({ type }) => type === 'Ready')
  if (readiness) return { severity: Severity.unready, text: quote('not ready', readiness.reason, readiness.message) }
  return container ?? { severity: phase === 'Running' ? Severity.none : Severity.starting, text: phase }
}

/** Describes the container in the worst state. */
export function containerProblem(pod: Pod): Problem | undefined {
  const { status } = pod
  const initProblems = (status?.initContainerStatuses ?? [])
    // Ignore the sidecars of a finished pod, because the kubelet kills them when the pod ends.
    .filter(({ name }) => !(isSidecar(pod, name) && hasFinished(pod)))
    .filter(({ state }) => state?.terminated?.exitCode !== 0)
    .map((each) => problemOf('init container', each))
  const problems = [...initProblems, ...(status?.containerStatuses ?? []).map((each) => problemOf('container', each))]
  return problems.sort((a, b) => b.severity - a.severity)[0]
}

function problemOf(role: string, { name, ready, restartCount, state, lastState }: ContainerStatus): Problem {
  const lastExit = lastState?.terminated && `, last ${describeExit(lastState.terminated)}`
  const history = restartCount ? ` (restarts: ${restartCount}${lastExit ?? ''})` : lastExit
  const problem = (severity: Problem['severity'], text: string): Problem => ({
    severity,
    text: `${role} ${name} ${text}${history ?? ''}`,
  })
  if (state?.terminated) {
    const hasFailed = state.terminated.exitCode !== 0 || restartCount > 0
    return problem(hasFailed ? Severity.broken : Severity.starting, describeExit(state.terminated))
  }
  if (state?.running) {
    // Restarts count as a problem, because a crash-looping container without a readiness probe is ready while it runs.
    if (ready) return problem(restartCount ? Severity.minor : Severity.none, 'is running')
    return problem(Severity.unready, role === 'container' ? 'is running but not ready' : 'is still running')
  }
  const { reason, message } = state?.waiting ?? {}
  const isStarting = !reason || STARTING_REASONS.includes(reason)
  // Omit the CrashLoopBackOff message, which only repeats the names of the container and the pod.
  const text = quote('is waiting', reason, reason === 'CrashLoopBackOff' ? undefined : message)
  return problem(isStarting ? Severity.starting : Severity.broken, text)
}

export function describeExit({ exitCode, reason, message }: ContainerStateTerminated): string {
  return quote(`exited with code ${exitCode}`, reason === 'Error' ? undefined : reason, message)
}

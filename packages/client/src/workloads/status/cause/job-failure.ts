// Finds the pod and container that caused a Job's failure.
import { isRealExit, isSidecar } from '../container-status.ts'
import { describeExit, quote } from '../pod-problem.ts'
import type { ContainerStateTerminated, Job, Pod } from '../../../api/types/objects.generated.ts'
import { jobEndOf } from '../../../api/apply/job-end.ts'
import { creationTimeOf } from './current-pods.ts'
import type { Evidence } from './evidence.ts'
import { type Finding, eventsOf, finding } from './warning-events.ts'

/** Why a Job failed. Each member is absent if it is unknown. */
export interface Failure {
  /** The pod's name. The pod may no longer exist. */
  readonly pod?: string
  readonly container?: string
  readonly exitCode?: number
  /** Such as `Error`, `OOMKilled`, `Evicted` or `DeadlineExceeded`. */
  readonly reason?: string
}

interface PodFailure {
  readonly failure: Failure
  readonly text: string
}

/** The reasons of Events that report a pod's removal by the kubelet, the scheduler or the node controller. */
const REMOVALS: readonly unknown[] = ['Evicted', 'Preempted', 'Preempting', 'TaintManagerEviction']

/**
 * Remembers a Job's failed pods, which may be evicted or deleted before the Job fails. When a pod first appears in
 * `uncountedTerminatedPods`, a finalizer still prevents its removal, so a list at the Job's resourceVersion has it.
 */
export class FailureHistory {
  batches: readonly { readonly resourceVersion: string; readonly uids: readonly string[] }[] = []

  record({ metadata: { resourceVersion } = {}, status }: Job): void {
    const isNew = (uid: string): boolean => !this.batches.some(({ uids }) => uids.includes(uid))
    const uids = status?.uncountedTerminatedPods?.failed?.filter(isNew) ?? []
    // Keep two batches: a failing Job deletes its remaining pods, so the last may lack the pod that caused the failure.
    if (resourceVersion && uids.length > 0) this.batches = [...this.batches, { resourceVersion, uids }].slice(-2)
  }
}

/** Returns the details of a failed Job, and describes the pod at fault if that has been deleted. */
export function explainJob(evidence: Evidence): { readonly failure?: Failure | undefined; readonly deleted?: Finding } {
  const cause = findFailure(evidence)
  const removed = evidence.removedPods?.find(({ metadata }) => metadata?.name === cause?.failure.pod)
  const name = deletedPodOf(evidence) ?? removed?.metadata?.name
  if (!name) return { failure: cause?.failure }
  // A pod's Events outlive it.
  const events = eventsOf(evidence.events, { kind: 'Pod', name })
  const removal = cause ? undefined : events.find(({ reason }) => REMOVALS.includes(reason))
  const detail = removal?.type === 'Normal' ? quote(removal.reason, removal.message) : cause?.text
  return {
    failure: { pod: name, ...cause?.failure, ...(removal?.reason && { reason: removal.reason }) },
    deleted: finding('Pod', { metadata: { ...evidence.object.metadata, name } }, events, 'deleted', detail),
  }
}

/** For a Job without any pod, returns the name of the deleted pod that can explain it. The Job's Events have that name. */
export function deletedPodOf(evidence: Evidence): string | undefined {
  const { resource, object, pods } = evidence
  if (resource !== 'jobs' || pods?.length !== 0) return undefined
  const events = eventsOf(evidence.events, { uid: object.metadata!.uid! })
  const nameIn = (reason: string): string | undefined =>
    / pod: (\S+)$/.exec(events.find((event) => event.reason === reason)?.message ?? '')?.[1]
  const created = jobEndOf(object)?.type === 'Failed' ? nameIn('SuccessfulCreate') : undefined
  return findFailure(evidence)?.failure.pod ?? nameIn('SuccessfulDelete') ?? created
}

/** Finds why a Job failed, from its condition or its pods. Returns `undefined` if it has not, or the cause is unknown. */
function findFailure({ resource, object, pods: existing = [], removedPods = [] }: Evidence): PodFailure | undefined {
  const condition = jobEndOf(object)
  if (resource !== 'jobs' || condition?.type !== 'Failed') return undefined
  const pods = [...existing, ...removedPods]
  const newestFirst = pods.toReversed().sort((a, b) => creationTimeOf(b) - creationTimeOf(a))
  // The deadline ended this Job, so do not report an earlier pod failure as the cause.
  if (condition.reason === 'DeadlineExceeded') {
    const pod = newestFirst[0]?.metadata?.name
    return { failure: { ...(pod && { pod }), reason: condition.reason }, text: '' }
  }
  // If a pod failure policy ended the Job, the condition's message names the container, pod and exit code.
  const [, container, pod, exitCode] =
    /^Container (\S+) for pod \S+\/(\S+) failed with exit code (-?\d+)/.exec(condition.message ?? '') ?? []
  if (!container || !pod) return newestFirst.map((each) => failureOf(each)).find(Boolean)
  const named = pods.find(({ metadata }) => metadata?.name === pod)
  return {
    failure: { ...(named && failureOf(named, container)?.failure), pod, container, exitCode: Number(exitCode) },
    text: '',
  }
}

function failureOf(pod: Pod, container?: string): PodFailure | undefined {
  const { phase, reason, message, conditions } = pod.status ?? {}
  const failed = failedExitsOf(pod).find(({ name }) => name === (container ?? name))
  const failure = {
    pod: pod.metadata?.name ?? '',
    ...(failed && { container: failed.name, exitCode: failed.exit.exitCode }),
  }
  const disruption =
    phase === 'Failed' && reason
      ? { reason, message }
      : conditions?.find(({ type, status }) => type === 'DisruptionTarget' && status === 'True')
  if (disruption?.reason)
    return { failure: { ...failure, reason: disruption.reason }, text: quote(disruption.reason, disruption.message) }
  if (!failed) return phase === 'Failed' && !pod.metadata?.deletionTimestamp ? { failure, text: '' } : undefined
  const { name, exit } = failed
  return {
    failure: { ...failure, ...(exit.reason && { reason: exit.reason }) },
    text: `container ${name} ${describeExit(exit)}`,
  }
}

/** Returns the failed containers, most restarts first. Omits sidecars and exits caused by the pod's deletion. */
function failedExitsOf(pod: Pod): { readonly name: string; readonly exit: ContainerStateTerminated }[] {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
  // Deleting a pod stops its containers with SIGKILL (exit code 137) or SIGTERM (143).
  const isKill = (exit: ContainerStateTerminated | undefined): boolean =>
    !!pod.metadata?.deletionTimestamp && [137, 143].includes(exit?.exitCode ?? 0) && exit?.reason !== 'OOMKilled'
  return [...initContainerStatuses, ...containerStatuses]
    .filter(({ name }) => !isSidecar(pod, name))
    .sort((a, b) => b.restartCount - a.restartCount || Number(!!a.state?.running) - Number(!!b.state?.running))
    .flatMap(({ name, state, lastState }) => {
      const exit = [isKill(state?.terminated) ? undefined : state?.terminated, lastState?.terminated].find(isRealExit)
      return exit?.exitCode ? [{ name, exit }] : []
    })
}

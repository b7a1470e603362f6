// Finds the pod and container that caused a Job's failure.
import { isRealExit, isSidecar } from './container-status.ts'
import { describeExit, quote } from './pod-problem.ts'
import type { ContainerStateTerminated, Job, Pod } from '../../api/types/objects.generated.ts'
import type { BriefReads } from './brief-reads.ts'
import { podsOf } from './current-pods.ts'

/** Why a Job failed. Each member is absent if it is unknown. */
export interface Failure {
  /** The pod's name. The pod may no longer exist. */
  readonly pod?: string
  readonly container?: string
  readonly exitCode?: number
  /** Such as `Error`, `OOMKilled`, `Evicted` or `DeadlineExceeded`. */
  readonly reason?: string
}

export interface PodFailure {
  readonly failure: Failure
  readonly text: string
}

/**
 * How many batches of failed pods to remember. One is not enough: a failing Job deletes its remaining pods, so the last
 * batch may lack the pod that caused the failure.
 */
const KEPT_COUNTS = 2

/**
 * Finds a Job's failed pods even after they have been evicted or deleted.
 *
 * When a pod first appears in the Job's `uncountedTerminatedPods`, a finalizer still prevents its removal. This class
 * records the Job's resourceVersion at that moment, so that it can later list the pods at that version.
 */
export class FailureHistory {
  #counts: { readonly resourceVersion: string; readonly uids: readonly string[] }[] = []

  record({ metadata: { resourceVersion } = {}, status }: Job): void {
    const isNew = (uid: string): boolean => !this.#counts.some(({ uids }) => uids.includes(uid))
    const uids = status?.uncountedTerminatedPods?.failed?.filter(isNew) ?? []
    if (resourceVersion && uids.length > 0)
      this.#counts = [...this.#counts, { resourceVersion, uids }].slice(-KEPT_COUNTS)
  }

  /**
   * Reads the last state of failed pods that have since been deleted, by listing pods at an earlier resourceVersion of
   * the Job. Finds nothing if that version was compacted, or if pods and Jobs are in different etcd clusters.
   */
  async removedPods(reads: BriefReads, job: Job, existing: readonly Pod[]): Promise<Pod[]> {
    const lists = this.#counts.map(async ({ resourceVersion, uids }) => {
      const removed = uids.filter((uid) => !existing.some(({ metadata }) => metadata?.uid === uid))
      if (removed.length === 0) return []
      const pods = await podsOf(reads, { kind: 'Job', object: job }, resourceVersion)
      return pods?.filter((pod) => removed.includes(pod.metadata!.uid!)) ?? []
    })
    return (await Promise.all(lists)).flat()
  }
}

/**
 * Finds why a Job failed, from its condition or its pods. Returns `undefined` if it has not failed, or the cause is
 * unknown.
 */
export function findFailure(job: Job, pods: readonly Pod[]): PodFailure | undefined {
  const condition = job.status?.conditions?.find(({ type, status }) => type === 'Failed' && status === 'True')
  if (!condition) return undefined
  const createdAt = ({ metadata }: Pod): string => metadata?.creationTimestamp ?? ''
  const newestFirst = pods.toReversed().sort((a, b) => createdAt(b).localeCompare(createdAt(a)))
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

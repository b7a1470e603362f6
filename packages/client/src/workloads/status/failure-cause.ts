/*
 * Finds out why a wait for a pod or a workload has failed, as a person would with `kubectl describe`.
 *
 * A pod or a PersistentVolumeClaim needs one request, for its Events. A workload needs up to four: a Deployment's
 * ReplicaSets, the pods, their owner's Events, and the Events of the least healthy pod. A Job needs up to two more if
 * its failed pods have been deleted. If a request fails, the explanation uses the remaining results.
 */
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { Event, Job, Pod } from '../../api/types/objects.generated.ts'
import type { Condition, KubeObject } from '../../protocol/kube-types.ts'
import { BriefReads, type BriefReadsOptions } from './brief-reads.ts'
import { type PodOwner, type Workload, findPodOwner, podsOf } from './current-pods.ts'
import { Severity, containerProblem, isIdle, podProblem, quote } from './pod-problem.ts'
import { type Failure, type FailureHistory, type PodFailure, findFailure } from './job-failure.ts'
import { describeWarnings, eventsOf, timeOf } from './warning-events.ts'

type Sentence = string | undefined

export interface Cause {
  /** The text to append to a wait's error. It may be empty. */
  readonly text: string
  /** The details of a failed Job. */
  readonly failure?: Failure | undefined
  /** Whether a list has failed. */
  readonly isIncomplete?: boolean | undefined
  /** Whether the server rejects the workload's new pods. */
  readonly isRejected?: boolean
  /** The pod that the text describes. */
  readonly pod?: Pod
  /** The Events of that pod, or of a claim, the latest first. */
  readonly events?: readonly Event[]
}

interface Explanation extends Omit<Cause, 'text'> {
  readonly sentences: readonly Sentence[]
}

interface SearchOptions extends BriefReadsOptions {
  readonly history?: FailureHistory | undefined
  /** The wait continues, so look for what blocks it now, and not for what has failed. */
  readonly isOngoing?: boolean
}

/** The reasons of Events that report a pod's removal by the kubelet, the scheduler or the node controller. */
const REMOVALS: readonly unknown[] = ['Evicted', 'Preempted', 'Preempting', 'TaintManagerEviction']

const WORKLOADS = ['apps/v1/deployments', 'apps/v1/statefulsets', 'apps/v1/daemonsets', 'batch/v1/jobs']

export function isPods({ apiVersion, name }: Pick<ResourceClient, 'apiVersion' | 'name'>): boolean {
  return apiVersion === 'v1' && name === 'pods'
}

export function isWorkloads({ apiVersion, name }: Pick<ResourceClient, 'apiVersion' | 'name'>): boolean {
  return WORKLOADS.includes(`${apiVersion}/${name}`)
}

/** Whether {@link findCause} can explain the objects of this resource. */
export function hasCauses(resource: Pick<ResourceClient, 'apiVersion' | 'name'>): boolean {
  const path = `${resource.apiVersion}/${resource.name}`
  return isWorkloads(resource) || ['v1/pods', 'v1/persistentvolumeclaims', 'apps/v1/replicasets'].includes(path)
}

/** Searches the object's pods and Events. Never rejects. */
export async function findCause(
  resource: Pick<ResourceClient, 'client' | 'apiVersion' | 'name'>,
  object: KubeObject,
  signal: AbortSignal | undefined,
  options: SearchOptions,
): Promise<Cause> {
  const { uid, namespace } = object.metadata ?? {}
  const isWorkload = resource.apiVersion !== 'v1'
  // Skip an object without a uid or namespace. It comes from a test stub, which expects no further requests.
  if (!uid || !namespace || !hasCauses(resource) || (isWorkload && !(object as Workload).spec?.selector))
    return { text: '' }
  const reads = new BriefReads(resource.client, namespace, signal, options)
  try {
    const { sentences, ...details } = isWorkload
      ? await explainWorkload(reads, resource.name, object as Workload, options)
      : await (isPods(resource) ? explainPod : explainClaim)(reads, object as Pod)
    const forbidden = [...reads.forbidden].sort().join(' and ')
    const needsRemedy = forbidden && (!options.isOngoing || sentences.some(Boolean))
    const remedy = needsRemedy && `For more detail, allow "list" on ${forbidden}`
    return { ...details, text: [...sentences, remedy].filter(Boolean).join('. '), isIncomplete: reads.isIncomplete }
  } catch {
    // Ignore an exception from a malformed object, so that the caller still gets the wait's own error.
    return { text: '' }
  } finally {
    reads.end()
  }
}

/**
 * Describes a pod's problem and warning Events. Omits the phase and conditions, which the wait's message already has.
 */
async function explainPod(reads: BriefReads, pod: Pod): Promise<Explanation> {
  const { severity, text } = (pod.status?.reason ? podProblem(pod) : containerProblem(pod)) ?? {}
  return withEvents(reads, pod, severity ? text : undefined)
}

async function withEvents(reads: BriefReads, pod: Pod, problem: Sentence): Promise<Explanation> {
  const all = await eventsOf(reads, { uid: pod.metadata!.uid! }, { among: 'type=Warning' })
  // Once every container is in its first run, an earlier warning, such as a missing Secret, is over.
  const containers = pod.status?.containerStatuses ?? []
  const starts = containers.map(({ restartCount, state }) =>
    restartCount ? NaN : Date.parse(state?.running?.startedAt ?? ''),
  )
  const startedAt = Math.max(0, ...starts) || 0
  const events = all.filter((event) => timeOf(event) >= startedAt)
  return { sentences: [sentence('Pod', pod, [problem, describeWarnings(events)])], pod, events }
}

async function explainClaim(reads: BriefReads, claim: KubeObject): Promise<Explanation> {
  const events = await eventsOf(reads, { uid: claim.metadata!.uid! }, { among: 'type=Warning' })
  return { sentences: [sentence('PersistentVolumeClaim', claim, [describeWarnings(events)])], events }
}

async function explainWorkload(
  reads: BriefReads,
  resource: string,
  workload: Workload,
  { history, isOngoing = false }: SearchOptions,
): Promise<Explanation> {
  const owner = await findPodOwner(reads, resource, workload)
  // A Deployment also repeats the failure of an old ReplicaSet.
  const rejection = failedCondition(owner?.object ?? workload)
  if (!owner) return { sentences: [rejection], isRejected: !!rejection }
  const [pods, events] = await Promise.all([
    podsOf(reads, owner.object),
    eventsOf(reads, { uid: owner.object.metadata!.uid! }, { among: `involvedObject.kind=${owner.kind}` }),
  ])
  const current = pods?.filter(owner.isCurrent) ?? []
  const recent = recentEvents(owner, current, events)
  const ownerProblem = sentence(owner.kind, owner.object, [describeWarnings(recent)]) ?? rejection
  const isRejected = !!rejection || recent[0]?.reason === 'FailedCreate'
  const removed = (pods && (await history?.removedPods(reads, workload as Job, pods))) ?? []
  const cause = findFailure(workload as Job, [...current, ...removed])
  if (owner.kind === 'Job' && pods?.length === 0) {
    const { sentences, failure } = await explainDeletedPod(reads, workload, events, cause)
    return { sentences: [ownerProblem, ...sentences], failure, isRejected }
  }
  const worstPod = await (explainWorstPod(reads, owner, current, isOngoing) ??
    explainBlockingPod(reads, owner, pods ?? [], isOngoing))
  const removedCause = removed.find(({ metadata }) => metadata?.name === cause?.failure.pod)
  return {
    ...worstPod,
    sentences: [
      ownerProblem,
      removedCause && sentence('Pod', removedCause, ['deleted', cause?.text]),
      ...(worstPod?.sentences ?? []),
    ],
    failure: cause?.failure,
    isRejected,
  }
}

/**
 * Selects the Events of the pods' owner, such as a quota's rejection of a pod. Events older than the newest pod
 * are skipped, because creating a pod has since succeeded.
 */
function recentEvents({ object }: PodOwner, pods: readonly Pod[], events: readonly Event[]): Event[] {
  const lastCreation = Math.max(0, ...pods.map(creationTimeOf))
  // Skip the Event that repeats a Job's Failed condition, because the error message already has that condition.
  const failure = conditionsOf(object).find(({ type }) => type === 'Failed')
  return events.filter((event) => timeOf(event) >= lastCreation && event.reason !== failure?.reason)
}

/**
 * Quotes a Deployment's condition about rejected pods or ReplicaSets. Unlike Events, this needs no further permission.
 */
function failedCondition(workload: PodOwner['object']): Sentence {
  const failed = conditionsOf(workload).find(
    ({ type, status, reason }) =>
      (type === 'ReplicaFailure' && status === 'True') || reason === 'ReplicaSetCreateError',
  )
  return failed && quote(failed.reason, failed.message)
}

function explainWorstPod(
  reads: BriefReads,
  owner: PodOwner,
  pods: readonly Pod[],
  isOngoing: boolean,
): Promise<Explanation> | undefined {
  const ranked = pods
    .map((pod) => {
      const { severity, text } = podProblem(pod)
      // Rank a terminating pod low: deletion kills its containers, so their states say little about the cause.
      if (pod.metadata?.deletionTimestamp) return { pod, severity: Severity.minor, text: `terminating; ${text}` }
      // An evicted or gated pod must not hide a blocked one.
      return { pod, severity: isOngoing && isIdle(pod) ? Severity.minor : severity, text }
    })
    // Drop healthy pods, unless the owner is a Job. A healthy pod that is still running explains an unfinished Job.
    .filter(({ severity }) => severity > Severity.none || owner.kind === 'Job')
    .sort(
      (a, b) =>
        b.severity - a.severity ||
        (isOngoing ? byLikelyObstacle(a.pod, b.pod) : creationTimeOf(b.pod) - creationTimeOf(a.pod)),
    )
  return ranked[0] && withEvents(reads, ranked[0].pod, ranked[0].text)
}

/** A scheduled pod's obstacle is more urgent than a lack of nodes, and the oldest pod is the most likely to be stuck. */
function byLikelyObstacle(a: Pod, b: Pod): number {
  return Number(!a.spec?.nodeName) - Number(!b.spec?.nodeName) || creationTimeOf(a) - creationTimeOf(b)
}

/** Explains a Job's deleted pod from the pod's Events, which outlive it. The Job's Events supply the pod's name. */
async function explainDeletedPod(
  reads: BriefReads,
  job: Workload,
  jobEvents: readonly Event[],
  cause: PodFailure | undefined,
): Promise<Explanation> {
  const nameIn = (reason: string): string | undefined =>
    / pod: (\S+)$/.exec(jobEvents.find((event) => event.reason === reason)?.message ?? '')?.[1]
  const hasFailed = conditionsOf(job).some(({ type }) => type === 'Failed')
  const name = cause?.failure.pod ?? nameIn('SuccessfulDelete') ?? (hasFailed ? nameIn('SuccessfulCreate') : undefined)
  if (!name) return { sentences: [], failure: cause?.failure }
  const events = await eventsOf(reads, { kind: 'Pod', name }, { isProbe: !nameIn('SuccessfulDelete') })
  const removal = cause ? undefined : events.find(({ reason }) => REMOVALS.includes(reason))
  const detail = removal?.type === 'Normal' ? quote(removal.reason, removal.message) : cause?.text
  const metadata = { name, namespace: job.metadata!.namespace! }
  return {
    sentences: [sentence('Pod', { metadata }, ['deleted', describeWarnings(events), detail])],
    failure: { pod: name, ...cause?.failure, ...(removal?.reason && { reason: removal.reason }) },
  }
}

/** Reports an old, unready pod of a StatefulSet. An ordered update replaces no pod until all pods are ready. */
async function explainBlockingPod(
  reads: BriefReads,
  { kind, isCurrent }: PodOwner,
  pods: readonly Pod[],
  isOngoing: boolean,
): Promise<Explanation | undefined> {
  const blocking =
    kind === 'StatefulSet' && pods.find((pod) => !isCurrent(pod) && podProblem(pod).severity > Severity.minor)
  if (!blocking) return undefined
  const problem = 'has an earlier revision and is not ready, which can block the update until you delete it'
  // Only the pod's Events show whether it is stuck or just slow.
  return isOngoing
    ? withEvents(reads, blocking, `${problem}; ${podProblem(blocking).text}`)
    : { sentences: [sentence('Pod', blocking, [problem])] }
}

function sentence(kind: string, { metadata }: KubeObject, parts: readonly Sentence[]): Sentence {
  const text = parts.filter(Boolean).join('; ')
  return text ? `${kind} ${metadata?.namespace}/${metadata?.name}: ${text}` : undefined
}

function conditionsOf({ status }: PodOwner['object']): readonly Condition[] {
  return status?.conditions ?? []
}

function creationTimeOf({ metadata }: Pod): number {
  return Date.parse(metadata?.creationTimestamp ?? '') || 0
}

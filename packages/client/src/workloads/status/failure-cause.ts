/*
 * Finds out why a wait for a pod or a workload has failed, as a person would with `kubectl describe`.
 *
 * A pod or a PersistentVolumeClaim needs one request, for its Events. A workload needs up to four: a Deployment's
 * ReplicaSets, the pods, their owner's Events, and the Events of the least healthy pod. A Job needs up to two more if
 * its failed pods have been deleted. If a request fails, the explanation uses the remaining results.
 *
 * A wait that goes on repeats the search as a `Check`, which lists from the watch cache and rarely needs Events.
 */
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import type { Event, Job, PersistentVolumeClaim as Claim, Pod } from '../../api/types/objects.generated.ts'
import type { Condition, KubeObject } from '../../protocol/kube-types.ts'
import { BriefReads, type BriefReadsOptions } from './brief-reads.ts'
import { podWithoutOutput } from './container-output.ts'
import { type PodOwner, type Workload, findPodOwner, podCountsOf, podsOf } from './current-pods.ts'
import { explainClaim, explainLonePod, explainPod } from './pod-cause.ts'
import { type Problem, Severity, isIdle, podProblem, quote } from './pod-problem.ts'
import { type Failure, type PodFailure, findFailure } from './job-failure.ts'
import { type Explanation, type Search, type Sentence, sentence } from './search.ts'
import { describeWarnings, eventsOf, timeOf } from './warning-events.ts'

interface WorkloadExplanation extends Explanation {
  /** The details of a failed Job. */
  readonly failure?: Failure | undefined
  /** Where it shows that the server rejects the workload's new pods. */
  readonly rejectedIn?: 'status' | 'event' | undefined
}

export interface Cause extends Omit<WorkloadExplanation, 'sentences'> {
  /** The text to append to a wait's error. It may be empty. */
  readonly text: string
  /** Whether a list has failed. */
  readonly isIncomplete?: boolean | undefined
}

export type SearchOptions = BriefReadsOptions & Omit<Search, 'reads'>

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
  const search = { ...options, reads }
  try {
    const { sentences, ...details } = isWorkload
      ? await explainWorkload(search, resource.name, object as Workload)
      : await (isPods(resource) ? explainLonePod(search, object as Pod) : explainClaim(search, object as Claim))
    const remedy = (!options.check || sentences.some(Boolean)) && permissionRemedy(reads.forbidden)
    return { ...details, text: [...sentences, remedy].filter(Boolean).join('. '), isIncomplete: reads.isIncomplete }
  } catch {
    // Ignore an exception from a malformed object, so that the caller still gets the wait's own error.
    return { text: '' }
  } finally {
    reads.end()
  }
}

export function permissionRemedy(forbidden: ReadonlySet<string>): Sentence {
  return forbidden.size > 0 ? `For more detail, allow "list" on ${[...forbidden].sort().join(' and ')}` : undefined
}

async function explainWorkload(search: Search, resource: string, workload: Workload): Promise<WorkloadExplanation> {
  const { reads, history, check, hidesOutput } = search
  const owner = await findPodOwner(reads, resource, workload)
  // A Deployment also repeats the failure of an old ReplicaSet.
  const rejection = failedCondition(owner && !owner.isPrevious ? owner.object : workload)
  if (!owner) return { sentences: [rejection], rejectedIn: rejection ? 'status' : undefined }
  const readEvents = (): Promise<Event[]> =>
    eventsOf(search, { uid: owner.object.metadata!.uid! }, { among: `involvedObject.kind=${owner.kind}` })
  // A final error is waiting for both lists, whereas a check first finds out whether it needs the Events.
  const reading = podsOf(reads, owner)
  const finalEvents = check || owner.isPrevious ? undefined : readEvents()
  const listed = await reading
  const pods = hidesOutput ? listed?.map(podWithoutOutput) : listed
  const current = pods?.filter(owner.isCurrent) ?? []
  const worst = worstPod(owner, current, !!check)
  const isAtFault = !!worst && worst.severity > Severity.minor
  const { desired, created } = podCountsOf(owner, isAtFault)
  // A ReplicaSet's status says why pods are missing. A workload without any pod is stuck already.
  const lacksPods = owner.kind !== 'ReplicaSet' && created < desired
  const needsEvents = check && lacksPods && (check.isStalled || (created === 0 && pods?.length === 0))
  const events = (await (needsEvents ? readEvents() : finalEvents)) ?? []
  const recent = recentEvents(owner, current, events)
  const ownerProblem = sentence(owner.kind, owner.object, [describeWarnings(recent)]) ?? rejection
  const rejectedIn = rejection ? 'status' : recent[0]?.reason === 'FailedCreate' ? 'event' : undefined
  const removed = (pods && (await history?.removedPods(reads, workload as Job, pods))) ?? []
  const cause = findFailure(workload as Job, [...current, ...removed])
  if (owner.kind === 'Job' && pods?.length === 0 && !check) {
    const { sentences, failure } = await explainDeletedPod(search, workload, events, cause)
    return { sentences: [ownerProblem, ...sentences], failure, rejectedIn }
  }
  const oldPod = isAtFault ? undefined : await explainOldPod(search, owner, pods ?? [])
  const podCause = oldPod ?? (worst && (await explainPod(search, worst.pod, worst.text)))
  const removedCause = removed.find(({ metadata }) => metadata?.name === cause?.failure.pod)
  return {
    ...podCause,
    sentences: [
      ownerProblem,
      removedCause && sentence('Pod', removedCause, ['deleted', cause?.text]),
      ...(podCause?.sentences ?? []),
    ],
    failure: cause?.failure,
    rejectedIn,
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

function worstPod(
  owner: PodOwner,
  pods: readonly Pod[],
  isCheck: boolean,
): (Problem & { readonly pod: Pod }) | undefined {
  const ranked = pods
    .map((pod) => {
      const { severity, text } = podProblem(pod)
      // Rank a terminating pod low: deletion kills its containers, so their states say little about the cause.
      if (pod.metadata?.deletionTimestamp) return { pod, severity: Severity.minor, text: `terminating; ${text}` }
      // An evicted or gated pod must not hide a blocked one.
      return { pod, severity: isCheck && isIdle(pod) ? Severity.minor : severity, text }
    })
    // Drop healthy pods, unless the owner is a Job. A healthy pod that is still running explains an unfinished Job.
    .filter(({ severity }) => severity > Severity.none || owner.kind === 'Job')
    .sort(
      (a, b) =>
        b.severity - a.severity ||
        (isCheck ? byLikelyObstacle(a.pod, b.pod) : creationTimeOf(b.pod) - creationTimeOf(a.pod)),
    )
  return ranked[0]
}

/** A scheduled pod's obstacle is more urgent than a lack of nodes, and the oldest pod is the most likely to be stuck. */
function byLikelyObstacle(a: Pod, b: Pod): number {
  return Number(!a.spec?.nodeName) - Number(!b.spec?.nodeName) || creationTimeOf(a) - creationTimeOf(b)
}

/** Explains a Job's deleted pod from the pod's Events, which outlive it. The Job's Events supply the pod's name. */
async function explainDeletedPod(
  search: Search,
  job: Workload,
  jobEvents: readonly Event[],
  cause: PodFailure | undefined,
): Promise<WorkloadExplanation> {
  const nameIn = (reason: string): string | undefined =>
    / pod: (\S+)$/.exec(jobEvents.find((event) => event.reason === reason)?.message ?? '')?.[1]
  const hasFailed = conditionsOf(job).some(({ type }) => type === 'Failed')
  const name = cause?.failure.pod ?? nameIn('SuccessfulDelete') ?? (hasFailed ? nameIn('SuccessfulCreate') : undefined)
  if (!name) return { sentences: [], failure: cause?.failure }
  const events = await eventsOf(search, { kind: 'Pod', name }, {})
  const removal = cause ? undefined : events.find(({ reason }) => REMOVALS.includes(reason))
  const detail = removal?.type === 'Normal' ? quote(removal.reason, removal.message) : cause?.text
  const metadata = { name, namespace: job.metadata!.namespace! }
  return {
    sentences: [sentence('Pod', { metadata }, ['deleted', describeWarnings(events), detail])],
    failure: { pod: name, ...cause?.failure, ...(removal?.reason && { reason: removal.reason }) },
  }
}

/** Reports an old pod that does not go away. A StatefulSet's ordered update also replaces no pod until all are ready. */
async function explainOldPod(search: Search, owner: PodOwner, pods: readonly Pod[]): Promise<Explanation | undefined> {
  const old = pods.filter((pod) => !owner.isCurrent(pod))
  const leaving = old.find(({ metadata }) => metadata?.deletionTimestamp)
  if (leaving) {
    const node = leaving.spec?.nodeName ? ` on node ${quote(leaving.spec.nodeName)}` : ''
    return { sentences: [sentence('Pod', leaving, [`still terminating${node}`])] }
  }
  const blocking = owner.kind === 'StatefulSet' && old.find((pod) => podProblem(pod).severity > Severity.minor)
  if (!blocking) return undefined
  const problem = 'has an earlier revision and is not ready, which can block the update until you delete it'
  // Only the pod's status and Events show whether it is stuck or just slow.
  return search.check
    ? explainPod(search, blocking, `${problem}; ${podProblem(blocking).text}`)
    : { sentences: [sentence('Pod', blocking, [problem])] }
}

function conditionsOf({ status }: PodOwner['object']): readonly Condition[] {
  return status?.conditions ?? []
}

function creationTimeOf({ metadata }: Pod): number {
  return Date.parse(metadata?.creationTimestamp ?? '') || 0
}

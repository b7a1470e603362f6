import type { CronJob, DaemonSet, Deployment, Event, Job, Pod, StatefulSet } from '@freshread/client/types'
// The dashboard gives the same reasons as a failed `waitForRollout()`.
import { podProblem, quote, Severity } from '../../../client/src/workloads/status/pod-problem.ts'
import { rolloutStatusOf } from '../../../client/src/workloads/status/rollout-status.ts'
import { terminatingLabel } from '../objects/deletion.ts'
import type { Member, Workload } from './ownership.ts'

export interface Health {
  readonly state: 'failing' | 'progressing' | 'healthy' | 'complete' | 'idle'
  /** Such as `2/3`: ready pods, or a Job's completions. */
  readonly ready: string
  readonly reason: string
}

type Verdict = Omit<Health, 'ready'>

const HEALTHY: Verdict = { state: 'healthy', reason: '' }
const COMPLETE: Verdict = { state: 'complete', reason: '' }

/** @param failedCreates Events with the reason `FailedCreate`, oldest first */
export function healthOf({ root, dependents }: Workload, failedCreates: readonly Event[]): Health {
  const context = { dependents, failedCreates }
  const health = ownHealth(root, context)
  if (!root.object.metadata.deletionTimestamp) return health
  return { ...health, state: 'progressing', reason: terminatingLabel(root.object) }
}

interface Context {
  readonly dependents: readonly Member[]
  readonly failedCreates: readonly Event[]
}

function ownHealth(root: Member, context: Context): Health {
  switch (root.resource.kind) {
    case 'Pod':
      return podHealth(root.object as Pod)
    case 'Job':
      return jobHealth(root.object as Job, context)
    case 'CronJob':
      return cronJobHealth(root.object as CronJob, context)
    default:
      return replicatedHealth(root, context)
  }
}

function podHealth(pod: Pod): Health {
  const containers = pod.status?.containerStatuses ?? []
  const ready = `${containers.filter((each) => each.ready).length}/${pod.spec?.containers.length}`
  if (pod.status?.phase === 'Succeeded') return { ...COMPLETE, ready }
  const { severity, text } = podProblem(pod)
  if (severity === Severity.broken || pod.status?.phase === 'Failed') return { state: 'failing', reason: text, ready }
  if (severity === Severity.none) return { ...HEALTHY, ready }
  return { state: severity === Severity.minor ? 'healthy' : 'progressing', reason: text, ready }
}

function jobHealth(job: Job, context: Context): Health {
  const { spec, status } = job
  const ready = `${status?.succeeded ?? 0}/${spec?.completions ?? 1}`
  if (trueCondition(job, 'Complete')) return { ...COMPLETE, ready }
  const pods = worstPod(context)
  const failed = trueCondition(job, 'Failed')
  if (failed) return { state: 'failing', reason: quote(failed.reason, pods?.reason ?? failed.message), ready }
  if (spec?.suspend) return { state: 'idle', reason: 'Suspended', ready }
  const blocked = status?.active ? undefined : failedCreate(job, context)
  return { ...(pods ?? blocked ?? { state: 'progressing', reason: 'Running' }), ready }
}

/** A CronJob is as healthy as its latest Job. */
function cronJobHealth({ spec }: CronJob, context: Context): Health {
  const created = ({ object }: Member): string => object.metadata.creationTimestamp ?? ''
  const latest = context.dependents
    .filter(({ resource }) => resource.kind === 'Job')
    .sort((a, b) => created(a).localeCompare(created(b)))
    .at(-1)?.object
  const schedule = spec?.suspend ? 'Suspended' : `Schedule: ${spec?.schedule}`
  if (latest === undefined) return { state: 'idle', reason: schedule, ready: '' }
  const dependents = context.dependents.filter(({ object }) =>
    object.metadata.ownerReferences?.some(({ uid }) => uid === latest.metadata.uid),
  )
  const health = jobHealth(latest as Job, { ...context, dependents })
  if (health.state !== 'complete') return health
  return { ...health, state: spec?.suspend ? 'idle' : 'healthy', reason: schedule }
}

function replicatedHealth({ resource, object }: Member, context: Context): Health {
  const { spec, status } = object as Deployment & StatefulSet & DaemonSet
  const desired = status?.desiredNumberScheduled ?? spec?.replicas ?? 0
  const readyCount = status?.numberReady ?? status?.readyReplicas ?? 0
  const ready = `${readyCount}/${desired}`
  const hasRollout = resource.kind !== 'ReplicaSet' && spec?.updateStrategy?.type !== 'OnDelete'
  const rollout = hasRollout ? rolloutStatusOf(resource.plural)(object as Deployment) : undefined
  const pods = worstPod(context)
  if (readyCount >= desired && (rollout?.phase ?? 'complete') === 'complete') {
    if (desired > 0) return { ...HEALTHY, ready }
    return { state: 'idle', reason: resource.kind === 'DaemonSet' ? 'No node matches' : 'Scaled to zero', ready }
  }
  if (pods?.state === 'failing') return { ...pods, ready }
  const replicaFailure = trueCondition(object as Deployment, 'ReplicaFailure')
  if (replicaFailure) return { state: 'failing', reason: quote(replicaFailure.reason, replicaFailure.message), ready }
  if (rollout?.phase === 'failed')
    return { state: 'failing', reason: quote('ProgressDeadlineExceeded', pods?.reason), ready }
  const waiting = rollout?.phase === 'progressing' ? rollout.detail : 'Waiting for pods'
  return { ...(pods ?? failedCreate(object, context) ?? { state: 'progressing', reason: waiting }), ready }
}

/** The most serious problem of a workload's pods, if they have one. */
function worstPod({ dependents }: Context): Verdict | undefined {
  const verdicts = dependents
    .filter(({ resource, object }) => resource.kind === 'Pod' && !object.metadata.deletionTimestamp)
    .map(({ object }) => ({ name: object.metadata.name, ...podHealth(object as Pod) }))
  const worst =
    verdicts.find(({ state }) => state === 'failing') ?? verdicts.find(({ state }) => state === 'progressing')
  return worst && { state: worst.state, reason: `Pod ${worst.name}: ${worst.reason}` }
}

/** StatefulSets, DaemonSets and Jobs report a rejected pod only in an Event. */
function failedCreate({ metadata }: Pick<Job, 'metadata'>, { failedCreates }: Context): Verdict | undefined {
  const event = failedCreates.findLast(({ involvedObject }) => involvedObject.uid === metadata?.uid)
  return event && { state: 'failing', reason: quote(event.reason, event.message) }
}

function trueCondition({ status }: Job | Deployment, type: string): { reason?: string; message?: string } | undefined {
  return status?.conditions?.find((condition) => condition.type === type && condition.status === 'True')
}

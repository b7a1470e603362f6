// A workload's row. The client decides whether it is ready and why not, so the row agrees with a failed wait.
import { readinessOf, type Readiness } from '@freshread/client'
import type { CronJob, DaemonSet, Deployment, Job, Pod } from '@freshread/client/types'
import { hasFinished } from '../../../client/src/workloads/status/container-status.ts'
import { conditionOf, containerStatusesOf } from '../../../client/src/workloads/status/object-state.ts'
import { podProblem, Severity } from '../../../client/src/workloads/status/pod-problem.ts'
import { terminatingLabel } from '../objects/deletion.ts'
import type { Explain } from './explain.ts'
import { dependentsOf, podsOf, type Member, type Workload } from './ownership.ts'

export interface Health {
  /** `unstable` means that a container has restarted recently, so it may be between two crashes. */
  readonly state: 'failing' | 'unstable' | 'progressing' | 'healthy' | 'complete' | 'idle'
  /** Such as `2/3`: ready pods, or a Job's completions. */
  readonly ready: string
  readonly reason: string
  /** The pod that `reason` describes. */
  readonly pod?: Member | undefined
}

type Verdict = Omit<Health, 'ready'>

/** The kubelet also resets a container's backoff once it has run for this long. */
const STABLE_AFTER_MS = 600_000
const VOLUME_WARNING = /\bFailed(Mount|AttachVolume):/

/** @param now the server's time */
export async function healthOf(workload: Workload, explain: Explain, now: number): Promise<Health> {
  const { root } = workload
  const health =
    root.resource.kind === 'CronJob'
      ? await cronJobHealth(workload, explain, now)
      : { ...(await verdictOf(workload, explain, now)), ready: countsOf(root).join('/') }
  if (!root.object.metadata.deletionTimestamp) return health
  return { ...health, state: 'progressing', reason: terminatingLabel(root.object) }
}

/** A CronJob is as healthy as its latest Job. */
async function cronJobHealth({ root, dependents }: Workload, explain: Explain, now: number): Promise<Health> {
  const { spec } = root.object as CronJob
  const created = ({ object }: Member): string => object.metadata.creationTimestamp ?? ''
  const latest = dependents
    .filter(({ resource }) => resource.kind === 'Job')
    .sort((a, b) => created(a).localeCompare(created(b)))
    .at(-1)
  const schedule = spec?.suspend ? 'Suspended' : `Schedule: ${spec?.schedule}`
  if (latest === undefined) return { state: 'idle', reason: schedule, ready: '' }
  const health = await healthOf({ root: latest, dependents: dependentsOf(latest.object, dependents) }, explain, now)
  if (health.state !== 'complete') return health
  return { ...health, state: spec?.suspend ? 'idle' : 'healthy', reason: schedule }
}

async function verdictOf(workload: Workload, explain: Explain, now: number): Promise<Verdict> {
  const { root } = workload
  const readiness = readinessOf(root.object)
  if (readiness.state === 'progressing' && (root.object as Job).spec?.suspend)
    return { state: 'idle', reason: 'Suspended' }
  const verdict =
    readiness.state === 'ready' ? readyVerdict(root) : unreadyVerdict(workload, readiness, await explain(workload))
  const isRunning = verdict.state === 'healthy' || verdict.state === 'progressing'
  return isRunning ? withRestarts(verdict, workload, now) : verdict
}

function readyVerdict(root: Member): Verdict {
  const { kind } = root.resource
  if (kind === 'Job' || hasFinished(root.object as Pod)) return { state: 'complete', reason: '' }
  const [, desired] = countsOf(root)
  if (desired > 0) return { state: 'healthy', reason: '' }
  return { state: 'idle', reason: kind === 'DaemonSet' ? 'No node matches' : 'Scaled to zero' }
}

/** For the client, a workload with a bad image or a rejected pod is still progressing. A user wants to see it first. */
function unreadyVerdict(workload: Workload, { state, message }: Readiness, cause: string): Verdict {
  const { root } = workload
  const pod = podsOf(workload).find((each) => each === root || cause.includes(prefixOf(each)))
  const isBroken =
    pod && !pod.object.metadata.deletionTimestamp && podProblem(pod.object as Pod).severity === Severity.broken
  if (pod === root && isBroken) return { state: 'failing', reason: message, pod }
  // The warnings of a broken pod repeat its status at length, and the Events view has them.
  const brief = isBroken ? cause.split('; latest warning: ')[0]! : cause
  if (state === 'failed') {
    const failure = conditionOf(root.object, 'Failed')
    const reason = [failure?.reason ?? message, brief || failure?.message].filter(Boolean).join(': ')
    return { state: 'failing', reason, pod }
  }
  // The status of a pod that lacks a volume says only ContainerCreating.
  const lacksVolume = (pod?.object as Pod | undefined)?.status?.phase === 'Pending' && VOLUME_WARNING.test(cause)
  return {
    state: isBroken || lacksVolume || cause.includes('FailedCreate:') ? 'failing' : 'progressing',
    reason: brief || message,
    pod,
  }
}

/** Adds the latest restart. Without a readiness probe, a container that keeps crashing is ready whenever it runs. */
function withRestarts(verdict: Verdict, workload: Workload, now: number): Verdict {
  const [latest] = podsOf(workload)
    .map((pod) => ({ pod, at: lastRestartOf(pod.object as Pod) }))
    .filter(({ at }) => at > 0)
    .sort((a, b) => b.at - a.at)
  if (latest === undefined) return verdict
  const { pod, at } = latest
  const described = { pod, reason: `${prefixOf(pod)} ${podProblem(pod.object as Pod).text}` }
  if (now - at < STABLE_AFTER_MS) return { ...(verdict.pod === pod ? verdict : described), state: 'unstable' }
  return verdict.state === 'healthy' ? { ...verdict, ...described } : verdict
}

/** When a container that is meant to run last exited before a restart, or 0. */
function lastRestartOf(pod: Pod): number {
  if (hasFinished(pod) || pod.metadata?.deletionTimestamp) return 0
  const exits = containerStatusesOf(pod)
    // An init container that has succeeded in the end is no longer a problem.
    .filter(
      ({ name, state }) => state?.terminated?.exitCode !== 0 || pod.spec?.containers.some((each) => each.name === name),
    )
    .map(({ lastState }) => Date.parse(lastState?.terminated?.finishedAt ?? '') || 0)
  return Math.max(0, ...exits)
}

/** How `explainReadiness` introduces a pod. */
function prefixOf({ object: { metadata } }: Member): string {
  return `Pod ${metadata.namespace}/${metadata.name}:`
}

function countsOf({ resource, object }: Member): readonly [ready: number, desired: number] {
  if (resource.kind === 'Pod') {
    const { spec, status } = object as Pod
    return [status?.containerStatuses?.filter(({ ready }) => ready).length ?? 0, spec?.containers.length ?? 0]
  }
  if (resource.kind === 'Job') {
    const { spec, status: { succeeded = 0 } = {} } = object as Job
    // Without `completions`, each of the parallel pods runs to its end.
    return [succeeded, spec?.completions ?? Math.max(spec?.parallelism ?? 1, succeeded)]
  }
  const { spec, status } = object as Deployment & DaemonSet
  return [status?.numberReady ?? status?.readyReplicas ?? 0, status?.desiredNumberScheduled ?? spec?.replicas ?? 0]
}

// Turns evidence into a verdict. It is pure: it sends no request, reads no clock and remembers nothing.
import type { Deployment, Event, PersistentVolumeClaim, Pod } from '../../../api/types/objects.generated.ts'
import { conditionOf, containerStatusesOf } from '../object-state.ts'
import { isIdle, podProblem, quote } from '../pod-problem.ts'
import { type PodOwner, conditionsOf, creationTimeOf, podOwnerOf } from './current-pods.ts'
import type { Evidence } from './evidence.ts'
import { type Failure, explainJob } from './job-failure.ts'
import { LONG_MS, SHORT_MS, failsReadinessProbe, warningDelayForEvent, warningDelayForPod } from './obstacle.ts'
import { explainClaim, explainPod } from './pod-cause.ts'
import { suspectOf } from './suspect.ts'
import { type Finding, eventsOf, finding, timeOf } from './warning-events.ts'

export interface Verdict {
  /** The cause, for a message. It may be empty. */
  readonly text: string
  /** The pod that the text describes. */
  readonly pod?: Pod | undefined
  /** Whether a list has failed, so that the cause may be missing. */
  readonly isIncomplete?: boolean | undefined
  /** Whether the text quotes a warning Event. */
  readonly hasWarning?: boolean
  /** The details of a failed Job. */
  readonly failure?: Failure | undefined
  /** Set if something blocks the object. `warnAfterMs` is how long that may last before a wait warns. */
  readonly obstacle?: { readonly warnAfterMs: number; readonly isOnlyInEvents: boolean } | undefined
  /** Whether a container of the pod has restarted. It may be between two crashes, so its obstacle may not be over. */
  readonly hasRestarted?: boolean
  /** Whether a container of a Job's pod runs. The Job's own status does not show an init container. */
  readonly isJobRunning?: boolean
}

/** @param now the wall-clock time, to compare with the start of a container */
export function judge(evidence: Evidence, now: number): Verdict {
  const { seeks, resource, object, events, forbidden, isIncomplete } = evidence
  const suspect = suspectOf(evidence)
  const { failure, deleted } = explainJob(evidence)
  const { rejectedIn, ...owner } = explainOwner(evidence)
  const claim = resource === 'persistentvolumeclaims' ? [explainClaim(object as PersistentVolumeClaim, events)] : []
  const ofSuspect = suspect ? explainPod(suspect.pod, suspect.text, events) : claim
  const findings = [owner, ...(deleted ? [deleted] : []), ...ofSuspect]
  const cause = join(...findings.map(({ text }) => text))
  const remedy = forbidden && permissionRemedy(forbidden)
  const verdict = { pod: suspect?.pod, hasWarning: findings.some(({ warning }) => warning), failure, isIncomplete }
  if (seeks === 'failure') return { ...verdict, text: join(cause, remedy) }

  const pod = suspect && !isIdle(suspect.pod) ? suspect.pod : undefined
  const containers = containerStatusesOf(pod ?? {})
  const hasRestarted = containers.some(({ restartCount }) => restartCount)
  const failsProbe = !!pod && failsReadinessProbe(pod, now)
  const { spec, status } = object as Deployment
  // A paused Deployment can still finish if all of its new pods exist.
  const isPaused = spec?.paused && (status?.updatedReplicas ?? 0) < (spec.replicas ?? 1)
  const ofStatus = shortest(
    isPaused && SHORT_MS,
    pod && warningDelayForPod(pod),
    (failsProbe || rejectedIn === 'status') && LONG_MS,
  )
  const ofEvents = ofSuspect.map(({ warning }) => warning && warningDelayForEvent(warning))
  const warnAfterMs = shortest(ofStatus, ...ofEvents, rejectedIn === 'event' && LONG_MS)
  return {
    ...verdict,
    text: join(
      isPaused && 'To resume the rollout, set spec.paused to false',
      // The cause omits a lone pod's conditions. Only they show that it is unschedulable.
      cause ? join(cause, remedy) : pod && (!!warnAfterMs || hasRestarted) && podProblem(pod).text,
      failsProbe && 'Its readiness probe is not passing',
    ),
    obstacle: warnAfterMs ? { warnAfterMs, isOnlyInEvents: !ofStatus } : undefined,
    hasRestarted,
    isJobRunning: resource === 'jobs' && containers.some(({ state }) => state?.running),
  }
}

export function permissionRemedy(forbidden: ReadonlySet<string>): string | undefined {
  return forbidden.size > 0 ? `For more detail, allow "list" on ${[...forbidden].sort().join(' and ')}` : undefined
}

/** Reports that the server rejects a workload's new pods, as a quota does, or another warning of the pods' owner. */
function explainOwner(evidence: Evidence): Finding & { readonly rejectedIn: 'status' | 'event' | false } {
  const owner = podOwnerOf(evidence)
  // A condition needs no further permission. A Deployment's also repeats the failure of an old ReplicaSet.
  const rejection = conditionsOf(owner && !owner.isPrevious ? owner.object : evidence.object).find(
    ({ type, status, reason }) =>
      (type === 'ReplicaFailure' && status === 'True') || reason === 'ReplicaSetCreateError',
  )
  const events = owner ? recentEvents(owner, evidence) : []
  const { text, warning } = owner ? finding(owner.kind, owner.object, events) : {}
  const rejectedIn = rejection ? 'status' : events[0]?.reason === 'FailedCreate' && 'event'
  return { text: text || quote(rejection?.reason, rejection?.message), warning, rejectedIn }
}

function recentEvents(owner: PodOwner, { pods = [], events }: Evidence): Event[] {
  // Skip the Events before the newest pod, because creating a pod has since succeeded. Also skip the Event that repeats a
  // Job's Failed condition, because the error message already has that condition.
  const lastCreation = Math.max(0, ...pods.filter(owner.isCurrent).map(creationTimeOf))
  const failed = conditionOf(owner.object, 'Failed')
  const own = eventsOf(events, { uid: owner.object.metadata!.uid! })
  return own.filter((event) => timeOf(event) >= lastCreation && event.reason !== failed?.reason)
}

function join(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join('. ')
}

function shortest(...times: readonly (number | false | undefined)[]): number | undefined {
  return times.filter((time) => typeof time === 'number').sort((a, b) => a - b)[0]
}

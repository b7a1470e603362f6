// Explains one pod or PersistentVolumeClaim, with the Events that still hold. The same Events decide whether it is blocked.
import type { Event, PersistentVolumeClaim, Pod } from '../../../api/types/objects.generated.ts'
import { conditionOf, containerStatusesOf } from '../object-state.ts'
import { Severity, containerProblem, isIdle } from '../pod-problem.ts'
import { type Finding, describeNormalEvent, eventsOf, finding, isWarning, timeOf } from './warning-events.ts'

export const CLAIM = 'PersistentVolumeClaim'
/** Matches the scheduler's messages about a claim that has no volume yet. */
const AWAITS_VOLUME = /unbound|VolumeBinding|persistent volumes/
/** A provisioner's Events repeat with each attempt, so they do not end an earlier warning. */
const ATTEMPTS: readonly unknown[] = ['ExternalProvisioning', 'Provisioning']
/** Each of these steps of a starting pod ends its earlier warnings. A failure that lasts is reported again. */
const STEPS: readonly unknown[] = ['SuccessfulAttachVolume', 'Pulling', 'Pulled']

/** Adds the Events of a pod, or of the claims that it waits for, to the `problem` in its status. */
export function explainPod(pod: Pod, problem: string | undefined, all: readonly Event[]): Finding[] {
  const events = currentEvents(pod, eventsOf(all, { uid: pod.metadata!.uid! }))
  const latest = isBeingCreated(pod) ? describeNormalEvent(events) : undefined
  return [finding('Pod', pod, events, problem, latest), ...explainClaimsOf(pod, all)]
}

/** Describes the claims that the pod waits for, as far as they have Events. */
export function explainClaimsOf(pod: Pod, all: readonly Event[]): Finding[] {
  const findings = awaitedClaims(pod).map((name) => {
    const named = eventsOf(all, { kind: CLAIM, name })
    // The Events of a deleted claim outlive it, and its successor has the same name.
    return explainClaim({ metadata: { ...pod.metadata, name, uid: named[0]?.involvedObject.uid as string } }, named)
  })
  return findings.filter(({ text }) => text)
}

export function explainClaim(claim: PersistentVolumeClaim, all: readonly Event[]): Finding {
  const own = eventsOf(all, { uid: claim.metadata!.uid! })
  // A bound claim can still have a problem, such as a failed resize.
  if (claim.status?.phase === 'Bound') return finding(CLAIM, claim, own)
  // Kubernetes reports a missing class or driver, and `WaitForFirstConsumer`, in Events of the type `Normal`.
  const events = since(own, (event) => !isWarning(event) && !ATTEMPTS.includes(event.reason)).filter(
    ({ reason }) => reason !== 'ProvisioningSucceeded',
  )
  return finding(CLAIM, claim, events, undefined, describeNormalEvent(events))
}

/** Omits the Events that the pod has got past. */
function currentEvents(pod: Pod, all: readonly Event[]): readonly Event[] {
  // Once every container is in its first run, an earlier warning, such as a missing Secret, is over.
  const starts = (pod.status?.containerStatuses ?? []).map(({ restartCount, state }) =>
    restartCount ? NaN : Date.parse(state?.running?.startedAt ?? ''),
  )
  const startedAt = Math.max(0, ...starts) || 0
  // The scheduler's times are more precise than the kubelet's, and can look later, so its Events end by their reason.
  const isFromScheduler = ({ reason }: Event): boolean => reason === 'Scheduled' || reason === 'FailedScheduling'
  const events = all.filter((event) => timeOf(event) >= startedAt && !(pod.spec?.nodeName && isFromScheduler(event)))
  return isBeingCreated(pod) ? since(events, ({ reason }) => STEPS.includes(reason)) : events
}

/** Returns the latest Event that `isStart` accepts and all later ones, or all Events if there is none. */
function since(latestFirst: readonly Event[], isStart: (event: Event) => boolean): readonly Event[] {
  const index = latestFirst.findIndex(isStart)
  return index < 0 ? latestFirst : latestFirst.slice(0, index + 1)
}

/** Whether the kubelet is preparing the pod's volumes, network or images. Its status does not say which. */
export function isBeingCreated(pod: Pod): boolean {
  const isOnNode = !!pod.spec?.nodeName || containerStatusesOf(pod).length > 0
  const isPending = (pod.status?.phase ?? 'Pending') === 'Pending' && !isIdle(pod)
  return isOnNode && isPending && (containerProblem(pod)?.severity ?? Severity.starting) === Severity.starting
}

/** The scheduler holds a pod until its claims are bound. While a provisioner works, it sets no condition. */
export function awaitedClaims(pod: Pod): string[] {
  const { metadata, spec } = pod
  const scheduling = conditionOf(pod, 'PodScheduled')
  if (spec?.nodeName || isIdle(pod) || (scheduling && !AWAITS_VOLUME.test(scheduling.message ?? ''))) return []
  return (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) =>
    ephemeral ? `${metadata?.name}-${name}` : (persistentVolumeClaim?.claimName ?? []),
  )
}

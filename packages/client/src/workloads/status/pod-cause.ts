// Explains one pod or PersistentVolumeClaim, with the Events that still hold. The same Events decide whether it is blocked.
import type { Event, PersistentVolumeClaim, Pod } from '../../api/types/objects.generated.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import { podWithoutOutput } from './container-output.ts'
import { MAX_EVENTS } from './event-scans.ts'
import { conditionOf, containerStatusesOf } from './object-state.ts'
import { Severity, containerProblem, isIdle, podProblem } from './pod-problem.ts'
import { type Explanation, type Search, type Sentence, sentence } from './search.ts'
import { describeNormalEvent, describeWarnings, eventsOf, isWarning, timeOf } from './warning-events.ts'

const CLAIM = 'PersistentVolumeClaim'
const AMONG_CLAIMS = { among: 'involvedObject.kind=PersistentVolumeClaim', limit: MAX_EVENTS }
/** Matches the scheduler's messages about a claim that has no volume yet. */
const AWAITS_VOLUME = /unbound|VolumeBinding|persistent volumes/
/** A provisioner's Events repeat with each attempt, so they do not end an earlier warning. */
const ATTEMPTS: readonly unknown[] = ['ExternalProvisioning', 'Provisioning']
/** Each of these steps of a starting pod ends its earlier warnings. A failure that lasts is reported again. */
const STEPS: readonly unknown[] = ['SuccessfulAttachVolume', 'Pulling', 'Pulled']

/** Describes a lone pod. Omits its phase and conditions, which the wait's message already has. */
export async function explainLonePod(search: Search, object: Pod): Promise<Explanation> {
  const pod = search.hidesOutput ? podWithoutOutput(object) : object
  // The Events of its claims replace those of the pod, so nothing else would repeat the scheduler's message.
  const needsCondition = awaitedClaims(pod).length > 0 && !!conditionOf(pod, 'PodScheduled')
  const { severity, text } = (pod.status?.reason || needsCondition ? podProblem(pod) : containerProblem(pod)) ?? {}
  return explainPod(search, pod, severity ? text : undefined)
}

/** Adds the Events of a pod, or of the claims that it waits for, to the `problem` in its status. */
export async function explainPod(search: Search, pod: Pod, problem: Sentence): Promise<Explanation> {
  const { check } = search
  const claims = awaitedClaims(pod)
  const isStarting = isBeingCreated(pod)
  const statusOnly = { sentences: [sentence('Pod', pod, [problem])], pod }
  // In every other state, the status has the cause.
  if (check && !(check.isStalled && (isStarting || claims.length > 0))) return statusOnly
  const causes = await explainClaimsOf(search, pod, claims)
  const claimSentences = causes.flatMap(({ sentences }) => sentences).filter(Boolean)
  if (claimSentences.length > 0 || (check && claims.length > 0)) {
    const warning = causes.find((cause) => cause.warning)?.warning
    return { sentences: [...statusOnly.sentences, ...claimSentences], pod, warning }
  }
  // A list that many pods share has only warnings, because routine Events would fill its page.
  const all = await eventsOf(search, { uid: pod.metadata!.uid! }, { among: 'type=Warning' })
  const events = currentEvents(pod, all)
  const parts = [problem, describeWarnings(events), isStarting ? describeNormalEvent(events) : undefined]
  return { sentences: [sentence('Pod', pod, parts)], pod, warning: events.find(isWarning) }
}

async function explainClaimsOf(search: Search, pod: Pod, names: readonly string[]): Promise<Explanation[]> {
  if (names.length === 0) return []
  const all = await eventsOf(
    search,
    names.length === 1 ? { kind: CLAIM, name: names[0]! } : { kind: CLAIM },
    AMONG_CLAIMS,
  )
  return names.map((name) => {
    const named = all.filter(({ involvedObject }) => involvedObject.name === name)
    // The Events of a deleted claim outlive it, and its successor has the same name.
    const events = named.filter(({ involvedObject }) => involvedObject.uid === named[0]!.involvedObject.uid)
    return describeClaim({ metadata: { ...pod.metadata, name } }, events)
  })
}

export async function explainClaim(search: Search, claim: PersistentVolumeClaim): Promise<Explanation> {
  const isBound = claim.status?.phase === 'Bound'
  if (search.check && (isBound || !search.check.isStalled)) return { sentences: [] }
  const events = await eventsOf(search, { uid: claim.metadata!.uid! }, AMONG_CLAIMS)
  // A bound claim can still have a problem, such as a failed resize.
  return isBound ? { sentences: [sentence(CLAIM, claim, [describeWarnings(events)])] } : describeClaim(claim, events)
}

/** Kubernetes reports a missing class or driver, and `WaitForFirstConsumer`, in Events of the type `Normal`. */
function describeClaim(claim: KubeObject, all: readonly Event[]): Explanation {
  const events = since(all, (event) => !isWarning(event) && !ATTEMPTS.includes(event.reason)).filter(
    ({ reason }) => reason !== 'ProvisioningSucceeded',
  )
  const text = sentence(CLAIM, claim, [describeWarnings(events), describeNormalEvent(events)])
  return { sentences: [text], warning: events.find(isWarning) }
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

/** Returns the latest Event that `isStep` accepts and all later ones, or all Events if there is none. */
function since(latestFirst: readonly Event[], isStep: (event: Event) => boolean): readonly Event[] {
  const index = latestFirst.findIndex(isStep)
  return index < 0 ? latestFirst : latestFirst.slice(0, index + 1)
}

/** Whether the kubelet is preparing the pod's volumes, network or images. Its status does not say which. */
function isBeingCreated(pod: Pod): boolean {
  const isOnNode = !!pod.spec?.nodeName || containerStatusesOf(pod).length > 0
  const isPending = (pod.status?.phase ?? 'Pending') === 'Pending' && !isIdle(pod)
  return isOnNode && isPending && (containerProblem(pod)?.severity ?? Severity.starting) === Severity.starting
}

/** The scheduler holds a pod until its claims are bound. While a provisioner works, it sets no condition. */
function awaitedClaims(pod: Pod): string[] {
  const { metadata, spec } = pod
  const scheduling = conditionOf(pod, 'PodScheduled')
  if (spec?.nodeName || isIdle(pod) || (scheduling && !AWAITS_VOLUME.test(scheduling.message ?? ''))) return []
  return (spec?.volumes ?? []).flatMap(({ name, persistentVolumeClaim, ephemeral }) =>
    ephemeral ? `${metadata?.name}-${name}` : (persistentVolumeClaim?.claimName ?? []),
  )
}

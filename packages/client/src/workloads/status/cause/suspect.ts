// Chooses the one pod that a verdict describes.
import type { Pod } from '../../../api/types/objects.generated.ts'
import { conditionOf } from '../object-state.ts'
import { type Problem, Severity, containerProblem, isIdle, podProblem, quote } from '../pod-problem.ts'
import { type PodOwner, creationTimeOf, podCountsOf, podOwnerOf } from './current-pods.ts'
import type { Evidence } from './evidence.ts'
import { awaitedClaims } from './pod-cause.ts'

interface Suspect {
  readonly pod: Pod
  /** What its status shows. */
  readonly text: string | undefined
  /** Whether the text suffices, so that the pod's Events are not read. */
  readonly isExplained?: boolean
}

export function suspectOf(evidence: Evidence): Suspect | undefined {
  if (evidence.resource === 'pods') return lonePod(evidence.object as Pod)
  const owner = podOwnerOf(evidence)
  const worst = owner && worstPod(evidence, owner)
  return !owner || isAtFault(worst) ? worst : (oldPod(evidence, owner) ?? worst)
}

/** Whether the owner has created fewer pods than it should. A ReplicaSet never counts, because its status says why. */
export function lacksPods(evidence: Evidence, owner: PodOwner): 'all' | 'some' | false {
  const { desired, created } = podCountsOf(owner, isAtFault(worstPod(evidence, owner)))
  if (owner.kind === 'ReplicaSet' || created >= desired) return false
  return created === 0 && evidence.pods?.length === 0 ? 'all' : 'some'
}

/** Omits the pod's phase and conditions, which the wait's message already has. */
function lonePod(pod: Pod): Suspect {
  // The Events of its claims replace those of the pod, so nothing else would repeat the scheduler's message.
  const needsCondition = awaitedClaims(pod).length > 0 && !!conditionOf(pod, 'PodScheduled')
  const { severity, text } = (pod.status?.reason || needsCondition ? podProblem(pod) : containerProblem(pod)) ?? {}
  return { pod, text: severity ? text : undefined }
}

function isAtFault(problem: Problem | undefined): boolean {
  return !!problem && problem.severity > Severity.minor
}

function worstPod({ seeks, pods = [] }: Evidence, owner: PodOwner): (Suspect & Problem) | undefined {
  const byLikelihood = seeks === 'obstacle' ? byLikelyObstacle : byNewest
  const ranked = pods.filter(owner.isCurrent).map((pod) => {
    const { severity, text } = podProblem(pod)
    // Rank a terminating pod low: deletion kills its containers, so their states say little about the cause.
    if (pod.metadata?.deletionTimestamp) return { pod, severity: Severity.minor, text: `terminating; ${text}` }
    // An evicted or gated pod must not hide a blocked one.
    return { pod, severity: seeks === 'obstacle' && isIdle(pod) ? Severity.minor : severity, text }
  })
  // Drop healthy pods, unless the owner is a Job. A healthy pod that is still running explains an unfinished Job.
  const candidates = ranked.filter(({ severity }) => severity > Severity.none || owner.kind === 'Job')
  return candidates.sort((a, b) => b.severity - a.severity || byLikelihood(a.pod, b.pod))[0]
}

function byNewest(a: Pod, b: Pod): number {
  return creationTimeOf(b) - creationTimeOf(a)
}

/** A scheduled pod's obstacle is more urgent than a lack of nodes, and the oldest pod is the most likely to be stuck. */
function byLikelyObstacle(a: Pod, b: Pod): number {
  return Number(!a.spec?.nodeName) - Number(!b.spec?.nodeName) || byNewest(b, a)
}

/** Finds an old pod that does not go away. A StatefulSet's ordered update also replaces no pod until all are ready. */
function oldPod({ seeks, pods = [] }: Evidence, owner: PodOwner): Suspect | undefined {
  const old = pods.filter((pod) => !owner.isCurrent(pod))
  const leaving = old.find(({ metadata }) => metadata?.deletionTimestamp)
  const node = leaving?.spec?.nodeName ? ` on node ${quote(leaving.spec.nodeName)}` : ''
  if (leaving) return { pod: leaving, text: `still terminating${node}`, isExplained: true }
  const pod = owner.kind === 'StatefulSet' && old.find((each) => isAtFault(podProblem(each)))
  if (!pod) return undefined
  const text = 'has an earlier revision and is not ready, which can block the update until you delete it'
  // Only while the wait goes on does it matter whether the pod is stuck or just slow, which its Events show.
  return { pod, text: `${text}; ${podProblem(pod).text}`, isExplained: seeks === 'failure' }
}

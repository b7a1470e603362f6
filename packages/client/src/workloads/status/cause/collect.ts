// Collects the evidence about one object. Each list depends on those before it: a Deployment's ReplicaSets, the pods, the
// Events of their owner, a Job's deleted pods, and the Events of the suspected pod or of its claims.
import { matchFields, matchSelector } from '../../../api/resource/selectors.ts'
import type { Deployment, Event, PersistentVolumeClaim, Pod, ReplicaSet } from '../../../api/types/objects.generated.ts'
import type { KubeObject } from '../../../protocol/kube-types.ts'
import type { BriefReads, ListQuery, Selectors } from './brief-reads.ts'
import { type PodOwner, podOwnerOf } from './current-pods.ts'
import { MAX_EVENTS } from './event-scans.ts'
import type { Evidence } from './evidence.ts'
import { type FailureHistory, deletedPodOf } from './job-failure.ts'
import { CLAIM, awaitedClaims, explainClaimsOf, isBeingCreated } from './pod-cause.ts'
import { lacksPods, suspectOf } from './suspect.ts'
import { type Involved, involves } from './warning-events.ts'

/**
 * How much a list of Events is needed. Each one makes etcd read all Events of the namespace.
 * - `detail`: a status has the cause already.
 * - `cause`: only Events can have the cause, but the object may just be slow.
 * - `urgent`: only Events can have the cause, and the workload has no pod at all.
 */
type Need = 'detail' | 'cause' | 'urgent'

export interface Sources extends Pick<Evidence, 'seeks'> {
  /** Returns `undefined` at once if the need does not justify a list. Without it, the search reads no Events. */
  readonly readEvents?: (
    reads: BriefReads,
    query: ListQuery<Event>,
    need: Need,
  ) => Promise<Event[] | undefined> | undefined
  readonly history?: FailureHistory | undefined
}

const ALL_CLAIMS = { fieldSelector: `involvedObject.kind=${CLAIM}`, limit: MAX_EVENTS }
/** A list that many pods share has only warnings, because routine Events would fill its page. */
const ALL_WARNINGS = { fieldSelector: 'type=Warning' }

export function listEvents(reads: BriefReads, query: ListQuery<Event>): Promise<Event[] | undefined> {
  return reads.find('v1', 'events', query)
}

export async function collectEvidence(
  resource: string,
  object: KubeObject,
  reads: BriefReads,
  { seeks, readEvents, history }: Sources,
): Promise<Evidence> {
  const events: Event[] = []
  const addEvents = (of: Involved, need: Need, sharedSelectors?: Selectors): Promise<number> | undefined => {
    const fields = Object.entries(of).map(([key, value]) => [`involvedObject.${key}`, value] as const)
    const selectors = { fieldSelector: matchFields(Object.fromEntries(fields)) }
    const query = { selectors, sharedSelectors, matches: involves(of) }
    return readEvents?.(reads, query, need)?.then((found = []) => events.push(...found))
  }
  let evidence: Evidence = { seeks, resource, object, events }

  if (resource === 'persistentvolumeclaims') {
    const isBound = (object as PersistentVolumeClaim).status?.phase === 'Bound'
    await addEvents({ uid: object.metadata!.uid! }, isBound ? 'detail' : 'cause', ALL_CLAIMS)
  }
  if (resource === 'deployments')
    evidence = { ...evidence, replicaSets: await replicaSetsOf(reads, object as Deployment) }

  const owner = podOwnerOf(evidence)
  if (owner) {
    const all = { fieldSelector: `involvedObject.kind=${owner.kind}` }
    const addOwnEvents = (need: Need): Promise<number> | undefined =>
      owner.isPrevious ? undefined : addEvents({ uid: owner.object.metadata!.uid! }, need, all)
    // A source that lists even details need not wait for the pods, which show how much the Events are needed.
    const [pods, eventCount] = await Promise.all([podsOf(reads, owner), addOwnEvents('detail')])
    evidence = { ...evidence, pods }
    const lack = eventCount === undefined && lacksPods(evidence, owner)
    if (lack) await addOwnEvents(lack === 'all' ? 'urgent' : 'cause')
    evidence = { ...evidence, removedPods: pods && history && (await removedPodsOf(reads, owner, pods, history)) }
  }

  const deleted = deletedPodOf(evidence)
  if (deleted) await addEvents({ kind: 'Pod', name: deleted }, 'detail')

  const { pod, isExplained } = suspectOf(evidence) ?? {}
  if (pod && !isExplained) {
    const [name, ...others] = awaitedClaims(pod)
    if (name) await addEvents(others.length > 0 ? { kind: CLAIM } : { kind: CLAIM, name }, 'cause', ALL_CLAIMS)
    const need = !name && isBeingCreated(pod) ? 'cause' : 'detail'
    if (explainClaimsOf(pod, events).length === 0) await addEvents({ uid: pod.metadata!.uid! }, need, ALL_WARNINGS)
  }
  return { ...evidence, forbidden: reads.forbidden, isIncomplete: reads.isIncomplete }
}

export function replicaSetsOf(reads: BriefReads, deployment: Deployment): Promise<ReplicaSet[] | undefined> {
  return reads.find<ReplicaSet>('apps/v1', 'replicasets', {
    selectors: { labelSelector: matchSelector(deployment.spec?.selector) },
    sharedSelectors: {},
    matches: (set) => isOwnedBy(set, deployment),
  })
}

/** Lists the owner's pods, usually without Succeeded pods, of which a Job can have thousands. */
function podsOf(reads: BriefReads, { kind, object }: PodOwner, version?: Selectors): Promise<Pod[] | undefined> {
  const fieldSelector = 'status.phase!=Succeeded'
  // These controllers replace a pod only once it is gone, even if its containers have exited with 0.
  const phases = kind === 'StatefulSet' || kind === 'DaemonSet' ? {} : { fieldSelector }
  return reads.find<Pod>('v1', 'pods', {
    selectors: { labelSelector: matchSelector(object.spec?.selector), ...phases, ...version },
    sharedSelectors: { fieldSelector, ...version },
    matches: (pod) => isOwnedBy(pod, object),
  })
}

/** Finds nothing if the earlier version was compacted, or if pods and Jobs are in different etcd clusters. */
async function removedPodsOf(
  reads: BriefReads,
  job: PodOwner,
  existing: Pod[],
  { batches }: FailureHistory,
): Promise<Pod[]> {
  const lists = batches.map(async ({ resourceVersion, uids }) => {
    const removed = uids.filter((uid) => !existing.some(({ metadata }) => metadata?.uid === uid))
    const pods = removed.length > 0 ? await podsOf(reads, job, { resourceVersion, resourceVersionMatch: 'Exact' }) : []
    return pods?.filter((pod) => removed.includes(pod.metadata!.uid!)) ?? []
  })
  return (await Promise.all(lists)).flat()
}

function isOwnedBy({ metadata }: KubeObject, owner: KubeObject): boolean {
  return metadata?.ownerReferences?.some(({ uid }) => uid === owner.metadata?.uid) ?? false
}

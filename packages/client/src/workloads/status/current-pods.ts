// Finds the pods of a workload's current revision. During a rollout, the selector also matches older pods.
import { matchSelector } from '../../api/resource/selectors.ts'
import type {
  DaemonSet,
  Deployment,
  Job,
  Pod,
  PodTemplateSpec,
  ReplicaSet,
  StatefulSet,
} from '../../api/types/objects.generated.ts'
import { isEqualJson } from '../../protocol/json.ts'
import type { KubeObject } from '../../protocol/kube-types.ts'
import type { BriefReads } from './brief-reads.ts'

export type Workload = Deployment | StatefulSet | DaemonSet | Job

/** The object that creates a workload's pods. Events about a failed pod creation refer to this object. */
export interface PodOwner {
  readonly kind: string
  readonly object: Workload | ReplicaSet
  /** Accepts the pods of the current revision. */
  readonly isCurrent: (pod: Pod) => boolean
}

/** Finds the owner of the current revision's pods, or `undefined` if that revision is unknown or has no owner yet. */
export async function findPodOwner(
  reads: BriefReads,
  resource: string,
  workload: Workload,
): Promise<PodOwner | undefined> {
  const hasLabel = (key: string, value: string | undefined) => (pod: Pod) => pod.metadata?.labels?.[key] === value
  switch (resource) {
    case 'deployments': {
      const object = await findNewReplicaSet(reads, workload as Deployment)
      return object && { kind: 'ReplicaSet', object, isCurrent: () => true }
    }
    case 'replicasets':
      return { kind: 'ReplicaSet', object: workload, isCurrent: () => true }
    case 'statefulsets': {
      const { metadata, status } = workload as StatefulSet
      if ((status?.observedGeneration ?? 0) < (metadata?.generation ?? 0)) return undefined
      const isCurrent = hasLabel('controller-revision-hash', status?.updateRevision)
      return { kind: 'StatefulSet', object: workload, isCurrent }
    }
    case 'daemonsets': {
      // Match pods by template generation, as the DaemonSet controller also does. Matching by revision hash would need
      // another request and another permission.
      const generation = workload.metadata?.annotations?.['deprecated.daemonset.template.generation']
      return { kind: 'DaemonSet', object: workload, isCurrent: hasLabel('pod-template-generation', generation) }
    }
    default:
      return { kind: 'Job', object: workload, isCurrent: () => true }
  }
}

/** Lists the pods that `object` owns, except Succeeded pods. With `resourceVersion`, lists them as of that version. */
export async function podsOf(
  reads: BriefReads,
  object: PodOwner['object'],
  resourceVersion?: string,
): Promise<Pod[] | undefined> {
  const fieldSelector = 'status.phase!=Succeeded'
  const earlier = resourceVersion ? { resourceVersion, resourceVersionMatch: 'Exact' } : undefined
  return reads.find<Pod>('v1', 'pods', {
    selectors: { labelSelector: matchSelector(object.spec?.selector), fieldSelector, ...earlier },
    sharedSelectors: { fieldSelector, ...earlier },
    matches: (pod) => isOwnedBy(pod, object),
    isProbe: earlier && true,
  })
}

async function findNewReplicaSet(reads: BriefReads, deployment: Deployment): Promise<ReplicaSet | undefined> {
  const matching = (await replicaSetsOf(reads, deployment))?.filter((set) => hasCurrentTemplate(set, deployment))
  return matching?.find(({ spec }) => spec?.replicas) ?? matching?.[0]
}

export async function replicaSetsOf(reads: BriefReads, deployment: Deployment): Promise<ReplicaSet[] | undefined> {
  return reads.find<ReplicaSet>('apps/v1', 'replicasets', {
    selectors: { labelSelector: matchSelector(deployment.spec?.selector) },
    sharedSelectors: {},
    matches: (set) => isOwnedBy(set, deployment),
  })
}

/**
 * Whether the ReplicaSet has the Deployment's current template. Like the controller, this compares templates, because
 * the ReplicaSet with the highest revision number may belong to the previous rollout.
 */
export function hasCurrentTemplate(set: ReplicaSet, deployment: Deployment): boolean {
  return isEqualJson(withoutHash(set.spec?.template), withoutHash(deployment.spec?.template))
}

function withoutHash(template: PodTemplateSpec | undefined): object {
  const { 'pod-template-hash': _, ...labels } = template?.metadata?.labels ?? {}
  return { ...template, metadata: { ...template?.metadata, labels } }
}

function isOwnedBy({ metadata }: KubeObject, owner: KubeObject): boolean {
  return metadata?.ownerReferences?.some(({ uid }) => uid === owner.metadata?.uid) ?? false
}

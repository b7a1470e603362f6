// Finds the pods of a workload's current revision. During a rollout, the selector also matches older pods.
import type {
  DaemonSet,
  Deployment,
  Job,
  Pod,
  PodTemplateSpec,
  ReplicaSet,
  StatefulSet,
} from '../../../api/types/objects.generated.ts'
import { isEqualJson } from '../../../protocol/json.ts'
import type { Condition, KubeObject } from '../../../protocol/kube-types.ts'
import type { Evidence } from './evidence.ts'

export type Workload = Deployment | StatefulSet | DaemonSet | Job

/** The object that creates a workload's pods. Events about a failed pod creation refer to this object. */
export interface PodOwner {
  readonly kind: string
  readonly object: Workload | ReplicaSet
  /** Accepts the pods of the current revision. */
  readonly isCurrent: (pod: Pod) => boolean
  /** It is a Deployment's earlier ReplicaSet, whose own failures no longer matter. */
  readonly isPrevious?: boolean
}

/** Returns the owner of the pods that the rollout waits for, or `undefined` if that is unknown or does not exist yet. */
export function podOwnerOf({ resource, object, replicaSets = [] }: Evidence): PodOwner | undefined {
  const workload = object as Workload
  const hasLabel = (key: string, value: string | undefined) => (pod: Pod) => pod.metadata?.labels?.[key] === value
  switch (resource) {
    case 'deployments':
      return replicaSetOf(workload as Deployment, replicaSets)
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
      return resource === 'jobs' ? { kind: 'Job', object: workload, isCurrent: () => true } : undefined
  }
}

function replicaSetOf(deployment: Deployment, sets: readonly ReplicaSet[]): PodOwner | undefined {
  const matching = sets.filter((set) => hasCurrentTemplate(set, deployment))
  const current = matching.find(({ spec }) => spec?.replicas) ?? matching[0]
  // `Recreate` starts the new revision only once the previous one's pods are gone.
  const isRecreating = deployment.spec?.strategy?.type === 'Recreate' && !current?.spec?.replicas
  const previous = isRecreating ? sets.filter((set) => set !== current).sort(byLatestRevision) : []
  const object = previous.find(({ status }) => status?.terminatingReplicas) ?? previous[0] ?? current
  return object && { kind: 'ReplicaSet', object, isCurrent: () => object === current, isPrevious: object !== current }
}

function byLatestRevision(a: ReplicaSet, b: ReplicaSet): number {
  const revisionOf = ({ metadata }: ReplicaSet): number =>
    Number(metadata?.annotations?.['deployment.kubernetes.io/revision']) || 0
  return revisionOf(b) - revisionOf(a)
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

export function conditionsOf(object: KubeObject): readonly Condition[] {
  return (object as Workload).status?.conditions ?? []
}

export function creationTimeOf({ metadata }: Pod): number {
  return Date.parse(metadata?.creationTimestamp ?? '') || 0
}

/**
 * How many pods a workload's controller should have created by now, and how many its status counts.
 *
 * @param isWaitingForPod whether a pod of the current revision is not ready, which holds back a gradual rollout
 */
export function podCountsOf(
  { kind, object }: PodOwner,
  isWaitingForPod: boolean,
): { readonly desired: number; readonly created: number } {
  if (kind === 'Job') {
    const { spec, status } = object as Job
    const remaining = (spec?.completions ?? Infinity) - (status?.succeeded ?? 0)
    return { desired: Math.min(spec?.parallelism ?? 1, remaining), created: status?.active ?? 0 }
  }
  if (kind === 'DaemonSet') {
    const { status } = object as DaemonSet
    // With `maxSurge`, each node keeps its old pod while the new one is rejected.
    const created = isWaitingForPod ? status?.currentNumberScheduled : status?.updatedNumberScheduled
    return { desired: status?.desiredNumberScheduled ?? 0, created: created ?? 0 }
  }
  const { spec, status } = object as StatefulSet
  const created = status?.replicas ?? 0
  return {
    desired: isWaitingForPod && spec?.podManagementPolicy !== 'Parallel' ? created : (spec?.replicas ?? 1),
    created,
  }
}

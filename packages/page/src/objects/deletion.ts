// Says what a deletion will remove, and what it is waiting for.
import type { KubeObject } from '@freshread/client'
import type { Namespace, Pod } from '@freshread/client/types'
import type { DashboardInfo } from '../dashboard-routes.ts'

const START_COLLECTOR = '--cluster or --controllers garbagecollector'
const NO_NAMESPACE_CONTROLLER =
  'No namespace controller runs, so it stays in Terminating, with its objects. To run one, start the server with --cluster or --controllers namespace.'
const REMOVE_BY_HAND = 'remove the entry from metadata.finalizers and apply'

/** A finalizer that one of the cluster's own controllers removes. */
interface BuiltInFinalizer {
  readonly until: string
  /** The setting that shows whether the controller runs, and the flags that start it. By default, it always runs. */
  readonly needs?: readonly ['hasCluster' | 'hasGarbageCollector', flags: string]
}

const BUILT_IN_FINALIZERS: ReadonlyMap<string, BuiltInFinalizer> = new Map([
  ['foregroundDeletion', { until: 'its dependents are gone', needs: ['hasGarbageCollector', START_COLLECTOR] }],
  ['orphan', { until: 'its dependents are released', needs: ['hasGarbageCollector', START_COLLECTOR] }],
  ['kubernetes.io/pvc-protection', { until: 'no pod uses the claim', needs: ['hasCluster', '--cluster'] }],
  ['kubernetes.io/pv-protection', { until: 'no claim is bound to the volume', needs: ['hasCluster', '--cluster'] }],
  ['batch.kubernetes.io/job-tracking', { until: 'its Job has counted it', needs: ['hasCluster', '--cluster'] }],
  ['customresourcecleanup.apiextensions.k8s.io', { until: 'its custom resources are gone' }],
])

/** @param resource a name such as `deployments.apps` */
export function deletionQuestion(resource: string, label: string, info: DashboardInfo): string {
  return `Delete ${label}? ${consequenceOf(resource, info)}`
}

function consequenceOf(resource: string, { hasNamespaceController, hasGarbageCollector }: DashboardInfo): string {
  if (resource === 'customresourcedefinitions.apiextensions.k8s.io') return 'Every object of this kind is deleted too.'
  if (resource === 'namespaces')
    return hasNamespaceController ? 'Every object in it is deleted too.' : NO_NAMESPACE_CONTROLLER
  return hasGarbageCollector
    ? 'Any objects that it owns are deleted too.'
    : `No garbage collector runs, so any objects that it owns stay. To run one, start the server with ${START_COLLECTOR}.`
}

/** Explains why the server no longer has the object that the editor shows. */
export function explainAbsence(hasSuccessor: boolean, hasRestarted: boolean): string {
  if (hasRestarted) return `The server has restarted, and has ${hasSuccessor ? 'another' : 'no'} object with this name.`
  return hasSuccessor
    ? 'This object was deleted and created again, or restored from a backup.'
    : 'This object has been deleted.'
}

/** Such as `Terminating, blocked by the finalizer example.com/backup`. */
export function terminatingLabel({ metadata }: KubeObject): string {
  const { finalizers = [] } = metadata!
  if (finalizers.length === 0) return 'Terminating'
  return `Terminating, blocked by the finalizer${finalizers.length > 1 ? 's' : ''} ${finalizers.join(', ')}`
}

/** Explains why an object with a `deletionTimestamp` still exists. */
export function explainTermination(object: KubeObject, info: DashboardInfo): string {
  const sentences = (object.metadata!.finalizers ?? []).map((name) => explainFinalizer(name, info))
  return [`${terminatingLabel(object)}.`, ...new Set(sentences), ...otherObstacles(object, info)].join(' ')
}

function explainFinalizer(name: string, info: DashboardInfo): string {
  const { until, needs } = BUILT_IN_FINALIZERS.get(name) ?? {}
  if (until === undefined)
    return `A controller removes its finalizer after cleaning up. If none is running, ${REMOVE_BY_HAND}.`
  if (needs === undefined || info[needs[0]]) return `The cluster removes ${name} when ${until}.`
  return `The controller that removes ${name} is not running. Start the server with ${needs[1]}, or ${REMOVE_BY_HAND}.`
}

function otherObstacles(object: KubeObject, { hasCluster, hasNamespaceController }: DashboardInfo): readonly string[] {
  if (object.apiVersion !== 'v1') return []
  if (object.kind === 'Pod' && !hasCluster && (object as Pod).metadata?.deletionGracePeriodSeconds)
    return ['No kubelet runs, so nothing stops the pod. To simulate one, start the server with --cluster.']
  if (object.kind !== 'Namespace') return []
  if (!hasNamespaceController) return [NO_NAMESPACE_CONTROLLER]
  // A namespace's conditions name the objects and finalizers that remain in it.
  const conditions = (object as Namespace).status?.conditions ?? []
  return conditions.filter(({ status }) => status === 'True').map(({ message }) => `${message}.`)
}

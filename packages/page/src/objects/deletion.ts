// Says what a deletion will remove, and what it is waiting for.
import type { KubeObject } from '@freshread/client'
import type { Namespace } from '@freshread/client/types'

const CONSEQUENCES: ReadonlyMap<string, string> = new Map([
  ['namespaces', 'Every object in it is deleted too.'],
  ['customresourcedefinitions.apiextensions.k8s.io', 'Every object of this kind is deleted too.'],
])

/** The finalizers that the cluster's own controllers remove, and when they do. */
const BUILT_IN_FINALIZERS: ReadonlyMap<string, string> = new Map([
  ['foregroundDeletion', 'its dependents are gone'],
  ['orphan', 'its dependents are released'],
  ['kubernetes.io/pvc-protection', 'no pod uses the claim'],
  ['kubernetes.io/pv-protection', 'no claim is bound to the volume'],
  ['customresourcecleanup.apiextensions.k8s.io', 'its custom resources are gone'],
  ['batch.kubernetes.io/job-tracking', 'its Job has counted it'],
])

/** @param resource a name such as `deployments.apps` */
export function deletionQuestion(resource: string, label: string): string {
  return `Delete ${label}? ${CONSEQUENCES.get(resource) ?? 'Any objects that it owns are deleted too.'}`
}

/** Such as `Terminating, blocked by the finalizer example.com/backup`. */
export function terminatingLabel({ metadata }: KubeObject): string {
  const { finalizers = [] } = metadata!
  if (finalizers.length === 0) return 'Terminating'
  return `Terminating, blocked by the finalizer${finalizers.length > 1 ? 's' : ''} ${finalizers.join(', ')}`
}

/** Explains why an object with a `deletionTimestamp` still exists. */
export function explainTermination(object: KubeObject): string {
  const { finalizers = [] } = object.metadata!
  const sentences = finalizers.map((name) =>
    BUILT_IN_FINALIZERS.has(name)
      ? `The cluster removes ${name} when ${BUILT_IN_FINALIZERS.get(name)}.`
      : 'A controller removes its finalizer after cleaning up. If none is running, remove the entry from metadata.finalizers and apply.',
  )
  // A namespace's conditions name the objects and finalizers that remain in it.
  const conditions = object.kind === 'Namespace' ? ((object as Namespace).status?.conditions ?? []) : []
  const remaining = conditions.filter(({ status }) => status === 'True').map(({ message }) => `${message}.`)
  return [`${terminatingLabel(object)}.`, ...new Set(sentences), ...remaining].join(' ')
}

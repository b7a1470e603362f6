import type { ApiObject, Namespace } from '../framework/objects.ts'

type Condition = NonNullable<Namespace['status']['conditions']>[number]

/** The outcome of an attempt to empty a namespace. */
export interface DeletionResult {
  /** The remaining objects, keyed by `resource.group`. A resource with no remaining objects has no entry. */
  readonly objects: Map<string, readonly ApiObject[]>
  readonly errors: Error[]
}

/** The conditions of a terminating namespace, with upstream's reasons and messages. */
export function deletionConditions(
  namespace: Namespace,
  { objects, errors }: DeletionResult,
  now: string,
): Condition[] {
  const counts = new Map<string, number>()
  for (const { metadata } of [...objects.values()].flat()) {
    for (const finalizer of metadata.finalizers ?? []) counts.set(finalizer, (counts.get(finalizer) ?? 0) + 1)
  }
  const failures = join(errors.map(({ message }) => message))
  const resources = join(Array.from(objects, ([name, { length }]) => `${name} has ${length} resource instances`))
  const finalizers = join(Array.from(counts, ([name, count]) => `${name} in ${count} resource instances`))
  const condition = (type: string, status: string, reason: string, message: string): Condition => {
    const current = namespace.status.conditions?.find((other) => other.type === type && other.status === status)
    return { type, status, lastTransitionTime: current?.lastTransitionTime ?? now, reason, message }
  }
  return [
    condition(
      'NamespaceDeletionDiscoveryFailure',
      'False',
      'ResourcesDiscovered',
      'All resources successfully discovered',
    ),
    condition(
      'NamespaceDeletionGroupVersionParsingFailure',
      'False',
      'ParsedGroupVersions',
      'All legacy kube types successfully parsed',
    ),
    failures
      ? condition(
          'NamespaceDeletionContentFailure',
          'True',
          'ContentDeletionFailed',
          `Failed to delete all resource types, ${errors.length} remaining: ${failures}`,
        )
      : condition(
          'NamespaceDeletionContentFailure',
          'False',
          'ContentDeleted',
          'All content successfully deleted, may be waiting on finalization',
        ),
    resources
      ? condition(
          'NamespaceContentRemaining',
          'True',
          'SomeResourcesRemain',
          `Some resources are remaining: ${resources}`,
        )
      : condition('NamespaceContentRemaining', 'False', 'ContentRemoved', 'All content successfully removed'),
    finalizers
      ? condition(
          'NamespaceFinalizersRemaining',
          'True',
          'SomeFinalizersRemain',
          `Some content in the namespace has finalizers remaining: ${finalizers}`,
        )
      : condition(
          'NamespaceFinalizersRemaining',
          'False',
          'ContentHasNoFinalizers',
          'All content-preserving finalizers finished',
        ),
  ]
}

const join = (parts: readonly string[]): string => parts.toSorted().join(', ')

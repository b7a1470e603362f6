import type { KubeObject } from '../../protocol/kube-types.ts'

/** Decides whether a change is reconciled. On creation, `before` is undefined. On deletion, `object` is undefined. */
export type Predicate<T = KubeObject> = {
  // Declared as a method, so that options for pods are assignable to options for any object.
  test(object: T | undefined, before: T | undefined): boolean
}['test']

/**
 * Skips changes to status and metadata, so that a controller's status writes do not trigger it again. It passes
 * creations, deletions, the removal of a finalizer, and every change to kinds that have no generation, such as
 * ConfigMaps.
 *
 * @example
 * ```ts
 * new Controller({ for: cache.of(websites), predicate: generationChanged, reconcile })
 * ```
 */
export function generationChanged(object: KubeObject | undefined, before: KubeObject | undefined): boolean {
  const generation = object?.metadata?.generation
  return !generation || generation !== before?.metadata?.generation || isLifecycleChange(object, before)
}

/**
 * Accepts a change if the labels differ. Also accepts creations, deletions and the removal of a finalizer.
 *
 * @example
 * ```ts
 * controller.watches(cache.of(nodes), keysOfNode, { predicate: labelsChanged })
 * ```
 */
export function labelsChanged(object: KubeObject | undefined, before: KubeObject | undefined): boolean {
  return isLifecycleChange(object, before) || differ(object?.metadata?.labels, before?.metadata?.labels)
}

/**
 * Accepts a change if the annotations differ. Also accepts creations, deletions and the removal of a finalizer.
 *
 * @example
 * ```ts
 * const predicate: Predicate = (...change) => generationChanged(...change) || annotationsChanged(...change)
 * ```
 */
export function annotationsChanged(object: KubeObject | undefined, before: KubeObject | undefined): boolean {
  return isLifecycleChange(object, before) || differ(object?.metadata?.annotations, before?.metadata?.annotations)
}

function isLifecycleChange(object: KubeObject | undefined, before: KubeObject | undefined): boolean {
  const [current, previous] = [object?.metadata, before?.metadata]
  if (!current || !previous || current.uid !== previous.uid) return true
  if (current.deletionTimestamp && !previous.deletionTimestamp) return true
  // Reconcile when a finalizer is removed. The controller may need to add its own finalizer again, or it may be waiting
  // for another controller's clean-up.
  return previous.finalizers?.some((finalizer) => !current.finalizers?.includes(finalizer)) ?? false
}

function differ(a: Readonly<Record<string, string>> = {}, b: Readonly<Record<string, string>> = {}): boolean {
  return Object.keys({ ...a, ...b }).some((key) => a[key] !== b[key])
}

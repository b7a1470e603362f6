import type { KubeObject } from '@freshread/core'
import { FOREGROUND, ORPHAN } from '../../resources/finalizers.ts'
import type { Resource } from '../../resources/resource.ts'
import type { DeleteOptions } from './delete-options.ts'

/**
 * Returns the object's finalizers after adding or removing `orphan` and `foregroundDeletion` to match the propagation
 * policy (`deletionFinalizersForGarbageCollection`). Returns `undefined` if the finalizers do not change.
 */
export function garbageCollectionFinalizers(
  resource: Resource,
  object: KubeObject,
  options: DeleteOptions,
): string[] | undefined {
  const current = object.metadata.finalizers ?? []
  const wanted = current.filter((finalizer) => finalizer !== ORPHAN && finalizer !== FOREGROUND)
  if (resource.strategy.collected !== false) {
    if (shouldOrphan(resource, current, options)) wanted.push(ORPHAN)
    if (shouldDeleteInForeground(current, options)) wanted.push(FOREGROUND)
  }
  const before = new Set(current)
  const after = new Set(wanted)
  return before.size === after.size && [...before].every((finalizer) => after.has(finalizer)) ? undefined : wanted
}

function shouldOrphan(resource: Resource, current: readonly string[], options: DeleteOptions): boolean {
  if (options.orphanDependents !== undefined) return options.orphanDependents
  if (options.propagationPolicy !== undefined) return options.propagationPolicy === 'Orphan'
  const first = current.find((finalizer) => finalizer === ORPHAN || finalizer === FOREGROUND)
  if (first !== undefined) return first === ORPHAN
  return resource.strategy.defaultPropagation === 'Orphan'
}

function shouldDeleteInForeground(current: readonly string[], options: DeleteOptions): boolean {
  if (options.orphanDependents !== undefined) return false
  if (options.propagationPolicy !== undefined) return options.propagationPolicy === 'Foreground'
  return current.find((finalizer) => finalizer === ORPHAN || finalizer === FOREGROUND) === FOREGROUND
}

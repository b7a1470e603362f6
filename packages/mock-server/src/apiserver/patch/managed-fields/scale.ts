import type { ManagedFieldsEntry } from '@freshread/core'
import { FieldSet } from './field-set.ts'
import { decodeManagedFields, emptyManaged, encodeManagedFields, type VersionedSet } from './managers.ts'
import { fieldElement, type PathElement } from './path-element.ts'

/** `apiVersion` of the scale subresource's objects. */
const scaleApiVersion = 'autoscaling/v1'

/** The path of the replicas in a Scale. */
const replicasInScale: readonly PathElement[] = ['spec', 'replicas'].map(fieldElement)

/**
 * The path of the replicas in each version of a resource, by apiVersion, such as `['spec', 'replicas']`. It is null for a
 * version without a scale subresource. Versions that are not listed do not exist.
 */
export type ReplicasPaths = Readonly<Record<string, readonly string[] | null>>

/**
 * Returns the managedFields of a Scale, which list the managers that own the parent's replicas
 * (`pkg/util/managedfields/scalehandler.go: ToSubresource`).
 */
export function toScaleManagers(
  parent: readonly ManagedFieldsEntry[] | undefined,
  paths: ReplicasPaths,
): ManagedFieldsEntry[] | undefined {
  const managed = decodeManagedFields(parent)
  const scale = emptyManaged()
  for (const [manager, { set, apiVersion, applied }] of managed.sets) {
    const path = Object.hasOwn(paths, apiVersion) ? paths[apiVersion]?.map(fieldElement) : undefined
    if (path === undefined || !set.has(path)) continue
    scale.sets.set(manager, { set: FieldSet.of(replicasInScale), apiVersion: scaleApiVersion, applied })
    const time = managed.times.get(manager)
    if (time !== undefined) scale.times.set(manager, time)
  }
  return encodeManagedFields(scale)
}

/**
 * Returns the managedFields of the parent object, such as a Deployment, after a write to its Scale (`ToParent`).
 *
 * - A manager that no longer owns `spec.replicas` in the Scale also loses the parent's replicas field.
 * - A new owner of the Scale's `spec.replicas` gains the parent's replicas field, in an entry without a timestamp.
 * - A previous owner that updates the Scale counts as a new owner and gets a separate entry, because the identifier of an
 *   `Update` entry includes the API version.
 *
 * @param apiVersion the parent's apiVersion
 */
export function fromScaleManagers(
  parent: readonly ManagedFieldsEntry[] | undefined,
  scale: readonly ManagedFieldsEntry[] | undefined,
  apiVersion: string,
  paths: ReplicasPaths,
): ManagedFieldsEntry[] | undefined {
  const before = decodeManagedFields(parent)
  const scaled = decodeManagedFields(scale)
  const after = emptyManaged()
  const keep = (manager: string, owned: VersionedSet): void => {
    after.sets.set(manager, owned)
    const time = before.times.get(manager)
    if (time !== undefined) after.times.set(manager, time)
  }
  for (const [manager, owned] of before.sets) {
    const names = paths[owned.apiVersion]
    // Drop the managers of versions that no longer exist.
    if (names === undefined) continue
    const path = names?.map(fieldElement)
    if (path === undefined || !owned.set.has(path) || scaled.sets.delete(manager)) {
      keep(manager, owned)
      continue
    }
    const set = owned.set.difference(FieldSet.of(path))
    if (!set.isEmpty) keep(manager, { ...owned, set })
  }
  const path = paths[apiVersion]
  for (const [manager, { set, applied }] of scaled.sets) {
    if (!set.has(replicasInScale) || path === undefined || path === null) continue
    keep(manager, { set: FieldSet.of(path.map(fieldElement)), apiVersion, applied })
  }
  return encodeManagedFields(after)
}

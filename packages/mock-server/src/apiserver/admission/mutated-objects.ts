import type { KubeObject } from '@freshread/core'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'
import { groupVersion } from '../endpoints/wire/object-bytes.ts'
import type { Resource } from '../resources/resource.ts'

/**
 * Remembers the CRD under which each mutated custom resource was stored.
 *
 * A stored object can have two kinds of unknown fields. One that a mutation added was never visible, so a dump omits it.
 * One that the CRD has dropped since is the user's data, so a dump keeps it. Only the schema at the time of the write
 * distinguishes them. An object that another server stored is not known here, and keeps all its fields.
 */
export class MutatedObjects {
  readonly #resourceByUid = new Map<string, Resource>()

  /** Call after each create or update, which replaces the whole stored object. */
  noteWrite(resource: Resource, { metadata: { uid = '' } }: KubeObject, isMutated: boolean): void {
    // An unmutated write keeps the entry, because a snapshot can bring the mutated object back.
    if (!resource.builtIn && (isMutated || this.#resourceByUid.has(uid))) this.#resourceByUid.set(uid, resource)
  }

  forget({ metadata: { uid = '' } }: KubeObject): void {
    this.#resourceByUid.delete(uid)
  }

  clear(): void {
    this.#resourceByUid.clear()
  }

  /** Returns a stored object without the fields that were unknown when it was written, and still are. */
  withoutAddedFields(resource: Resource, object: KubeObject): KubeObject {
    const written = this.#resourceByUid.get(object.metadata.uid ?? '')
    if (written === undefined) return object
    // A conversion webhook may pass on fields that only the request's version has. They are the user's data too.
    const requested = written.prune?.({ ...object, apiVersion: groupVersion(written) })
    return keptByAny(object, [pruned(written, object), requested, pruned(resource, object)]) as KubeObject
  }
}

/** Prunes by the schema of the version that the object is stored in. */
function pruned({ allVersions }: Resource, object: KubeObject): KubeObject {
  const version = allVersions?.().find((one) => groupVersion(one) === object.apiVersion)
  return version?.prune?.(object) ?? object
}

/** Returns the parts of `value` that at least one of its pruned copies has. Pruning never removes a list's items. */
function keptByAny(value: unknown, copies: readonly unknown[]): unknown {
  const partsAt = (key: string | number): unknown[] =>
    copies.flatMap((copy) => (Object.hasOwn(Object(copy) as object, key) ? [(copy as JsonObject)[key]] : []))
  if (Array.isArray(value)) return value.map((item, index) => keptByAny(item, partsAt(index)))
  if (!isJsonObject(value)) return value
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => partsAt(key).length > 0)
      .map(([key, item]) => [key, keptByAny(item, partsAt(key))]),
  )
}

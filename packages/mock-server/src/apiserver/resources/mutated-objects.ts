import type { KubeObject } from '@freshread/core'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'
import { groupVersion } from './group-version.ts'
import type { Resource } from './resource.ts'

/** A field of an object. */
interface Field {
  /** The field's path, which identifies the same field in every copy of the object. */
  readonly path: string
  readonly parent: object
  readonly key: string
}

/**
 * Remembers the unknown fields that mutating admission has added to custom resources, so that `dump()` can omit them.
 *
 * There are two reasons why a stored object can have a field that is not in its schema:
 * - Admission added the field. Clients never saw it, so a dump omits it.
 * - The field was removed from the CRD after the write. It is the user's data, so a dump keeps it.
 *
 * The two cases can be distinguished only at the time of the write. If this server has no record of an object's last
 * write, a dump keeps all of the object's fields.
 */
export class MutatedObjects {
  readonly #pathsByUid = new Map<string, ReadonlySet<string>>()

  /**
   * Records the unknown fields that a create or update added. The list replaces any earlier one for this object, because
   * each write replaces the whole object.
   */
  noteWrite(object: KubeObject, addedFields: readonly string[] = []): void {
    if (addedFields.length === 0) this.forget(object)
    else this.#pathsByUid.set(object.metadata.uid ?? '', new Set(addedFields))
  }

  forget({ metadata: { uid = '' } }: KubeObject): void {
    this.#pathsByUid.delete(uid)
  }

  clear(): void {
    this.#pathsByUid.clear()
  }

  /**
   * Deletes the fields that {@link noteWrite} recorded for this object. `copy` must be a copy of the stored object. A
   * field is kept if it has since been added to the CRD's schema.
   */
  deleteAddedFields(resource: Resource, copy: KubeObject): void {
    const added = this.#pathsByUid.get(copy.metadata.uid ?? '')
    if (added === undefined) return
    const version = resource.allVersions?.().find((one) => groupVersion(one) === copy.apiVersion)
    for (const { path, parent, key } of unknownFields(version, copy)) {
      if (added.has(path)) Reflect.deleteProperty(parent, key)
    }
  }
}

/**
 * Returns the fields of a custom resource that this version's schema lacks. Only the outermost unknown fields are listed,
 * not their children.
 */
export function unknownFields(version: Resource | undefined, object: KubeObject): Field[] {
  return version?.prune === undefined ? [] : fieldsMissingFrom(version.prune(object), object, '')
}

function fieldsMissingFrom(pruned: unknown, value: unknown, at: string): Field[] {
  if (!Array.isArray(value) && !isJsonObject(value)) return []
  return Object.entries(value).flatMap(([key, item]) => {
    const path = at + JSON.stringify(key)
    if (!Object.hasOwn(Object(pruned) as object, key)) return [{ path, parent: value, key }]
    return fieldsMissingFrom((pruned as JsonObject)[key], item, path)
  })
}

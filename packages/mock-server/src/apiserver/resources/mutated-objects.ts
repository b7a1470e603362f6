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
 * Remembers the unknown fields that mutating admission has added to custom resources, so that a dump can omit them.
 *
 * A stored object can have a field that its schema lacks for two reasons. If admission added the field, clients never saw
 * it, and a dump omits it. If the field was removed from the CRD after the write, it is the user's data, and a dump keeps
 * it. The two cases can be distinguished only at the time of the write. If this server has no record of an object's last
 * write, a dump keeps all of the object's fields.
 */
export class MutatedObjects {
  readonly #pathsByUid = new Map<string, ReadonlySet<string>>()

  /**
   * Records the unknown fields that a create or update added. Each write replaces the whole object, so it also replaces
   * the previous record.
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
   * Deletes the recorded fields from a copy of a stored object. A field is kept if the CRD's schema has since declared
   * it.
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

/** Returns the fields of a custom resource that this version's schema lacks. Fields nested in such a field are not listed. */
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

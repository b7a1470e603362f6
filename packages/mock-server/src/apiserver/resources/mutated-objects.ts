import type { KubeObject } from '@freshread/core'
import { isJsonObject, type JsonObject } from '../../lib/go/json-object.ts'
import { groupVersion } from './group-version.ts'
import type { Resource } from './resource.ts'

/** A field of an object. */
interface Field {
  /** Identifies the field in every copy of the object. */
  readonly path: string
  readonly parent: object
  readonly key: string
}

/**
 * Remembers the unknown fields that mutations have added to custom resources.
 *
 * A stored object can have two kinds of unknown fields. One that a mutation added was never visible, so a dump omits it.
 * One that the CRD has dropped since is the user's data, so a dump keeps it. Only the schema at the time of the write
 * distinguishes them. An object whose last write this server does not remember keeps all its fields.
 */
export class MutatedObjects {
  readonly #pathsByUid = new Map<string, ReadonlySet<string>>()

  /** Call after each create or update, which replaces the whole stored object. */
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

  /** Deletes from a copy of a stored object the fields that were unknown when it was written, and still are. */
  deleteAddedFields(resource: Resource, copy: KubeObject): void {
    const added = this.#pathsByUid.get(copy.metadata.uid ?? '')
    if (added === undefined) return
    const version = resource.allVersions?.().find((one) => groupVersion(one) === copy.apiVersion)
    for (const { path, parent, key } of unknownFields(version, copy)) {
      if (added.has(path)) Reflect.deleteProperty(parent, key)
    }
  }
}

/** Returns the outermost fields of a custom resource that this version's schema lacks. */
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

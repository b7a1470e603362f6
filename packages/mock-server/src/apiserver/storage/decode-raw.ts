import type { KubeObject } from '@freshread/core'
import { deepEqual } from '@freshread/core/apiserver'
import { readableMeta } from '../metadata/decode-meta.ts'
import type { Resource } from '../resources/resource.ts'

/**
 * The API's only fields of type `map[string][]byte`, by kind. Go keeps a null value in such a map until the object is
 * encoded for storage.
 */
const BYTE_MAPS: ReadonlyMap<string, string> = new Map([
  ['ConfigMap', 'binaryData'],
  ['Secret', 'data'],
])

/** Returns the paths of the nulls in a built-in object's map of bytes. */
export function nullBytesOf({ kind }: Resource, object: KubeObject): (readonly [field: string, key: string])[] {
  const field = BYTE_MAPS.get(kind)
  if (field === undefined) return []
  return Object.entries(object[field] ?? {}).flatMap(([key, value]) => (value === null ? [[field, key] as const] : []))
}

/**
 * Returns an object as a read from storage decodes it: a custom resource's metadata becomes a valid ObjectMeta
 * (`apiextensions-apiserver: pkg/apiserver: unstructuredSchemaCoercer`), and null bytes become empty. Returns the input
 * itself if nothing changes.
 */
export function decodeRaw(resource: Resource, object: KubeObject): KubeObject {
  if (!resource.builtIn) {
    const metadata = readableMeta(object.metadata)
    return deepEqual(metadata, object.metadata) ? object : { ...object, metadata }
  }
  return nullBytesOf(resource, object).reduce((result, path) => withEntry(result, path, ''), object)
}

/** Returns a copy with one entry of a top-level field replaced. */
export function withEntry(object: KubeObject, [field, key]: readonly [string, string], value: unknown): KubeObject {
  return { ...object, [field]: { ...(object[field] as object | undefined), [key]: value } }
}

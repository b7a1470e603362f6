import type { KubeObject } from '@freshread/core'
import { deepEqual } from '@freshread/core/apiserver'
import { readableMeta } from '../metadata/decode-meta.ts'
import type { Resource } from '../resources/resource.ts'

/**
 * The only built-in fields of Go type `map[string][]byte`, by kind. They need special handling because Go decodes a
 * null value in such a map as a nil slice, which encodes as null again. Upstream changes the null to `''` only when the
 * object is written to storage and read back.
 */
const BYTE_MAPS: ReadonlyMap<string, string> = new Map([
  ['ConfigMap', 'binaryData'],
  ['Secret', 'data'],
])

/** Returns the paths of the null values in a Secret's `data` or a ConfigMap's `binaryData`. */
export function nullBytesOf({ kind }: Resource, object: KubeObject): (readonly [field: string, key: string])[] {
  const field = BYTE_MAPS.get(kind)
  if (field === undefined) return []
  return Object.entries(object[field] ?? {}).flatMap(([key, value]) => (value === null ? [[field, key] as const] : []))
}

/**
 * Normalizes an object as upstream does when it reads the object from storage. A custom resource's metadata is coerced
 * to a valid ObjectMeta (`apiextensions-apiserver: pkg/apiserver: unstructuredSchemaCoercer`). A null in a map of bytes
 * becomes `''`. Returns the input itself if nothing changes.
 */
export function decodeRaw(resource: Resource, object: KubeObject): KubeObject {
  if (!resource.builtIn) {
    const metadata = readableMeta(object.metadata)
    return deepEqual(metadata, object.metadata) ? object : { ...object, metadata }
  }
  return nullBytesOf(resource, object).reduce((result, path) => withEntry(result, path, ''), object)
}

/** Returns a copy of `object` in which `object[field][key]` is `value`. */
export function withEntry(object: KubeObject, [field, key]: readonly [string, string], value: unknown): KubeObject {
  return { ...object, [field]: { ...(object[field] as object | undefined), [key]: value } }
}

import type { ObjectMeta } from '@freshread/core'
import { decodeGoType } from '../../lib/go/decode-object.ts'

/** Metadata of a custom resource, or of an object embedded in one, or why it cannot be that. */
export interface DecodedMeta {
  readonly meta: ObjectMeta
  /** Fields that ObjectMeta does not have, relative to it. */
  readonly unknownFields: readonly string[]
  /** Go's text for the first field of a wrong type. */
  readonly error: string | undefined
}

export const OBJECT_META = 'apimachinery.pkg.apis.meta.v1.ObjectMeta'

/** Reads `metadata` as every object's is read (`pkg/apiserver/schema/objectmeta: GetObjectMetaWithOptions`). */
export function decodeMeta(metadata: unknown): DecodedMeta {
  const { object, unknown, error } = decodeGoType<ObjectMeta>(metadata ?? {}, OBJECT_META, { mode: 'Strict' })
  return { meta: object, unknownFields: error === undefined ? unknown : [], error }
}

/** Decodes metadata, and drops the fields that have the wrong type. */
export function readableMeta(metadata: object): ObjectMeta {
  const { meta, error } = decodeMeta(metadata)
  if (error === undefined) return meta
  const fields = Object.entries(metadata)
  return decodeMeta(Object.fromEntries(fields.filter(([name, value]) => !decodeMeta({ [name]: value }).error))).meta
}

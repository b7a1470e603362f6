import type { ObjectMeta } from '@freshread/core'
import { decodeGoType } from '../../lib/go/decode-object.ts'

/** The result of decoding the metadata of a custom resource or of an embedded object. */
export interface DecodedMeta {
  readonly meta: ObjectMeta
  /** The paths of unknown fields, relative to `metadata`. */
  readonly unknownFields: readonly string[]
  /** Go's error message for the first field with the wrong type. */
  readonly error: string | undefined
}

export const OBJECT_META = 'apimachinery.pkg.apis.meta.v1.ObjectMeta'

/** Decodes `metadata` as an ObjectMeta (`pkg/apiserver/schema/objectmeta: GetObjectMetaWithOptions`). */
export function decodeMeta(metadata: unknown): DecodedMeta {
  const { object, unknown, error } = decodeGoType<ObjectMeta>(metadata ?? {}, OBJECT_META, { mode: 'Strict' })
  return { meta: object, unknownFields: error === undefined ? unknown : [], error }
}

/** Decodes metadata. A field that has the wrong type is dropped instead of causing an error. */
export function readableMeta(metadata: object): ObjectMeta {
  const { meta, error } = decodeMeta(metadata)
  if (error === undefined) return meta
  const fields = Object.entries(metadata)
  return decodeMeta(Object.fromEntries(fields.filter(([name, value]) => !decodeMeta({ [name]: value }).error))).meta
}

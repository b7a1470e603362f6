import type { KubeObject } from '@freshread/core'
import type { SchemaNode } from '../schema/schema-node.ts'
import { decoderOf } from './decoding/decoder.ts'
import { Fatal, Progress } from './decoding/progress.ts'
import { goType, goTypeOfSchema, type GoType } from './types.ts'

/**
 * How to handle unknown fields. All modes drop them from the object. `Warn` and `Strict` also list them in
 * {@link Decoded.unknown}.
 */
export type FieldValidation = 'Ignore' | 'Warn' | 'Strict'

export interface DecodeOptions {
  readonly mode: FieldValidation
  /**
   * A previously decoded object of the same kind, which speeds up decoding. If a field has the identical value in the
   * input and in this object, the decoder copies the value instead of decoding it again.
   */
  readonly known?: KubeObject | undefined
}

/** The result of decoding an object. */
export interface Decoded<T = KubeObject> {
  /**
   * The object as Go would serialize it, with the same field order and omissions. Not valid if {@link Decoded.error} is
   * set.
   */
  readonly object: T
  /** The paths of unknown fields (`spec.foo`), in input order. Empty in `Ignore` mode. */
  readonly unknown: readonly string[]
  /**
   * The paths of lists, maps and timestamps that are present in the input but empty. kube-apiserver can distinguish an
   * empty value from an absent one while it handles the request. The difference is lost when the object is stored.
   */
  readonly empty: readonly string[]
  /** Go's error message for a value of the wrong type. */
  readonly error?: string
}

/**
 * Decodes an object like Go's typed decoder, without mutating the input. Unknown fields are dropped, and a value of the
 * wrong type is an error. Quantities and times are canonicalized, and zero values follow `omitempty`. A custom resource
 * has no Go type, so only its metadata is decoded.
 */
export function decodeObject(object: unknown, schema: SchemaNode | undefined, options: DecodeOptions): Decoded {
  const type = goTypeOfSchema(schema)
  if (type !== undefined) return decodeAs<KubeObject>(object, type, options)
  const decoded = decodeAs<KubeObject>(object, partial, { ...options, mode: 'Ignore' })
  return { ...decoded, object: { ...(object as KubeObject), metadata: decoded.object.metadata } }
}

/** Decodes a value as the Go type named `typeName`, such as `apimachinery.pkg.apis.meta.v1.DeleteOptions`. */
export function decodeGoType<T = Record<string, unknown>>(
  value: unknown,
  typeName: string,
  options: DecodeOptions,
): Decoded<T> {
  const type = goType(typeName)
  if (type === undefined) throw new TypeError(`no such type: ${typeName}`)
  return decodeAs<T>(value, type, options)
}

function decodeAs<T>(value: unknown, type: GoType, { mode, known }: DecodeOptions): Decoded<T> {
  const progress = new Progress(mode !== 'Ignore')
  try {
    const object = decoderOf(type)(value, progress, known) as T
    const { unknown, empty, error } = progress
    return error === undefined ? { object, unknown, empty } : { object, unknown, empty, error }
  } catch (error) {
    if (!(error instanceof Fatal)) throw error
    return { object: {} as T, unknown: [], empty: [], error: error.message }
  }
}

/** The type that custom resources are decoded with. It declares only `metadata`. */
const partial: GoType = {
  kind: 'struct',
  id: '',
  name: 'v1.PartialObjectMetadata',
  bits: 0,
  element: undefined,
  get fields(): GoType['fields'] {
    const type = goType('apimachinery.pkg.apis.meta.v1.ObjectMeta')!
    return new Map([['metadata', { name: 'metadata', type, omitEmpty: true, omitZero: false, errorPath: 'metadata' }]])
  },
}

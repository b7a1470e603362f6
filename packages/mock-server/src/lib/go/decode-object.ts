import type { KubeObject } from '@freshread/core'
import type { SchemaNode } from '../schema/schema-node.ts'
import { decoderOf } from './decoding/decoder.ts'
import { Fatal, Progress } from './decoding/progress.ts'
import { goType, goTypeOfSchema, type GoType } from './types.ts'

/** What to do with fields a kind does not have: drop them silently, or tell of them. */
export type FieldValidation = 'Ignore' | 'Warn' | 'Strict'

/** How a value is to be decoded. */
export interface DecodeOptions {
  readonly mode: FieldValidation
  /** An object of the kind that was decoded before: what the two share is only copied. */
  readonly known?: KubeObject | undefined
}

/** What decoding made of an object. */
export interface Decoded<T = KubeObject> {
  /** Typed, in Go's field order, without what Go leaves out; of no use when there is an {@link Decoded.error}. */
  readonly object: T
  /** Paths of fields that the type does not have (`spec.foo`), in the order met; empty with `Ignore`. */
  readonly unknown: readonly string[]
  /** Paths of lists, maps and times that are given and empty. Go knows them from those that are not, until it stores them. */
  readonly empty: readonly string[]
  /** Go's text for a value of the wrong type. */
  readonly error?: string
}

/**
 * Decodes an object of a built-in kind as Go's typed decoder does: unknown fields are dropped, values of the wrong type
 * are errors, quantities and times take their canonical form, zero values are left out or printed as their
 * `omitempty` says. Kinds without Go type (custom resources) are given back with only their metadata decoded.
 * The input is not changed.
 */
export function decodeObject(object: unknown, schema: SchemaNode | undefined, options: DecodeOptions): Decoded {
  const type = goTypeOfSchema(schema)
  if (type !== undefined) return decodeAs<KubeObject>(object, type, options)
  const decoded = decodeAs<KubeObject>(object, partial, { ...options, mode: 'Ignore' })
  return { ...decoded, object: { ...(object as KubeObject), metadata: decoded.object.metadata } }
}

/** Decodes a value as the Go type of that name, such as `apimachinery.pkg.apis.meta.v1.DeleteOptions`. */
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

/** Stands for all kinds without a Go type: they share their metadata. */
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

import { copyJSON, copyMap, JSONNumber } from '@freshread/core/apiserver'
import type { JsonObject } from '../json-object.ts'
import type { GoField, GoType } from '../types.ts'
import { isOmitted, isTime, alwaysSerialized, zeroSize, zeroValue } from '../zero-value.ts'
import type { Decode, FieldStep, Progress } from './progress.ts'
import { needsNoDecoding, plainKind } from './scalars.ts'

type DecoderOf = (type: GoType) => Decode

/**
 * Returns the decoder for a struct. Most inputs already have Go's field order and no fields to omit, so the decoder
 * only needs to make a shallow copy. The copy also has the same V8 hidden class as other decoded objects. The object
 * that `JSON.parse` returned has a different hidden class.
 */
export function structDecoder(type: GoType, decoderOf: DecoderOf): Decode {
  // The field decoders are built on first use, because a struct type may refer to itself.
  let structFields: StructFields | undefined
  return (value, at, known) => {
    if (value === null || value === undefined) {
      at.countZeroBytes(zeroSize(type))
      return zeroValue(type)
    }
    if (typeof value !== 'object' || Array.isArray(value) || value instanceof JSONNumber) {
      at.noteMismatch(value, type.name)
      return zeroValue(type)
    }
    const { byName, alwaysSerialized } = (structFields ??= new StructFields(type, decoderOf))
    const before = known as Readonly<JsonObject> | undefined
    const input = value as JsonObject
    const out = copyMap(input)
    let isInOrder = true
    let last = -1
    for (const name in input) {
      const field = byName.get(name)
      if (field === undefined) {
        at.noteUnknown(name)
        isInOrder = false
        continue
      }
      if (field.index < last) isInOrder = false
      last = field.index
      const member = input[name]
      if (needsNoDecoding(member, field.plain)) continue
      const decoded = field.decode(member, at, before?.[name])
      if (decoded === undefined) isInOrder = false
      if (decoded !== member) out[field.name] = decoded
    }
    for (const field of alwaysSerialized) {
      if (out[field.name] !== undefined) continue
      at.countZeroBytes(field.zeroSize)
      out[field.name] = field.zero()
      if (field.index < last) isInOrder = false
    }
    return isInOrder ? out : ordered(out, byName)
  }
}

/** Returns a copy of a struct with only the fields that are set, in Go's order. */
function ordered(struct: Readonly<JsonObject>, byName: StructFields['byName']): JsonObject {
  const given: StructField[] = []
  for (const name in struct) {
    const field = byName.get(name)
    if (field !== undefined && struct[name] !== undefined) given.push(field)
  }
  const out: JsonObject = {}
  for (const field of given.sort((a, b) => a.index - b.index)) out[field.name] = struct[field.name]
  return out
}

/** The decoders for a struct's fields. */
class StructFields {
  readonly byName: ReadonlyMap<string, StructField>
  /** The fields that Go serializes even if they are unset. */
  readonly alwaysSerialized: readonly StructField[]

  constructor(type: GoType, decoderOf: DecoderOf) {
    const struct = type.name.slice(type.name.lastIndexOf('.') + 1)
    const fields = Array.from(
      type.fields.values(),
      (field, index) => new StructField(field, struct, index, decoderOf(field.type)),
    )
    this.byName = new Map(fields.map((field) => [field.name, field]))
    this.alwaysSerialized = alwaysSerialized(type).map(({ name }) => this.byName.get(name)!)
  }
}

class StructField implements FieldStep {
  readonly name: string
  readonly errorPath: string
  readonly struct: string
  /** The field's position in the struct. */
  readonly index: number
  /** The `typeof` of values that can skip decoding, or `''` if every value must be decoded. See {@link needsNoDecoding}. */
  readonly plain: string
  /** The serialized size of the field with its zero value, in bytes. */
  readonly zeroSize: number
  readonly #field: GoField
  readonly #decode: Decode
  readonly #isTimePointer: boolean

  constructor(field: GoField, struct: string, index: number, decode: Decode) {
    const { name, errorPath, type } = field
    this.name = name
    this.errorPath = errorPath
    this.struct = struct
    this.index = index
    this.plain = plainKind(type)
    this.zeroSize = `"${name}":,`.length + zeroSize(type)
    this.#field = field
    this.#decode = decode
    this.#isTimePointer = type.kind === 'pointer' && isTime(type.element!)
  }

  /** The field's zero value as JSON. */
  zero(): unknown {
    return zeroValue(this.#field.type)
  }

  /** Decodes the field's value. Returns `undefined` if Go would omit the field. */
  decode(member: unknown, at: Progress, before: unknown): unknown {
    const decoded = this.#decoded(member, at, before)
    // Go serializes a non-nil pointer to the zero time as null, instead of omitting it.
    if (decoded === null && this.#isTimePointer && member !== null && member !== undefined) return null
    return isOmitted(decoded, this.#field) ? undefined : decoded
  }

  #decoded(member: unknown, at: Progress, before: unknown): unknown {
    if (member === before && member !== undefined && member !== null && this.name !== 'metadata') {
      // Reuse `managedFields` instead of copying it. Its entries are never mutated, and caches use the entry objects as
      // keys, so a copy would miss those caches.
      return typeof member !== 'object' || this.name === 'managedFields' ? member : copyJSON(member)
    }
    at.enter(this)
    const decoded = this.#decode(member, at, before)
    at.leave()
    return decoded
  }
}

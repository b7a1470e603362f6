import { copyJSON, copyMap, JSONNumber } from '@freshread/core/apiserver'
import type { JsonObject } from '../json-object.ts'
import type { GoField, GoType } from '../types.ts'
import { isLeftOut, isTime, shownUnset, zeroSize, zeroValue } from '../zero-value.ts'
import type { Decode, FieldStep, Progress } from './progress.ts'
import { isSettled, plainKind } from './scalars.ts'

type DecoderOf = (type: GoType) => Decode

/**
 * Decoder of a struct. Nearly all objects have their fields in Go's order, and none that Go does not print: a copy of such
 * a one is what is wanted. A copy also has the hidden class of all that are made here, and what JSON.parse makes has not.
 */
export function structDecoder(type: GoType, decoderOf: DecoderOf): Decode {
  // Made when first needed: a struct may contain itself.
  let made: StructFields | undefined
  return (value, at, known) => {
    if (value === null || value === undefined) {
      at.noteFilledIn(zeroSize(type))
      return zeroValue(type)
    }
    if (typeof value !== 'object' || Array.isArray(value) || value instanceof JSONNumber) {
      at.noteMismatch(value, type.name)
      return zeroValue(type)
    }
    const { byName, shownUnset } = (made ??= new StructFields(type, decoderOf))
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
      if (isSettled(member, field.plain)) continue
      const decoded = field.decode(member, at, before?.[name])
      if (decoded === undefined) isInOrder = false
      if (decoded !== member) out[field.name] = decoded
    }
    for (const field of shownUnset) {
      if (out[field.name] !== undefined) continue
      at.noteFilledIn(field.zeroSize)
      out[field.name] = field.zero()
      if (field.index < last) isInOrder = false
    }
    return isInOrder ? out : ordered(out, byName)
  }
}

/** A struct's fields that are set, in Go's order. */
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

/** How the fields of a struct are decoded. */
class StructFields {
  readonly byName: ReadonlyMap<string, StructField>
  /** Those that Go prints though nobody has set them. */
  readonly shownUnset: readonly StructField[]

  constructor(type: GoType, decoderOf: DecoderOf) {
    const struct = type.name.slice(type.name.lastIndexOf('.') + 1)
    const fields = Array.from(
      type.fields.values(),
      (field, index) => new StructField(field, struct, index, decoderOf(field.type)),
    )
    this.byName = new Map(fields.map((field) => [field.name, field]))
    this.shownUnset = shownUnset(type).map(({ name }) => this.byName.get(name)!)
  }
}

class StructField implements FieldStep {
  readonly name: string
  readonly errorPath: string
  readonly struct: string
  /** Its place among the fields of the struct. */
  readonly index: number
  /** See {@link isSettled}. */
  readonly plain: string
  /** Bytes that Go prints where nobody has set it. */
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

  /** What Go prints where nobody has set it. */
  zero(): unknown {
    return zeroValue(this.#field.type)
  }

  /** The field's value; `undefined` where Go does not print the field. */
  decode(member: unknown, at: Progress, before: unknown): unknown {
    const decoded = this.#decoded(member, at, before)
    // A pointer that leads to the zero time is printed.
    if (decoded === null && this.#isTimePointer && member !== null && member !== undefined) return null
    return isLeftOut(decoded, this.#field) ? undefined : decoded
  }

  #decoded(member: unknown, at: Progress, before: unknown): unknown {
    if (member === before && member !== undefined && member !== null && this.name !== 'metadata') {
      // Entries of managers are never changed, and what is known of them goes by their identity.
      return typeof member !== 'object' || this.name === 'managedFields' ? member : copyJSON(member)
    }
    at.enter(this)
    const decoded = this.#decode(member, at, before)
    at.leave()
    return decoded
  }
}

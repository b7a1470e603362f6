import { compareUtf8 } from '@freshread/core/apiserver'
import { WireType, type BinaryWriter } from '@bufbuild/protobuf/wire'
import { customTypes, unions } from './custom-types.ts'
import { messageFields, type MessageField } from './message-types.ts'
import { decodePlainBase64 } from '../../../../lib/go/base64.ts'
import type { JsonObject } from '../../../../lib/go/json-object.ts'
import { memoize } from '../../../../lib/memoize.ts'

/** Writes a JSON object as the message `type`; fields that the message lacks are left out. */
export function writeMessage(writer: BinaryWriter, type: string, value: JsonObject): void {
  for (const field of messageFields(type) ?? []) {
    const member = field.inline ? inlined(field.type, value) : value[field.name]
    if (member === undefined || member === null) continue
    if (field.list) {
      const write = writerOf(field.type)
      for (const item of member as readonly unknown[]) write(writer, field.number, item)
    } else if (field.map) {
      writeMap(writer, field, member as JsonObject)
    } else {
      writerOf(field.type)(writer, field.number, member)
    }
  }
}

/** What of `value` belongs to the message inlined in it; undefined when nothing does. */
function inlined(type: string, value: JsonObject): JsonObject | undefined {
  const present = (messageFields(type) ?? []).some((f) =>
    f.inline ? inlined(f.type, value) !== undefined : value[f.name] !== undefined,
  )
  return present ? value : undefined
}

/** Keys in order, as Go's generated code writes them. */
function writeMap(writer: BinaryWriter, field: MessageField, map: JsonObject): void {
  for (const key of Object.keys(map).sort(compareUtf8)) {
    writer.tag(field.number, WireType.LengthDelimited).fork()
    writer.tag(1, WireType.LengthDelimited).string(key)
    writerOf(field.type)(writer, 2, map[key])
    writer.join()
  }
}

type FieldWriter = (writer: BinaryWriter, number: number, value: unknown) => void

const scalars: Readonly<Record<string, FieldWriter>> = {
  string: (writer, number, value) => writer.tag(number, WireType.LengthDelimited).string(String(value)),
  bool: (writer, number, value) => writer.tag(number, WireType.Varint).bool(value === true),
  int32: (writer, number, value) => writer.tag(number, WireType.Varint).int32(Number(value)),
  int64: (writer, number, value) => writer.tag(number, WireType.Varint).int64(value as number | bigint),
  float64: (writer, number, value) => writer.tag(number, WireType.Bit64).double(Number(value)),
  bytes: (writer, number, value) =>
    writer.tag(number, WireType.LengthDelimited).bytes(decodePlainBase64(String(value))),
}

const EVERY_TYPE = { most: 10_000, longest: 1_000 }

/** What writes the values of a type, found once for all of them. */
const writerOf = memoize((type: string): FieldWriter => {
  const scalar = scalars[type]
  if (scalar !== undefined) return scalar
  const custom = customTypes.get(type)
  const union = unions.get(type)
  if (custom === undefined && messageFields(type) === undefined) return scalars['string']!
  return (writer, number, value) => {
    writer.tag(number, WireType.LengthDelimited).fork()
    if (custom !== undefined) custom.write(writer, value)
    else writeMessage(writer, type, union === undefined ? (value as JsonObject) : union.toMessage(value))
    writer.join()
  }
}, EVERY_TYPE)

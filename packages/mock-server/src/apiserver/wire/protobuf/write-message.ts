import { compareUtf8 } from '@freshread/core/apiserver'
import { WireType, type BinaryWriter } from '@bufbuild/protobuf/wire'
import { customTypes, unions } from './custom-types.ts'
import { messageFields, type MessageField } from './message-types.ts'
import type { JsonObject } from '../../../lib/go/json-object.ts'
import { memoize } from '../../../lib/memoize.ts'

/** Writes a JSON object as a protobuf message of the given type. Keys that the message does not define are skipped. */
export function writeMessage(writer: BinaryWriter, type: string, value: JsonObject): void {
  const plans = fieldPlans(type)
  // Collect the fields that are set, sorted by field number. Most of a message's fields are unset, so iterating over
  // the object's keys is faster than iterating over all fields.
  const present: FieldPlan[] = []
  for (const name in value) {
    const plan = plans.get(name)
    if (plan === undefined || value[name] === undefined || (plan.field.inline && present.includes(plan))) continue
    let at = present.length
    for (; at > 0 && present[at - 1]!.field.number > plan.field.number; at--) present[at] = present[at - 1]!
    present[at] = plan
  }
  for (const plan of present) {
    const { field, write } = plan
    const member = field.inline ? value : value[field.name]
    if (member === null) continue
    if (field.list) for (const item of member as readonly unknown[]) write(writer, field.number, item)
    else if (field.map) writeMap(writer, plan, member as JsonObject)
    else write(writer, field.number, member)
  }
}

interface FieldPlan {
  readonly field: MessageField
  readonly write: FieldWriter
}

/**
 * Maps each JSON key of a message type to the protobuf field and the writer that encode the key's value. The keys of an
 * inlined message appear directly in the parent's JSON, so they all map to the one field that holds the inlined message.
 */
const fieldPlans = memoize(
  (type: string): ReadonlyMap<string, FieldPlan> => {
    const plans = new Map<string, FieldPlan>()
    for (const field of messageFields(type) ?? []) {
      const plan = { field, write: writerOf(field.type) }
      for (const name of field.inline ? fieldPlans(field.type).keys() : [field.name]) plans.set(name, plan)
    }
    return plans
  },
  { most: 10_000, longest: 1_000 },
)

/** Writes a map with sorted keys, as Go's generated code does. */
function writeMap(writer: BinaryWriter, { field, write }: FieldPlan, map: JsonObject): void {
  for (const key of Object.keys(map).sort(compareUtf8)) {
    writer.tag(field.number, WireType.LengthDelimited).fork()
    writer.tag(1, WireType.LengthDelimited).string(key)
    write(writer, 2, map[key])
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
    writer.tag(number, WireType.LengthDelimited).bytes(Uint8Array.fromBase64(String(value))),
}

function writerOf(type: string): FieldWriter {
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
}

import { goJSON, goQuote, parseJSON } from '@freshread/core/apiserver'
import { BinaryReader, WireType, type BinaryWriter } from '@bufbuild/protobuf/wire'
import { inGoOrder } from '../../../lib/go/order.ts'
import { goType } from '../../../lib/go/types.ts'
import { onceForEach } from '../../../lib/memoize.ts'

/** A codec for a type whose JSON form differs from its protobuf message. */
export interface CustomType {
  write(writer: BinaryWriter, value: unknown): void
  read(bytes: Uint8Array): unknown
}

const encoder = new TextEncoder()
const decoder = new TextDecoder()

/**
 * Calls `onField` for each field of a message. `onField` must either read the field's value and return true, or return
 * false to skip the field.
 */
export function readFields(
  bytes: Uint8Array,
  onField: (number: number, reader: BinaryReader, wire: WireType) => boolean,
): void {
  const reader = new BinaryReader(bytes)
  while (reader.pos < reader.len) {
    const [number, wire] = reader.tag()
    if (!onField(number, reader, wire)) reader.skip(wire, number)
  }
}

/** The codec for `Time` and `MicroTime`, which hold seconds and nanoseconds. An empty message decodes as null. */
function time(fraction: number): CustomType {
  return {
    write(writer, value) {
      if (typeof value !== 'string') return
      const ms = Date.parse(value)
      if (Number.isNaN(ms)) throw new TypeError(`not a time: ${goQuote(value)}`)
      const digits = /\.(\d+)/.exec(value)?.[1] ?? ''
      const nanos = Number(digits.padEnd(9, '0').slice(0, 9))
      writer.tag(1, WireType.Varint).int64(Math.floor(ms / 1000))
      writer.tag(2, WireType.Varint).int32(fraction === 0 ? 0 : nanos)
    },
    read(bytes) {
      let seconds: number | undefined
      let nanos = 0
      readFields(bytes, (number, reader) => {
        if (number === 1) seconds = Number(reader.int64())
        else if (number === 2) nanos = reader.int32()
        else return false
        return true
      })
      if (seconds === undefined) return null
      const whole = new Date(seconds * 1000).toISOString().slice(0, 19)
      return fraction === 0 ? `${whole}Z` : `${whole}.${String(nanos).padStart(9, '0').slice(0, fraction)}Z`
    },
  }
}

/** The codec for a message that holds raw JSON in field 1, such as RawExtension. */
const rawJson: CustomType = {
  write(writer, value) {
    const ordered = inGoOrder(value, goType('apimachinery.pkg.runtime.RawExtension'))
    writer.tag(1, WireType.LengthDelimited).string(goJSON(ordered))
  },
  read(bytes) {
    let value: unknown = null
    readFields(bytes, (number, reader) => {
      if (number !== 1) return false
      const text = decoder.decode(reader.bytes())
      value = text === '' ? null : parseJSON(text)
      return true
    })
    return value
  },
}

/** Encodes a FieldsV1 value. The bytes are cached, because these values are large and similar objects share them. */
const fieldsV1Bytes = onceForEach((fields: object) => encoder.encode(goJSON(fields)))

const fieldsV1: CustomType = {
  write(writer, value) {
    if (typeof value !== 'object' || value === null) return rawJson.write(writer, value)
    writer.tag(1, WireType.LengthDelimited).bytes(fieldsV1Bytes(value))
  },
  read: rawJson.read,
}

const quantity: CustomType = {
  write(writer, value) {
    writer.tag(1, WireType.LengthDelimited).string(String(value))
  },
  read(bytes) {
    let value = '0'
    readFields(bytes, (number, reader) => {
      if (number !== 1) return false
      value = reader.string()
      return true
    })
    return value
  },
}

const intOrString: CustomType = {
  write(writer, value) {
    const isText = typeof value === 'string'
    writer.tag(1, WireType.Varint).int32(isText ? 1 : 0)
    writer.tag(2, WireType.Varint).int32(isText ? 0 : Number(value))
    writer.tag(3, WireType.LengthDelimited).string(isText ? value : '')
  },
  read(bytes) {
    let isText = false
    let number = 0
    let text = ''
    readFields(bytes, (field, reader) => {
      if (field === 1) isText = reader.int32() === 1
      else if (field === 2) number = reader.int32()
      else if (field === 3) text = reader.string()
      else return false
      return true
    })
    return isText ? text : number
  },
}

/** The codec for a type that is a list of strings in JSON, but a message with a repeated field 1 in protobuf. */
const stringList: CustomType = {
  write(writer, value) {
    for (const item of value as readonly string[]) writer.tag(1, WireType.LengthDelimited).string(item)
  },
  read(bytes) {
    const items: string[] = []
    readFields(bytes, (number, reader) => {
      if (number !== 1) return false
      items.push(reader.string())
      return true
    })
    return items
  },
}

const META = 'apimachinery.pkg.apis.meta.v1'
const EXTENSIONS = 'apiextensions-apiserver.pkg.apis.apiextensions.v1'

/** The custom codecs, by type name. */
export const customTypes: ReadonlyMap<string, CustomType> = new Map([
  [`${META}.Time`, time(0)],
  [`${META}.MicroTime`, time(6)],
  [`${META}.FieldsV1`, fieldsV1],
  [`${META}.Verbs`, stringList],
  ['apimachinery.pkg.runtime.RawExtension', rawJson],
  [`${EXTENSIONS}.JSON`, rawJson],
  ['apimachinery.pkg.api.resource.Quantity', quantity],
  ['apimachinery.pkg.util.intstr.IntOrString', intOrString],
  ['api.authentication.v1.ExtraValue', stringList],
  ['api.authentication.v1.AttestationValue', stringList],
  ['api.authorization.v1.ExtraValue', stringList],
  ['api.certificates.v1.ExtraValue', stringList],
])

type Shape = Readonly<Record<string, unknown>>

/** Converters between JSON and message fields, for types whose JSON has one of several shapes. */
export const unions: ReadonlyMap<string, { toMessage(value: unknown): Shape; toJson(message: Shape): unknown }> =
  new Map([
    [
      `${EXTENSIONS}.JSONSchemaPropsOrArray`,
      {
        toMessage: (value) => (Array.isArray(value) ? { JSONSchemas: value } : { Schema: value }),
        toJson: (message) => message['JSONSchemas'] ?? message['Schema'] ?? null,
      },
    ],
    [
      `${EXTENSIONS}.JSONSchemaPropsOrBool`,
      {
        toMessage: (value) => (typeof value === 'boolean' ? { Allows: value } : { Allows: true, Schema: value }),
        toJson: (message) => message['Schema'] ?? message['Allows'] === true,
      },
    ],
    [
      `${EXTENSIONS}.JSONSchemaPropsOrStringArray`,
      {
        toMessage: (value) => (Array.isArray(value) ? { Property: value } : { Schema: value }),
        toJson: (message) => message['Property'] ?? message['Schema'] ?? null,
      },
    ],
  ])

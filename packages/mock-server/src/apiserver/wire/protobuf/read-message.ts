import type { BinaryReader } from '@bufbuild/protobuf/wire'
import { int64, setOwn } from '@freshread/core/apiserver'
import { customTypes, readFields, unions } from './custom-types.ts'
import { messageFields, type MessageField } from './message-types.ts'

/** Decodes a message of `type` into the JSON object that Go would produce. Unknown fields are skipped. */
export function readMessage(type: string, bytes: Uint8Array): Record<string, unknown> {
  const byNumber = new Map((messageFields(type) ?? []).map((field) => [field.number, field]))
  const object: Record<string, unknown> = {}
  readFields(bytes, (number, reader) => {
    const field = byNumber.get(number)
    if (field === undefined) return false
    if (field.map) readEntry(object, field, reader.bytes())
    else if (field.list) ((object[field.name] ??= []) as unknown[]).push(readValue(reader, field.type))
    else if (field.inline)
      for (const [name, value] of Object.entries(readMessage(field.type, reader.bytes()))) setOwn(object, name, value)
    else readSingle(object, field, reader)
    return true
  })
  return object
}

/**
 * Reads one non-repeated field. Go's protobuf encoder writes a non-pointer field even if its value is zero. Go's JSON
 * encoder omits that value if the field has `omitempty`, so this function drops it too.
 */
function readSingle(object: Record<string, unknown>, field: MessageField, reader: BinaryReader): void {
  const value = readValue(reader, field.type)
  const zero = value === '' || value === 0 || value === false || value === null
  if (zero && field.omitEmpty && !field.pointer) return
  object[field.name] = value
}

function readEntry(object: Record<string, unknown>, field: MessageField, entry: Uint8Array): void {
  let key = ''
  let value: unknown
  readFields(entry, (number, reader) => {
    if (number === 1) key = reader.string()
    else if (number === 2) value = readValue(reader, field.type)
    else return false
    return true
  })
  const map = (object[field.name] ??= {}) as Record<string, unknown>
  setOwn(map, key, value ?? emptyValue(field.type))
}

function emptyValue(type: string): unknown {
  if (type === 'bool') return false
  if (type === 'int32' || type === 'int64' || type === 'float64') return 0
  const custom = customTypes.get(type)
  if (custom !== undefined) return custom.read(new Uint8Array(0))
  return messageFields(type) === undefined ? '' : {}
}

function readValue(reader: BinaryReader, type: string): unknown {
  switch (type) {
    case 'bool':
      return reader.bool()
    case 'int32':
      return reader.int32()
    case 'int64':
      return int64(BigInt(reader.int64()))
    case 'float64':
      return reader.double()
    case 'bytes':
      return reader.bytes().toBase64()
    default:
  }
  const custom = customTypes.get(type)
  if (custom !== undefined) return custom.read(reader.bytes())
  if (messageFields(type) === undefined) return reader.string()
  const message = readMessage(type, reader.bytes())
  const union = unions.get(type)
  return union === undefined ? message : union.toJson(message)
}

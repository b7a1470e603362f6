import { goQuote, isErrorNamed, messageOf } from '@freshread/core/apiserver'
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire'
import { concatBytes } from '../../../lib/concat-bytes.ts'
import { readFields } from './custom-types.ts'
import { messageTypeOf } from './message-types.ts'
import { readMessage } from './read-message.ts'
import { writeMessage } from './write-message.ts'
import type { JsonObject } from '../../../lib/go/json-object.ts'

/** The magic number that starts every message: `k8s` and a zero byte (`apimachinery: pkg/runtime/serializer/protobuf`). */
const PREFIX = Uint8Array.of(0x6b, 0x38, 0x73, 0x00)

/** Thrown for malformed protobuf, or for a kind that has no protobuf message. */
export class ProtobufError extends Error {
  override readonly name = 'ProtobufError'
}

/** Whether the bytes start with the Kubernetes protobuf prefix. */
export function isProtobuf(bytes: Uint8Array): boolean {
  return PREFIX.every((byte, i) => bytes[i] === byte)
}

/** Whether a kind has a protobuf encoding. All built-in kinds have one, and custom resources do not. */
export function hasProtobuf(apiVersion: string, kind: string): boolean {
  return messageTypeOf(apiVersion, kind) !== undefined
}

/**
 * Encodes an object as the `k8s` prefix followed by a `runtime.Unknown` envelope. The envelope's fields are TypeMeta
 * (1), the object's bytes (2), contentEncoding (3) and contentType (4).
 *
 * @throws ProtobufError if the object's kind has no protobuf message
 */
export function encodeProtobuf(object: JsonObject): Uint8Array {
  return concatBytes(protobufEnvelope(object, []))
}

/**
 * Like {@link encodeProtobuf}, but for an object with some fields already encoded, such as the items of a list. Returns
 * the bytes that the caller must write before and after those fields.
 *
 * @param rest the fields that are already encoded. Only their total length is used
 */
export function protobufEnvelope(
  object: JsonObject,
  rest: readonly Uint8Array[],
): [head: Uint8Array, tail: Uint8Array] {
  const apiVersion = String(object['apiVersion'] ?? '')
  const kind = String(object['kind'] ?? '')
  const message = protobufMessage(apiVersion, kind, object)
  let length = message.length
  for (const field of rest) length += field.length
  const writer = new BinaryWriter().raw(PREFIX)
  writer.tag(1, WireType.LengthDelimited).fork()
  writer.tag(1, WireType.LengthDelimited).string(apiVersion)
  writer.tag(2, WireType.LengthDelimited).string(kind)
  writer.join()
  writer.tag(2, WireType.LengthDelimited).uint32(length).raw(message)
  return [writer.finish(), NO_ENCODING]
}

/** The end of every envelope: its empty `contentEncoding` and `contentType` fields. */
const NO_ENCODING = Uint8Array.of(0x1a, 0, 0x22, 0)

function protobufMessage(apiVersion: string, kind: string, object: JsonObject): Uint8Array {
  const writer = new BinaryWriter()
  writeMessage(writer, protobufType(apiVersion, kind), object)
  return writer.finish()
}

function protobufType(apiVersion: string, kind: string): string {
  const type = messageTypeOf(apiVersion, kind)
  if (type === undefined) throw new ProtobufError(`no protobuf message for ${apiVersion} ${kind}`)
  return type
}

/** All list items share this writer, because a new writer for each item would have to grow its buffer every time. */
const itemWriter = new BinaryWriter()

/** Encodes an object as a list item, which is field 2 of the list's message. */
export function encodeProtobufItem(apiVersion: string, kind: string, object: JsonObject): Uint8Array {
  try {
    itemWriter.tag(2, WireType.LengthDelimited).fork()
    writeMessage(itemWriter, protobufType(apiVersion, kind), object)
    return itemWriter.join().finish()
  } catch (error) {
    // The writer is shared, so discard this item's partial output. It would otherwise end up in front of the next item.
    itemWriter.finish()
    throw error
  }
}

/**
 * Decodes a protobuf envelope and the object in it. `fallback` supplies the apiVersion and kind if the envelope omits
 * them.
 *
 * @throws ProtobufError if the prefix is missing, the message is truncated, or its kind is unknown
 */
export function decodeProtobuf(
  bytes: Uint8Array,
  fallback?: { readonly apiVersion: string; readonly kind: string },
): Record<string, unknown> {
  if (bytes.length === 0) throw new ProtobufError('empty data')
  if (!isProtobuf(bytes))
    throw new ProtobufError(
      `provided data does not appear to be a protobuf message, expected prefix [${PREFIX.join(' ')}]`,
    )
  let apiVersion = ''
  let kind = ''
  let raw = new Uint8Array(0)
  try {
    readFields(bytes.subarray(PREFIX.length), (number, reader) => {
      if (number === 1) {
        readFields(reader.bytes(), (field, inner) => {
          if (field === 1) apiVersion = inner.string()
          else if (field === 2) kind = inner.string()
          else return false
          return true
        })
      } else if (number === 2) raw = reader.bytes() as Uint8Array<ArrayBuffer>
      else return false
      return true
    })
    apiVersion ||= fallback?.apiVersion ?? ''
    kind ||= fallback?.kind ?? ''
    const type = messageTypeOf(apiVersion, kind)
    if (type === undefined)
      throw new ProtobufError(
        `no kind ${goQuote(kind)} is registered for version ${goQuote(apiVersion)} in scheme "pkg/runtime/scheme.go:110"`,
      )
    return { apiVersion, kind, ...readMessage(type, raw) }
  } catch (error) {
    if (error instanceof ProtobufError) throw error
    // A RangeError means that the message is truncated, which Go's generated code reports as `unexpected EOF`.
    if (isErrorNamed(error, 'RangeError')) throw new ProtobufError('unexpected EOF')
    throw new ProtobufError(messageOf(error))
  }
}

/**
 * Encodes a watch event as a four-byte length followed by a `WatchEvent` message, which holds the event type (field 1)
 * and the object as a RawExtension (field 2). `object` must already be encoded by {@link encodeProtobuf}.
 */
export function encodeProtobufFrame(type: string, object: Uint8Array): Uint8Array {
  const writer = new BinaryWriter()
  writer.tag(1, WireType.LengthDelimited).string(type)
  writer.tag(2, WireType.LengthDelimited).fork()
  writer.tag(1, WireType.LengthDelimited).bytes(object)
  writer.join()
  const event = writer.finish()
  const length = new Uint8Array(4)
  new DataView(length.buffer).setUint32(0, event.length)
  return concatBytes([length, event])
}

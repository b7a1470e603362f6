import { goJSON, indentJSON } from '@freshread/core/apiserver'
import { inResponseOrder } from './response-json.ts'
import type { Negotiated } from './negotiation.ts'
import { encodeProtobuf } from './protobuf/envelope.ts'
import { toYAML } from './yaml.ts'

const encoder = new TextEncoder()

type Format = Pick<Negotiated, 'mediaType' | 'pretty'>

/** Encodes an object as a response body, with its keys in Go's order. */
export function encodeObject(object: unknown, format: Format): Uint8Array {
  return encodeValue(format.mediaType === 'application/json' ? inResponseOrder(object) : object, format)
}

/** Encodes a value as a response body, without reordering its keys for JSON. */
export function encodeValue(value: unknown, format: Format): Uint8Array {
  if (format.mediaType === 'application/vnd.kubernetes.protobuf')
    return encodeProtobuf(value as Readonly<Record<string, unknown>>)
  if (format.mediaType === 'application/yaml') return encoder.encode(toYAML(value))
  return encoder.encode(format.pretty ? indentJSON(goJSON(value)) : `${goJSON(value)}\n`)
}

import { goJSON, indentJSON } from '@freshread/core/apiserver'
import { inAnswerOrder } from './answer-json.ts'
import type { Negotiated } from './negotiation.ts'
import { encodeProtobuf } from './protobuf/envelope.ts'
import { toYAML } from './yaml.ts'

const encoder = new TextEncoder()

type Format = Pick<Negotiated, 'mediaType' | 'pretty'>

/** An object as the body of an answer, its keys in the order in which Go writes them. */
export function encodeObject(object: unknown, format: Format): Uint8Array {
  return encodeValue(format.mediaType === 'application/json' ? inAnswerOrder(object) : object, format)
}

/** A value as the body of an answer, its keys as they are. */
export function encodeValue(value: unknown, format: Format): Uint8Array {
  if (format.mediaType === 'application/vnd.kubernetes.protobuf')
    return encodeProtobuf(value as Readonly<Record<string, unknown>>)
  if (format.mediaType === 'application/yaml') return encoder.encode(toYAML(value))
  return encoder.encode(format.pretty ? indentJSON(goJSON(value)) : `${goJSON(value)}\n`)
}

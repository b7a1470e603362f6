import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire'
import { yieldMacrotask } from '@freshread/core/apiserver'
import { toYAML } from '../../wire/yaml.ts'
import type { Json } from './json.ts'

/*
 * Encodes OpenAPI documents as protobuf (`gnostic-models: openapiv2/OpenAPIv2.proto, openapiv3/OpenAPIv3.proto`). Each
 * message is described by its fields' JSON names, field numbers and writers.
 */

/** Writes one field, including its tag. */
type Write = (writer: BinaryWriter, number: number, value: never) => void

interface Field {
  readonly number: number
  readonly write: Write
  /** A `plain` field is omitted if it has its zero value. A `chosen` (oneof) or `repeated` field is written even then. */
  readonly how: 'plain' | 'chosen' | 'repeated'
}

type Message = Readonly<Record<string, Field>>

const text: Write = (writer, number, value: string) =>
  writer.tag(number, WireType.LengthDelimited).string(String(value))
const int: Write = (writer, number, value: number | bigint | boolean) =>
  writer.tag(number, WireType.Varint).int64(BigInt(value))
const double: Write = (writer, number, value: number | bigint) =>
  writer.tag(number, WireType.Bit64).double(Number(value))
/** Writes a message that {@link encodeValues} has already encoded. */
const encoded: Write = (writer, number, value: Uint8Array) => writer.tag(number, WireType.LengthDelimited).bytes(value)

/** Returns a writer that passes each value through `convert` and then to `write`. */
const converted =
  <T>(write: Write, convert: (value: T) => unknown): Write =>
  (writer, number, value) =>
    write(writer, number, convert(value) as never)

/** Returns a writer that delegates to the writer that `select` chooses for each value. */
const oneOf =
  <T>(select: (value: T) => Write): Write =>
  (writer, number, value) =>
    select(value)(writer, number, value)

/** Returns a writer that wraps the value in a message with a single field. `inner` is that field's number. */
const within =
  (inner: number, write: Write): Write =>
  (writer, number, value) => {
    write(writer.tag(number, WireType.LengthDelimited).fork(), inner, value)
    writer.join()
  }

/** Writes a value as gnostic's `Any` message, which holds the value as YAML text. */
const any = converted(within(2, text), (value) => toYAML(value, { keepOrder: true }))

const one = (number: number, write: Write): Field => ({ number, write, how: 'plain' })
const chosen = (number: number, write: Write): Field => ({ number, write, how: 'chosen' })
const many = (number: number, write: Write): Field => ({ number, write, how: 'repeated' })

const isZero = (value: unknown): boolean => value === undefined || value === '' || value === false || value === 0

/** Writes an object as a message. If `extensions` is given, the `x-` keywords are written under that field number. */
function message(fields: Message | (() => Message), { extensions }: { readonly extensions?: number } = {}): Write {
  let entries: [string, Field][] | undefined
  return (writer, outer, object: Json) => {
    entries ??= Object.entries(typeof fields === 'function' ? fields() : fields)
    writer.tag(outer, WireType.LengthDelimited).fork()
    for (const [name, { number, write, how }] of entries) {
      const value = object[name]
      if (how === 'repeated') for (const item of (value ?? []) as readonly never[]) write(writer, number, item)
      else if (how === 'chosen' ? value !== undefined : !isZero(value)) write(writer, number, value as never)
    }
    if (extensions !== undefined) {
      for (const entry of Object.entries(object)) {
        if (entry[0].startsWith('x-')) named(any)(writer, extensions, entry as never)
      }
    }
    writer.join()
  }
}

const named = (write: Write): Write =>
  converted(message({ name: one(1, text), value: one(2, write) }), ([name, value]: [string, unknown]) => ({
    name,
    value,
  }))

/** Writes a map as a message with a repeated field of named entries. */
const map = (write: Write, number = 1): Write =>
  converted(message({ entries: many(number, named(write)) }), (value: Json) => ({ entries: Object.entries(value) }))

/** Returns a writer that writes a value with `$ref` as a Reference message, and passes any other value to `write`. */
const orReference = (write: Write): Write => {
  const [itself, reference] = [within(1, write), within(2, message({ $ref: one(1, text), description: one(3, text) }))]
  return oneOf((value: Json) => (value['$ref'] === undefined ? itself : reference))
}

const strings = (number: number): Field => many(number, text)

// Writes `additionalProperties`, which is either a schema or a boolean.
const additional = (schema: Write): Write => {
  const [isSchema, isBoolean] = [within(1, schema), within(2, int)]
  return oneOf((value) => (typeof value === 'object' ? isSchema : isBoolean))
}

/** Returns the protobuf fields of the validation keywords, such as `maximum`, numbered consecutively from `first`. */
const limits = (first: number): Message => ({
  multipleOf: one(first, double),
  maximum: one(first + 1, double),
  exclusiveMaximum: one(first + 2, int),
  minimum: one(first + 3, double),
  exclusiveMinimum: one(first + 4, int),
  maxLength: one(first + 5, int),
  minLength: one(first + 6, int),
  pattern: one(first + 7, text),
  maxItems: one(first + 8, int),
  minItems: one(first + 9, int),
  uniqueItems: one(first + 10, int),
  maxProperties: one(first + 11, int),
  minProperties: one(first + 12, int),
})

const METHODS = ['get', 'put', 'post', 'delete', 'options', 'head', 'patch']

/** Returns one protobuf field for each HTTP method of a path, numbered consecutively from `first`. */
const methods = (first: number, operation: Write): Message =>
  Object.fromEntries(METHODS.map((method, index) => [method, one(first + index, operation)]))

const externalDocs = message({ description: one(1, text), url: one(2, text) })

const schemaV2: Write = message(
  () => ({
    $ref: one(1, text),
    format: one(2, text),
    title: one(3, text),
    description: one(4, text),
    default: chosen(5, any),
    ...limits(6),
    required: strings(19),
    enum: many(20, any),
    additionalProperties: chosen(21, additional(schemaV2)),
    type: one(22, within(1, text)),
    items: one(23, within(1, schemaV2)),
    properties: one(25, map(schemaV2)),
    externalDocs: one(29, externalDocs),
    example: chosen(30, any),
  }),
  { extensions: 31 },
)

const bodyV2 = message({
  description: one(1, text),
  name: one(2, text),
  in: one(3, text),
  required: one(4, int),
  schema: one(5, schemaV2),
})
const queryV2 = message({
  required: one(1, int),
  in: one(2, text),
  description: one(3, text),
  name: one(4, text),
  type: one(6, text),
  uniqueItems: one(20, int),
})
const pathV2 = message({
  required: one(1, int),
  in: one(2, text),
  description: one(3, text),
  name: one(4, text),
  type: one(5, text),
  uniqueItems: one(19, int),
})
const parameterV2 = oneOf((value: Json) => {
  const kind = { body: within(1, bodyV2), query: within(2, within(3, queryV2)), path: within(2, within(4, pathV2)) }
  return kind[value['in'] as keyof typeof kind]
})
const responseV2 = message({ description: one(1, text), schema: one(2, within(1, schemaV2)) })
const operationV2 = message(
  {
    tags: strings(1),
    description: one(3, text),
    operationId: one(5, text),
    produces: strings(6),
    consumes: strings(7),
    parameters: many(8, orReference(parameterV2)),
    responses: one(9, map(within(1, responseV2))),
    schemes: strings(10),
  },
  { extensions: 13 },
)
const pathItemV2 = message({
  ...methods(2, operationV2),
  parameters: many(9, orReference(parameterV2)),
})
const apiKeyV2 = message({ type: one(1, text), name: one(2, text), in: one(3, text), description: one(4, text) })
const documentV2 = message({
  swagger: one(1, text),
  info: one(2, message({ title: one(1, text), version: one(2, text) })),
  paths: one(8, map(encoded, 2)),
  definitions: one(9, map(encoded)),
  parameters: one(10, map(parameterV2)),
  security: many(12, map(converted(message({ value: strings(1) }), (value) => ({ value })))),
  securityDefinitions: one(13, map(within(2, apiKeyV2))),
})

const schemaV3: Write = message(
  () => ({
    nullable: one(1, int),
    externalDocs: one(6, externalDocs),
    example: chosen(7, any),
    title: one(9, text),
    ...limits(10),
    required: strings(23),
    enum: many(24, any),
    type: one(25, text),
    allOf: many(26, orReference(schemaV3)),
    oneOf: many(27, orReference(schemaV3)),
    anyOf: many(28, orReference(schemaV3)),
    not: one(29, schemaV3),
    items: one(30, within(1, orReference(schemaV3))),
    properties: one(31, map(orReference(schemaV3))),
    additionalProperties: chosen(32, additional(orReference(schemaV3))),
    default: chosen(33, defaultV3),
    description: one(34, text),
    format: one(35, text),
  }),
  { extensions: 36 },
)
/** Writes a schema's `default` if it is a number, a boolean or a string. Any other value becomes an empty message. */
const defaultV3 = oneOf((value: unknown) => {
  const write = { number: within(1, double), boolean: within(2, int), string: within(3, text) }
  const kind = typeof value as keyof typeof write
  return Object.hasOwn(write, kind) ? write[kind] : converted(encoded, () => new Uint8Array())
})
const mediaV3 = map(message({ schema: one(1, orReference(schemaV3)) }))
const parameterV3 = message({
  name: one(1, text),
  in: one(2, text),
  description: one(3, text),
  required: one(4, int),
  schema: one(10, orReference(schemaV3)),
})
const operationV3 = message(
  {
    tags: strings(1),
    description: one(3, text),
    operationId: one(5, text),
    parameters: many(6, orReference(parameterV3)),
    requestBody: one(
      7,
      orReference(message({ description: one(1, text), content: one(2, mediaV3), required: one(3, int) })),
    ),
    responses: one(8, map(orReference(message({ description: one(1, text), content: one(3, mediaV3) })), 2)),
  },
  { extensions: 13 },
)
const pathItemV3 = message({
  ...methods(4, operationV3),
  parameters: many(13, orReference(parameterV3)),
})
const schemeV3 = message({ type: one(1, text), description: one(2, text), name: one(3, text), in: one(4, text) })
const documentV3 = message({
  openapi: one(1, text),
  info: one(2, message({ title: one(1, text), version: one(6, text) })),
  paths: one(4, map(encoded)),
  components: one(5, message({ schemas: one(1, map(encoded)), securitySchemes: one(7, map(orReference(schemeV3))) })),
})

/** Writes an OpenAPI v2 document. */
export async function encodeOpenApiV2(document: Json): Promise<Uint8Array> {
  const paths = await encodeValues(document['paths'] as Json, pathItemV2)
  const definitions = await encodeValues(document['definitions'] as Json, schemaV2)
  return encode(documentV2, { ...document, paths, definitions })
}

/** Writes an OpenAPI v3 document. */
export async function encodeOpenApiV3(document: Json): Promise<Uint8Array> {
  const components = document['components'] as Json | undefined
  const paths = await encodeValues(document['paths'] as Json, pathItemV3)
  const schemas = await encodeValues(components?.['schemas'] as Json | undefined, orReference(schemaV3))
  return encode(documentV3, { ...document, paths, components: components && { ...components, schemas } })
}

/** Encodes a message without its tag and length. */
function encode(write: Write, value: unknown): Uint8Array {
  const writer = new BinaryWriter()
  write(writer, 1, value as never)
  const reader = new BinaryReader(writer.finish())
  reader.tag()
  return reader.bytes()
}

/** The encoder yields to the event loop after this many bytes, so that a large document does not block requests. */
const PIECE_BYTES = 200_000

/** Encodes each value of a map as protobuf. Yields to the event loop after every `PIECE_BYTES` bytes of output. */
async function encodeValues(map: Json | undefined, write: Write): Promise<Json | undefined> {
  if (map === undefined) return undefined
  const entries: [string, Uint8Array][] = []
  let length = 0
  for (const [name, value] of Object.entries(map)) {
    const bytes = encode(write, value)
    entries.push([name, bytes])
    length += bytes.length
    if (length < PIECE_BYTES) continue
    length = 0
    await yieldMacrotask()
  }
  return Object.fromEntries(entries)
}

import { yieldMacrotask } from '@freshread/core/apiserver'
import { concatBytes } from '../wire/body-stream.ts'
import { toYAML, type YAMLStyle } from '../wire/yaml.ts'
import type { Json } from './json.ts'

/*
 * OpenAPI documents as protobuf (`gnostic-models: openapiv2/OpenAPIv2.proto, openapiv3/OpenAPIv3.proto`). Each message
 * is told by its fields: their names in JSON, their numbers and how they are written.
 */

/** Writes the value of a field: its wire type and its bytes. */
type Write = (value: never) => Written

/** A value that was written before what it is in. */
class Written {
  readonly wire: number
  readonly bytes: Uint8Array

  constructor(wire: number, bytes: Uint8Array) {
    this.wire = wire
    this.bytes = bytes
  }
}

interface Field {
  readonly number: number
  readonly write: Write
  /** Zero values are left out but where there is one of several things, or many. */
  readonly how: 'plain' | 'chosen' | 'repeated'
}

type Message = Readonly<Record<string, Field>>

const utf8 = new TextEncoder()

function varint(value: number): number[] {
  const bytes: number[] = []
  let rest = value
  while (rest > 0x7f) {
    bytes.push((rest & 0x7f) | 0x80)
    rest = Math.floor(rest / 128)
  }
  bytes.push(rest)
  return bytes
}

function fieldBytes(number: number, write: Write, value: unknown): Uint8Array[] {
  const { wire, bytes } = value instanceof Written ? value : write(value as never)
  const head = wire === 2 ? [...varint(number * 8 + wire), ...varint(bytes.length)] : varint(number * 8 + wire)
  return [Uint8Array.from(head), bytes]
}

const text: Write = (value: string) => ({ wire: 2, bytes: utf8.encode(value) })
const int: Write = (value: number | boolean) => ({ wire: 0, bytes: Uint8Array.from(varint(Number(value))) })
const double: Write = (value: number) => ({ wire: 1, bytes: new Uint8Array(new Float64Array([value]).buffer) })
/** `Any`: the value as YAML, which the two versions write with different libraries of Go. */
const anyOf =
  (style: YAMLStyle): Write =>
  (value: unknown) =>
    message({ yaml: one(2, text) })({ yaml: toYAML(value, style) } as never)
const anyV2 = anyOf({ keepOrder: true })
const anyV3 = anyOf({ keepOrder: true, doubleQuotes: true })

const one = (number: number, write: Write): Field => ({ number, write, how: 'plain' })
const chosen = (number: number, write: Write): Field => ({ number, write, how: 'chosen' })
const many = (number: number, write: Write): Field => ({ number, write, how: 'repeated' })

const isZero = (value: unknown): boolean => value === undefined || value === '' || value === false || value === 0

/** Writes an object as a message; its `x-` keywords under the number of extensions, if it has them. */
function message(
  fields: Message | (() => Message),
  extensions?: { readonly number: number; readonly any: Write },
): Write {
  return (object: Json) => {
    const parts: Uint8Array[] = []
    const known = typeof fields === 'function' ? fields() : fields
    for (const [name, { number, write, how }] of Object.entries(known)) {
      const value = object[name]
      if (how === 'repeated')
        for (const item of (value ?? []) as readonly unknown[]) parts.push(...fieldBytes(number, write, item))
      else if (how === 'chosen' ? value !== undefined : !isZero(value)) parts.push(...fieldBytes(number, write, value))
    }
    if (extensions !== undefined) {
      for (const name of Object.keys(object)) {
        if (name.startsWith('x-'))
          parts.push(...fieldBytes(extensions.number, named(extensions.any), [name, object[name]]))
      }
    }
    return { wire: 2, bytes: concatBytes(parts) }
  }
}

const named = (write: Write): Write => {
  const pair = message({ name: one(1, text), value: one(2, write) })
  return ([name, value]: readonly [string, unknown]) => pair({ name, value } as never)
}

/** A map: a message with its entries. */
const map = (write: Write, number = 1): Write => {
  const entries = message({ entries: many(number, named(write)) })
  return (value: Json) => entries({ entries: Object.entries(value) } as never)
}

/** A message around one field of another. */
const within =
  (number: number, write: Write): Write =>
  (value: unknown) => ({ wire: 2, bytes: concatBytes(fieldBytes(number, write, value)) })

/** One of two: a thing itself, or a reference to one. */
const orReference = (write: Write): Write => {
  const [itself, reference] = [within(1, write), within(2, message({ $ref: one(1, text), description: one(3, text) }))]
  return (value: Json) => (value['$ref'] === undefined ? itself : reference)(value as never)
}

const strings = (number: number): Field => many(number, text)

// Both versions number the keywords of schemas in their own way.
const additional = (schema: Write): Write => {
  const [isSchema, isBoolean] = [within(1, schema), within(2, int)]
  return (value: unknown) => (typeof value === 'object' ? isSchema : isBoolean)(value as never)
}

/** The keywords that bound a value, which have numbers in a row. */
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

/** The operations of a path, likewise. */
const methods = (first: number, operation: Write): Message =>
  Object.fromEntries(METHODS.map((method, index) => [method, one(first + index, operation)]))

const schemaV2: Write = message(
  () => ({
    $ref: one(1, text),
    format: one(2, text),
    title: one(3, text),
    description: one(4, text),
    default: chosen(5, anyV2),
    ...limits(6),
    required: strings(19),
    enum: many(20, anyV2),
    additionalProperties: chosen(21, additional(schemaV2)),
    type: one(22, within(1, text)),
    items: one(23, within(1, schemaV2)),
    properties: one(25, map(schemaV2)),
  }),
  { number: 31, any: anyV2 },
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
const parameterV2: Write = (value: Json) => {
  const kind = { body: within(1, bodyV2), query: within(2, within(3, queryV2)), path: within(2, within(4, pathV2)) }
  return kind[value['in'] as keyof typeof kind](value as never)
}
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
  { number: 13, any: anyV2 },
)
const pathItemV2 = message({
  ...methods(2, operationV2),
  parameters: many(9, orReference(parameterV2)),
})
const apiKeyV2 = message({ type: one(1, text), name: one(2, text), in: one(3, text), description: one(4, text) })
const documentV2 = message({
  swagger: one(1, text),
  info: one(2, message({ title: one(1, text), version: one(2, text) })),
  paths: one(8, map(pathItemV2, 2)),
  definitions: one(9, map(schemaV2)),
  parameters: one(10, map(parameterV2)),
  security: many(
    12,
    map((values: readonly string[]) => message({ value: strings(1) })({ value: values } as never)),
  ),
  securityDefinitions: one(13, map(within(2, apiKeyV2))),
})

const schemaV3: Write = message(
  () => ({
    nullable: one(1, int),
    title: one(9, text),
    ...limits(10),
    required: strings(23),
    enum: many(24, anyV3),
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
  { number: 36, any: anyV3 },
)
/** Defaults of other types are not told. */
const defaultV3: Write = (value: unknown) => {
  const write = { number: within(1, double), boolean: within(2, int), string: within(3, text) }
  const kind = typeof value as keyof typeof write
  return Object.hasOwn(write, kind) ? write[kind](value as never) : { wire: 2, bytes: new Uint8Array() }
}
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
  { number: 13, any: anyV3 },
)
const pathItemV3 = message({
  ...methods(4, operationV3),
  parameters: many(13, orReference(parameterV3)),
})
const schemeV3 = message({ type: one(1, text), description: one(2, text), name: one(3, text), in: one(4, text) })
const documentV3 = message({
  openapi: one(1, text),
  info: one(2, message({ title: one(1, text), version: one(6, text) })),
  paths: one(4, map(pathItemV3)),
  components: one(
    5,
    message({ schemas: one(1, map(orReference(schemaV3))), securitySchemes: one(7, map(orReference(schemeV3))) }),
  ),
})

/** Writes an OpenAPI v2 document. */
export async function encodeOpenApiV2(document: Json): Promise<Uint8Array> {
  const paths = await written(document['paths'] as Json, pathItemV2)
  const definitions = await written(document['definitions'] as Json, schemaV2)
  return documentV2({ ...document, paths, definitions } as never).bytes
}

/** Writes an OpenAPI v3 document. */
export async function encodeOpenApiV3(document: Json): Promise<Uint8Array> {
  const components = document['components'] as Json | undefined
  const paths = await written(document['paths'] as Json, pathItemV3)
  const schemas = await written(components?.['schemas'] as Json | undefined, orReference(schemaV3))
  return documentV3({ ...document, paths, components: components && { ...components, schemas } } as never).bytes
}

/** Bytes that are written before others get a turn. */
const PIECE_BYTES = 200_000

/** The same map with its values written. That takes long for all of them. */
async function written(map: Json | undefined, write: Write): Promise<Json | undefined> {
  if (map === undefined) return undefined
  const entries: [string, Written][] = []
  let length = 0
  for (const [name, value] of Object.entries(map)) {
    const { wire, bytes } = write(value as never)
    entries.push([name, new Written(wire, bytes)])
    length += bytes.length
    if (length < PIECE_BYTES) continue
    length = 0
    await yieldMacrotask()
  }
  return Object.fromEntries(entries)
}

import type { JSONSchema } from 'json-schema-to-typescript-lite'
import { additionalSchema, type JsonSchemaProps } from '../../apiserver/apiextensions/types.ts'

/** The fields that every resource has, whether or not its schema declares them. */
const RESOURCE_FIELDS: Readonly<Record<string, JSONSchema>> = {
  apiVersion: { type: 'string' },
  kind: { type: 'string' },
  metadata: { tsType: 'ObjectMeta' },
}

/**
 * Converts a structural schema to the JSON Schema of the values that the server returns. Keywords that only validate,
 * such as `oneOf` and `minItems`, are dropped.
 */
export function toJsonSchema(schema: JsonSchemaProps): JSONSchema {
  const type = nonNullSchema(schema)
  // Escape `*/`, which occurs in cron expressions and globs and would end the generated comment.
  const description = schema.description?.trim().replaceAll('*/', '*\\/')
  return { ...(schema.nullable ? { anyOf: [type, { type: 'null' }] } : type), ...(description && { description }) }
}

function nonNullSchema(schema: JsonSchemaProps): JSONSchema {
  const values = schema.enum?.filter((value) => value !== null) ?? []
  if (values.length > 0 && values.every(isScalar)) return { enum: values }
  if (schema['x-kubernetes-int-or-string']) return { type: ['number', 'string'] }
  if (schema['x-kubernetes-embedded-resource']) return objectSchema(schema, RESOURCE_FIELDS)
  switch (schema.type) {
    case 'object':
      return objectSchema(schema)
    case 'array':
      return { type: 'array', items: toJsonSchema({ ...schema.items, description: '' }) }
    case 'string':
    case 'integer':
    case 'number':
    case 'boolean':
      return { type: schema.type }
    default:
      return { tsType: 'unknown' }
  }
}

function objectSchema(schema: JsonSchemaProps, fixedFields: Readonly<Record<string, JSONSchema>> = {}): JSONSchema {
  const fields = Object.entries(schema.properties ?? {}).map(([name, field]) => [name, toJsonSchema(field)] as const)
  const properties = { ...Object.fromEntries(fields), ...structuredClone(fixedFields) }
  const values = additionalSchema(schema)
  const isOpen = schema['x-kubernetes-preserve-unknown-fields'] === true || schema.additionalProperties === true
  // Use `Record<string, never>` for an object without fields, because the type `{}` also accepts strings and numbers.
  if (Object.keys(properties).length === 0 && !values && !isOpen) return { tsType: 'Record<string, never>' }
  return {
    type: 'object',
    properties,
    required: [...(schema.required ?? [])],
    additionalProperties: values ? toJsonSchema(values) : isOpen,
  }
}

function isScalar(value: unknown): value is string | number | boolean {
  return ['string', 'number', 'boolean'].includes(typeof value)
}

/**
 * Returns the schema for writes, in which fields with a default are optional. The server applies defaults before it
 * checks `required`.
 */
export function inputSchema(schema: JsonSchemaProps): JsonSchemaProps {
  const { properties, items, required } = schema
  const values = additionalSchema(schema)
  const fields = Object.entries(properties ?? {}).map(([name, field]) => [name, inputSchema(field)] as const)
  return {
    ...schema,
    ...(required && { required: required.filter((name) => properties?.[name]?.default == null) }),
    ...(properties && { properties: Object.fromEntries(fields) }),
    ...(items && { items: inputSchema(items) }),
    ...(values && { additionalProperties: inputSchema(values) }),
  }
}

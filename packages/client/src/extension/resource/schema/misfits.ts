import { isRecord } from '../../../lib/validate.ts'
import { type Node, mapValues, schemaOfField } from './nodes.ts'

export interface Misfit {
  readonly path: readonly (string | number)[]
  /** The type that the value should have. It is missing if the schema lacks the field. */
  readonly type?: string
}

/**
 * Finds each field of a value that has the wrong type, or that the schema lacks. The API server checks neither in the
 * result of a conversion: it stores the former, and drops the latter.
 */
export function misfits(value: unknown, schema: Node, path: Misfit['path']): Misfit[] {
  if (value === undefined || value === null || schema.type === undefined) return []
  if (!hasType(value, schema.type)) return [{ path, type: schema.type }]
  if (Array.isArray(value)) return value.flatMap((item, index) => misfits(item, schema.items ?? {}, [...path, index]))
  if (!isRecord(value)) return []
  const { properties = {}, additionalProperties } = schema
  const isOpen = schema['x-kubernetes-preserve-unknown-fields'] || schema['x-kubernetes-embedded-resource']
  return Object.entries(value).flatMap(([name, field]) => {
    if (Object.hasOwn(properties, name)) return misfits(field, properties[name]!, [...path, name])
    if (additionalProperties) return misfits(field, additionalProperties, [...path, name])
    return isOpen || field === undefined ? [] : { path: [...path, name] }
  })
}

function hasType(value: unknown, type: string): boolean {
  if (type === 'integer') return Number.isInteger(value) || typeof value === 'bigint'
  if (type === 'number') return Number.isFinite(value) || typeof value === 'bigint'
  if (type === 'array') return Array.isArray(value)
  if (type === 'object') return isRecord(value)
  return typeof value === type
}

/**
 * Replaces the nulls that a schema does not allow. An apply leaves one where it has emptied an object or a list. Any other
 * becomes the field's default or is removed, as on the server.
 */
export function withoutNulls(value: unknown, schema: Node): unknown {
  if (schema.type === undefined) return value
  if (value === null && !schema.nullable) return { object: {}, array: [] }[schema.type] ?? schema.default
  if (Array.isArray(value)) return value.map((item) => withoutNulls(item, schema.items ?? {}) ?? item)
  if (!isRecord(value)) return value
  return mapValues({ ...value }, (field, name) => withoutNulls(field, schemaOfField(schema, name)))
}

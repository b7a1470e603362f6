import { isRecord } from '../../../lib/validate.ts'
import { type Node, mapValues, schemaOfField } from './nodes.ts'

export interface Misfit {
  readonly path: readonly (string | number)[]
  /** The expected type, or `undefined` if the field is not in the schema. */
  readonly type?: string
}

/**
 * Finds the fields that have the wrong type or are not in the schema. The API server does not validate a conversion's
 * result: it stores wrong types, and drops unknown fields.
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
 * Replaces the nulls that a schema does not allow. A null object or list becomes `{}` or `[]`, because server-side
 * apply uses null for an emptied collection. Any other null gets the field's default or is removed, as on the server.
 */
export function withoutNulls(value: unknown, schema: Node): unknown {
  if (schema.type === undefined) return value
  if (value === null && !schema.nullable) return { object: {}, array: [] }[schema.type] ?? schema.default
  if (Array.isArray(value)) return value.map((item) => withoutNulls(item, schema.items ?? {}) ?? item)
  if (!isRecord(value)) return value
  return mapValues({ ...value }, (field, name) => withoutNulls(field, schemaOfField(schema, name)))
}

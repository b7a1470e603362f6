import { isRecord } from '../../../lib/validate.ts'
import type { Node } from './nodes.ts'

/**
 * Describes each field of a value that has the wrong type, or that the schema lacks. The API server checks neither in the
 * result of a conversion: it stores the former, and drops the latter.
 */
export function misfits(value: unknown, schema: Node, path: string): string[] {
  if (value === undefined || value === null) return []
  if (!hasType(value, schema.type)) return [`${path} is not of the type ${schema.type}`]
  if (Array.isArray(value)) return value.flatMap((item) => misfits(item, schema.items ?? {}, `${path}[*]`))
  if (!isRecord(value) || schema.type === undefined) return []
  const { properties = {}, additionalProperties } = schema
  const isOpen = schema['x-kubernetes-preserve-unknown-fields'] || schema['x-kubernetes-embedded-resource']
  return Object.entries(value).flatMap(([name, field]) => {
    if (Object.hasOwn(properties, name)) return misfits(field, properties[name]!, `${path}.${name}`)
    if (additionalProperties) return misfits(field, additionalProperties, `${path}.*`)
    return isOpen || field === undefined ? [] : `${path}.${name} is not in the schema`
  })
}

function hasType(value: unknown, type: string | undefined): boolean {
  if (type === 'integer') return Number.isInteger(value)
  if (type === 'number') return Number.isFinite(value)
  if (type === 'array') return Array.isArray(value)
  if (type === 'object') return isRecord(value)
  return type === undefined || typeof value === type
}

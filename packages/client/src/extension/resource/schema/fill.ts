import { deepEqual } from '@freshread/core/apiserver'
import { isRecord } from '../../../lib/validate.ts'
import { type Node, mapValues, schemaOfField } from './nodes.ts'

/**
 * Returns a copy of a value with the defaults of its missing fields, at any depth. Like the server, it counts null as
 * missing unless the field is nullable.
 */
export function fill(value: unknown, schema: Node): unknown {
  const { properties = {}, items = {} } = schema
  if (Array.isArray(value)) return value.map((item) => fill(item, items))
  if (!isRecord(value)) return value
  const added = Object.entries(properties)
    .filter(([name, { nullable }]) => !Object.hasOwn(value, name) || (Object(value)[name] === null && !nullable))
    .map(([name, field]) => [name, field.default] as const)
    .filter(([, field]) => field !== undefined)
  return mapValues({ ...value, ...Object.fromEntries(added) }, (field, name) =>
    fill(field, schemaOfField(schema, name)),
  )
}

/**
 * Whether `value` equals the default that the server would give this field. An object without its own default never
 * counts, even if all its fields have default values, because a user must have created it. Nor does a map entry.
 */
export function isDefaultField(parent: Node, name: string | number, value: unknown): boolean {
  const schema = parent.properties?.[name] ?? {}
  return deepEqual(fill(value, schema), fill(schema.default, schema))
}

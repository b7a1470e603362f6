import { deepEqual } from '@freshread/core/apiserver'
import { isRecord } from '../../../lib/validate.ts'
import { type Node, mapValues, schemaOfField } from './nodes.ts'

/**
 * Returns a copy of a value with its missing fields filled in, at any depth. Like the server, it counts null as missing
 * unless the field is nullable.
 *
 * @param valueFor returns the value of a missing field, or `undefined` to leave it out
 */
export function fill(value: unknown, schema: Node, valueFor: (field: Node, isRequired: boolean) => unknown): unknown {
  const { properties = {}, items = {}, required = [] } = schema
  if (Array.isArray(value)) return value.map((item) => fill(item, items, valueFor))
  if (!isRecord(value)) return value
  const added = Object.entries(properties)
    .filter(([name, { nullable }]) => !Object.hasOwn(value, name) || (Object(value)[name] === null && !nullable))
    .map(([name, field]) => [name, valueFor(field, required.includes(name))] as const)
    .filter(([, field]) => field !== undefined)
  const filled = Object.fromEntries(added)
  // Spread `filled` twice to put its keys first, so that manifests keep the key order of earlier releases.
  return mapValues({ ...filled, ...value, ...filled }, (field, name) =>
    fill(field, schemaOfField(schema, name), valueFor),
  )
}

/**
 * Whether `value` equals the default that the server would give this field. An object without its own default never
 * counts, even if all its fields have default values, because a user must have created it. Nor does a map entry.
 */
export function isDefaultField(parent: Node, name: string | number, value: unknown): boolean {
  const schema = parent.properties?.[name] ?? {}
  const withDefaults = (given: unknown): unknown => fill(given, schema, (field) => field.default)
  return deepEqual(withDefaults(value), withDefaults(schema.default))
}

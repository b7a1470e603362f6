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
  // The added fields come first, as in the manifests of earlier releases.
  return mapValues({ ...filled, ...value, ...filled }, (field, name) =>
    fill(field, schemaOfField(schema, name), valueFor),
  )
}

/** Whether a value is its schema's default, or an object that has nothing but such values. */
export function hasOnlyDefaults(value: unknown, schema: Node): boolean {
  const completeDefault = fill(schema.default, schema, (field) => field.default)
  if (deepEqual(value, completeDefault)) return true
  return (
    isRecord(value) &&
    Object.entries(value).every(([name, field]) => hasOnlyDefaults(field, schemaOfField(schema, name)))
  )
}

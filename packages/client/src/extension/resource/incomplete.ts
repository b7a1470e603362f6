/*
 * A server-side apply converts objects from which it has removed some fields, even required ones. It then deletes the
 * fields that the result lacks. A conversion function expects the complete object that its type declares, so the missing
 * fields get stand-ins. Two mistakes are possible then:
 *
 * - If the result keeps a field that comes only from stand-ins, the apply cannot delete that field.
 * - If the result loses a field that also comes from real values, the apply deletes those values.
 *
 * The function therefore runs twice more, once with other stand-ins and once with other values. A field is left out if it
 * changes with the stand-ins, but not with the values. In case of doubt it stays, which is the lesser mistake.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import { isRecord } from '../../lib/validate.ts'
import { fill } from './schema/fill.ts'
import { type Node, mapValues, pick, schemaOfField } from './schema/nodes.ts'

/** Calls `convert` with a complete copy of `object`, and leaves out what comes only from the missing fields. */
export async function convertIncomplete(
  object: KubeObject,
  schema: Node,
  convert: (complete: KubeObject) => Promise<KubeObject>,
): Promise<KubeObject> {
  const filled = (given: KubeObject, valueOf: (field: Node) => unknown): KubeObject =>
    fill(given, schema, (field, isRequired) =>
      isRequired || 'default' in field ? valueOf(field) : undefined,
    ) as KubeObject
  const complete = filled(object, standIn)
  if (deepEqual(complete, object)) return convert(complete)

  let result: KubeObject
  try {
    result = await convert(complete)
  } catch (cause) {
    // An apply that replaces the whole spec needs nothing from this object.
    if (!('spec' in object)) return { metadata: object.metadata! }
    const remedy = 'the object lacked some fields, so give each field that may not be empty an example in its schema'
    throw new Error(`${messageOf(cause)}; ${remedy}`, { cause })
  }

  const otherValues = { ...object, ...(changed(pick(object, ['spec', 'status']), schema) as object) }
  try {
    const byStandIns = await convert(filled(object, (field) => changed(standIn(field), field)))
    const byValues = await convert(filled(otherValues, standIn))
    return { ...(withoutStandIns(result, byStandIns, byValues) as KubeObject), metadata: result.metadata! }
  } catch {
    // The function has rejected a changed value, so it is not known where a field comes from.
    return result
  }
}

const EMPTY_VALUES: Readonly<Record<string, unknown>> = { integer: 0, number: 0, boolean: false, array: [], object: {} }

function standIn(field: Node): unknown {
  return field.default ?? field.example ?? field.enum?.[0] ?? EMPTY_VALUES[field.type ?? ''] ?? ''
}

/** A similar value in which every part differs. */
function changed(value: unknown, schema: Node): unknown {
  const { items = {}, enum: allowed } = schema
  if (allowed) return allowed.find((other) => other !== value) ?? value
  if (Array.isArray(value)) return (value.length > 0 ? value : [standIn(items)]).map((item) => changed(item, items))
  if (isRecord(value)) {
    return mapValues({ ...value }, (field, name) => changed(field, schemaOfField(schema, name)))
  }
  if (typeof value === 'number') return value + 1
  if (typeof value === 'boolean') return !value
  // A leading digit keeps a duration or a quantity valid.
  return typeof value === 'string' ? `1${value}` : value
}

/** Returns `undefined` if all of `value` comes from stand-ins. */
function withoutStandIns(value: unknown, byStandIns: unknown, byValues: unknown): unknown {
  if (deepEqual(value, byStandIns)) return value
  if (deepEqual(value, byValues)) return undefined
  const part = (key: string | number): unknown =>
    withoutStandIns(...([value, byStandIns, byValues].map((one) => Object(one)[key]) as [unknown, unknown, unknown]))
  if (Array.isArray(value)) return value.map((item, index) => part(index) ?? item)
  if (!isRecord(value)) return value
  return Object.fromEntries(
    Object.keys(value)
      .map((key) => [key, part(key)])
      .filter(([, field]) => field !== undefined),
  )
}

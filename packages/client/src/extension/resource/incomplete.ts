/*
 * A server-side apply converts objects from which it has removed some fields, even required ones. It then looks at which
 * fields the result has, to decide what to delete. A conversion function expects the complete object that its type
 * declares, so the missing fields get stand-ins. Their effect must not show in the result, or the apply would keep a field
 * that its manager has removed. The function therefore runs twice, with different stand-ins, and only the fields on which
 * both results agree are kept.
 */
import { deepEqual } from '@freshread/core/apiserver'
import type { KubeObject } from '../../index.ts'
import { messageOf } from '../../lib/platform.ts'
import { isRecord } from '../../lib/validate.ts'
import { fill } from './schema/fill.ts'
import type { Node } from './schema/nodes.ts'

/** Calls `convert` with a complete copy of `object`. What depends on a missing field is missing from the result. */
export async function convertIncomplete(
  object: KubeObject,
  schema: Node,
  convert: (complete: KubeObject) => Promise<KubeObject>,
): Promise<KubeObject> {
  const filledWith = (standIn: (field: Node) => unknown): KubeObject =>
    fill(object, schema, (field, isRequired) =>
      isRequired || 'default' in field ? standIn(field) : undefined,
    ) as KubeObject
  const complete = filledWith(usualValue)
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
  // A function may reject the second stand-ins, which are less likely to be valid.
  const other = await convert(filledWith(otherValue)).catch(() => result)
  return { ...(agreedPart(result, other) as KubeObject), metadata: result.metadata! }
}

const EMPTY_VALUES: Readonly<Record<string, unknown>> = { integer: 0, number: 0, boolean: false, array: [], object: {} }

function usualValue(field: Node): unknown {
  return field.default ?? field.example ?? field.enum?.[0] ?? EMPTY_VALUES[field.type ?? ''] ?? ''
}

function otherValue(field: Node): unknown {
  const usual = usualValue(field)
  if (field.enum) return field.enum.find((value) => value !== usual) ?? usual
  if (Array.isArray(usual)) return usual.length > 0 ? [] : [otherValue(field.items ?? {})]
  if (typeof usual === 'number') return usual + 1
  if (typeof usual === 'boolean') return !usual
  // A leading digit keeps a duration or a quantity valid.
  return typeof usual === 'string' ? `1${usual}` : {}
}

/** Returns `undefined` if two values have nothing in common. */
function agreedPart(value: unknown, other: unknown): unknown {
  if (deepEqual(value, other)) return value
  if (Array.isArray(value) && Array.isArray(other) && value.length === other.length) {
    const items = value.map((item, index) => agreedPart(item, other[index]))
    return items.includes(undefined) ? undefined : items
  }
  if (!isRecord(value) || !isRecord(other)) return undefined
  const others = new Map(Object.entries(other))
  const fields = Object.entries(value)
    .map(([name, field]) => [name, agreedPart(field, others.get(name))])
    .filter(([, field]) => field !== undefined)
  return fields.length > 0 ? Object.fromEntries(fields) : undefined
}

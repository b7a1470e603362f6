// Placeholder values that probes.ts passes to a conversion function.
import { deepEqual } from '@freshread/core/apiserver'
import { isRecord } from '../../../lib/validate.ts'
import { fill } from '../schema/fill.ts'
import { type Node, schemaOfField } from '../schema/nodes.ts'

const EMPTY_VALUES: Readonly<Record<string, unknown>> = { integer: 0, number: 0, boolean: false, array: [], object: {} }

const FORMATTED_VALUES: Readonly<Record<string, string>> = {
  uri: 'https://example.com:8443/a',
  date: '2000-01-01',
  'date-time': '2000-01-01T00:00:00Z',
}

/** Larger than any threshold or unit that a conversion function is likely to use. */
const LARGE_NUMBER = 1e12

/** Returns a placeholder for a missing field, including its required and defaulted subfields. */
export function standIn(field: Node): unknown {
  const plain = EMPTY_VALUES[field.type ?? ''] ?? FORMATTED_VALUES[field.format ?? ''] ?? ''
  const value = field.default ?? field.example ?? field.enum?.[0] ?? plain
  return fill(value, field, (child, isRequired) => (isRequired || 'default' in child ? standIn(child) : undefined))
}

/** Returns alternatives to `value`. Every part of `value` is changed in at least one alternative. */
export function variantsOf(value: unknown, field: Node): unknown[] {
  return (field.enum ?? [standIn(field), ...alterations(value, field)]).filter((other) => !deepEqual(other, value))
}

function alterations(value: unknown, field: Node): unknown[] {
  if (Array.isArray(value)) {
    const { items = {} } = field
    const others = (value.length > 0 ? variantsOf(value[0], items) : []).map((item) => [item, ...value.slice(1)])
    return [[], [...value, ...variantsOf(standIn(items), items).slice(0, 1)], ...others]
  }
  if (isRecord(value)) {
    const others = Object.entries(value).flatMap(([name, child]) =>
      variantsOf(child, schemaOfField(field, name)).map((other) => ({ ...value, [name]: other })),
    )
    return field.additionalProperties
      ? [{ ...value, 'other-key': standIn(field.additionalProperties) }, ...others]
      : others
  }
  if (typeof value === 'number') return [value + 1, LARGE_NUMBER]
  if (typeof value === 'boolean') return [!value]
  if (typeof value !== 'string') return []
  // Change one word or number at a time, so that a URL or a duration can still be parsed.
  const others = [...value.matchAll(/\p{L}+|\d+/gu)].map(({ 0: part, index }) => {
    const other = /^\d/.test(part) ? part.slice(0, -1) + (part.endsWith('1') ? '2' : '1') : `${part}x`
    return value.slice(0, index) + other + value.slice(index + part.length)
  })
  return [...others, `1${value}`]
}

import { resolve, smallest, type JsonObject, type Schema } from './fields.ts'

/** One way to make a value large. `text` returns JSON of about `bytes` bytes. */
export interface Filling {
  readonly name: string
  /**
   * Whether the server handles this value like an earlier filling once it is validated, so that a dry run is enough.
   */
  readonly isAlike?: boolean
  text(bytes: number): string
}

/** Repeats `part` as often as it fits into `bytes`, and at least once. */
export function repeated(part: string, bytes: number): string {
  return part.repeat(Math.max(1, Math.floor(bytes / part.length)))
}

/** Joins `item(0)`, `item(1)` and so on, until the string is about `bytes` long. */
export function joined(bytes: number, separator: string, item: (index: number) => string): string {
  const parts: string[] = []
  for (let length = 0; length < bytes; length += parts.at(-1)!.length + separator.length) parts.push(item(parts.length))
  return parts.join(separator)
}

/** Strings that slow down a careless loop or regular expression, for example by matching until the last character. */
const TEXTS: readonly (readonly [string, (bytes: number) => string])[] = [
  ['letters', (bytes) => repeated('a', bytes)],
  ['letters, then !', (bytes) => `${repeated('a', bytes)}!`],
  ['digits', (bytes) => repeated('1', bytes)],
  ['a.', (bytes) => `${repeated('a.', bytes)}!`],
  ['a-', (bytes) => `${repeated('a-', bytes)}!`],
  ['1,', (bytes) => repeated('1,', bytes)],
  ['a/', (bytes) => repeated('a/', bytes)],
  ['spaces', (bytes) => `a${repeated(' ', bytes)}a`],
  ['lines', (bytes) => repeated('a\n', bytes)],
  ['$(', (bytes) => repeated('$(a)$(', bytes)],
  ['%', (bytes) => repeated('%2', bytes)],
  [':', (bytes) => repeated('::', bytes)],
  ['brackets', (bytes) => repeated('{[(', bytes)],
  ['emoji', (bytes) => repeated('\u{1f600}', bytes / 2)],
  ['exponent', () => '1e999999999'],
  ['small exponent', () => '1e-999999999'],
  ['colour', (bytes) => `1${repeated('0', bytes)}Ki`],
]

/** Makes a list item unique by adding `index` to the fields in `keys`, or to every string if `keys` is undefined. */
function numbered(value: unknown, index: number, keys: readonly string[] | undefined): unknown {
  if (typeof value === 'string') return `${value}${index}`
  if (Array.isArray(value)) return value.map((item) => numbered(item, index, keys))
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => {
      if (keys === undefined) return [key, numbered(inner, index, keys)]
      if (!keys.includes(key)) return [key, inner]
      return [key, typeof inner === 'number' ? inner + index : numbered(inner, index, undefined)]
    }),
  )
}

/** Lists the ways to make a value of this schema large. `value` is the field's value in a valid object. */
export function fillings(given: Schema, value: unknown): readonly Filling[] {
  const schema = resolve(given)
  if (schema.type === 'array') return listFillings(schema, value)
  if (schema.type === 'integer' || schema.type === 'number') {
    return [
      { name: 'digits', text: (bytes) => repeated('9', bytes) },
      { name: 'fraction', text: (bytes) => `1.${repeated('9', bytes)}` },
      { name: 'exponent', text: () => '1e999999999' },
    ]
  }
  if (schema.type === 'boolean') return [{ name: 'list', text: (bytes) => `[${repeated('1,', bytes)}1]` }]
  if (schema.type === 'object' && schema.properties !== undefined) {
    return [{ name: 'unknown fields', text: (bytes) => `{${joined(bytes, ',', (i) => `"x${i}":1`)}}` }]
  }
  if (schema.type === 'object') return mapFillings(schema, value)
  const texts = TEXTS.map(([name, make], i) => ({
    name,
    isAlike: i > 0,
    text: (bytes: number) => JSON.stringify(make(bytes)),
  }))
  if (schema.type !== undefined) return texts
  return [...texts, { name: 'nested', text: (bytes) => repeated('[', bytes / 2) + repeated(']', bytes / 2) }]
}

function listFillings(schema: Schema, value: unknown): readonly Filling[] {
  const first = (Array.isArray(value) ? value[0] : undefined) ?? smallest(schema.items ?? {})
  const merge = schema['x-kubernetes-patch-merge-key']
  const keys = [...(schema['x-kubernetes-list-map-keys'] ?? []), ...(merge === undefined ? [] : [merge]), 'name']
  const list = (item: (index: number) => unknown) => (bytes: number) =>
    `[${joined(bytes, ',', (index) => JSON.stringify(item(index)))}]`
  const named = typeof first === 'object' && first !== null && Object.keys(first).some((key) => keys.includes(key))
  return [
    { name: 'alike', text: list(() => first) },
    { name: 'different', text: list((index) => numbered(first, index, undefined)) },
    ...(named ? [{ name: 'keys', text: list((index) => numbered(first, index, keys)) }] : []),
    { name: 'empty', text: list(() => (typeof first === 'object' ? {} : '')) },
    { name: 'null', text: list(() => null) },
  ]
}

function mapFillings(schema: Schema, value: unknown): readonly Filling[] {
  const item = Object.values((value as JsonObject | undefined) ?? {})[0] ?? smallest(schema.additionalProperties ?? {})
  const map = (key: (index: number) => string) => (bytes: number) =>
    `{${joined(bytes, ',', (index) => `${JSON.stringify(key(index))}:${JSON.stringify(item)}`)}}`
  return [
    { name: 'keys', text: map((index) => `a${index}`) },
    { name: 'wrong keys', text: map((index) => `-${index}/${index}/ `) },
    { name: 'numbers', text: map(String) },
    { name: 'the same key', text: map(() => 'a') },
    { name: 'long key', text: (bytes) => `{${JSON.stringify(repeated('a.b/', bytes))}:${JSON.stringify(item)}}` },
  ]
}

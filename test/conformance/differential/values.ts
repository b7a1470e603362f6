import { resolve, smallest, type Schema } from '../bounds/fields.ts'

/** A special value that removes the field from the object. */
export const ABSENT: unique symbol = Symbol('absent')

const TEXTS: readonly string[] = [
  '',
  'a',
  'A b!',
  'a.b/c',
  '/a/../b',
  '10.1.2.3',
  'fd00::1',
  'http://a.example/b',
  '2026-01-01T00:00:00Z',
  'a'.repeat(300),
]
const AMOUNTS: readonly unknown[] = ['1', '-1', '1.5', '0', '01', '1Ki', '1Ei', 'a', '', '80%', '101%', 5, 70_000]
const NUMBERS: readonly unknown[] = [0, -1, 1, 3, 65_536, 2_147_483_647, 2_147_483_648, 1.5, '1']

/** Returns the quoted words in a field's description, which are usually its allowed values. */
function wordsOf({ description = '' }: { readonly description?: string }): string[] {
  return [...description.matchAll(/`?["`“]([A-Za-z][\w./-]{0,60})["`”]`?/g)].map((match) => match[1]!)
}

/** Returns valid, invalid and empty values to try in a field. */
export function valuesFor(given: Schema & { readonly description?: string }, current: unknown): readonly unknown[] {
  const schema = resolve(given)
  const none = [ABSENT, null]
  if (schema.type === 'boolean') return [...none, true, false, 'true']
  if (schema.type === 'integer' || schema.type === 'number') return [...none, ...NUMBERS]
  if (schema.type === 'array') {
    const item = smallest(schema.items ?? {})
    const first = Array.isArray(current) ? (current[0] as unknown) : item
    return [...none, [], [null], [item], [first, first], {}, 'a']
  }
  if (schema.type === 'object') {
    if (schema.properties !== undefined) return [...none, {}, [], 'a']
    const item = smallest(schema.additionalProperties ?? {})
    return [...none, {}, { a: item }, { '-a b': item }, { 'a/b/c': item }, { a: null }, { a: [] }, []]
  }
  if (schema.format === 'int-or-string' || schema.component?.endsWith('Quantity')) return [...none, ...AMOUNTS]
  return [...none, ...TEXTS, ...new Set([...wordsOf(given), ...wordsOf(schema as object)]), 5, {}]
}

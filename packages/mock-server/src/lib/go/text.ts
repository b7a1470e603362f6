import { compareUtf8, goJSON, goNumber, isInteger } from '@freshread/core/apiserver'

/* This module formats values like Go, for use in error messages. */

/**
 * Serializes a value in the same way as Go's `encoding/json` serializes maps. Keys are sorted, and `<`, `>` and `&` are
 * escaped.
 */
export function goMapJSON(value: unknown): string {
  if (value === null || value === undefined) return 'null'
  if (typeof value === 'string') return goJSON(value)
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[${value.map(goMapJSON).join(',')}]`
  const object = value as Record<string, unknown>
  const keys = Object.keys(object).sort(compareUtf8)
  return `{${keys.map((key) => `${goJSON(key)}:${goMapJSON(object[key])}`).join(',')}}`
}

/**
 * Like Go's `strings.TrimRight`. It avoids a regular expression, which would take quadratic time if the string has long
 * runs of `cutset` characters before its end.
 */
export function trimRight(text: string, cutset: string): string {
  let end = text.length
  while (end > 0 && cutset.includes(text[end - 1]!)) end--
  return text.slice(0, end)
}

/** Formats a decoded JSON value like Go's `%v`: `map[a:1]`, `[a b]`, `<nil>`. */
export function goValue(value: unknown): string {
  if (value === null || value === undefined) return '<nil>'
  if (typeof value === 'number' || typeof value === 'bigint') return goNumber(value)
  if (typeof value !== 'object') return String(value)
  if (Array.isArray(value)) return `[${value.map(goValue).join(' ')}]`
  const object = value as Record<string, unknown>
  const keys = Object.keys(object).sort(compareUtf8)
  return `map[${keys.map((key) => `${key}:${goValue(object[key])}`).join(' ')}]`
}

type Kind = 'map' | 'slice' | 'string' | 'bool' | 'int64' | 'float64' | 'nil'

/** The `reflect.Kind` of a decoded JSON value. */
export function goKind(value: unknown): Kind {
  switch (typeof value) {
    case 'string':
      return 'string'
    case 'boolean':
      return 'bool'
    case 'bigint':
    case 'number':
      return isInteger(value) ? 'int64' : 'float64'
  }
  if (value === null || value === undefined) return 'nil'
  return Array.isArray(value) ? 'slice' : 'map'
}

/** Returns the Go type name of a decoded JSON value, as `%T` prints it. */
export function goTypeName(value: unknown): string {
  const kind = goKind(value)
  switch (kind) {
    case 'nil':
      return '<nil>'
    case 'slice':
      return '[]interface {}'
    case 'map':
      return 'map[string]interface {}'
  }
  return kind
}

/** Counts a string's code points, like Go's `utf8.RuneCountInString`. */
export function runeCount(text: string): number {
  let count = 0
  for (const _ of text) count++
  return count
}

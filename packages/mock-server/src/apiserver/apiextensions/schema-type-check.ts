import { goQuote } from '@freshread/core/apiserver'
import type { Problem, Result } from './schema-problems.ts'
import type { JsonSchemaProps } from './types.ts'

/** The types that a schema allows. An empty list allows any type. */
export function types(schema: JsonSchemaProps): readonly string[] {
  if (schema['x-kubernetes-int-or-string'] === true) return ['integer', 'string']
  return schema.type === undefined || schema.type === '' ? [] : [schema.type]
}

/**
 * Whether Go would decode the value as an int64. The mock parses int64 values beyond 2^53 as bigints, so a JavaScript
 * number that large always represents a float64.
 */
export function isInt64(value: unknown): value is number | bigint {
  return typeof value === 'bigint' || Number.isSafeInteger(value)
}

/** Whether a float is an integer, allowing for rounding errors (`go-openapi/swag: IsFloat64AJSONInteger`). */
export function isJsonInteger(value: number): boolean {
  if (!(Math.abs(value) <= Number.MAX_SAFE_INTEGER)) return false
  const whole = Math.round(value)
  return whole === value || Math.abs(value - whole) < 1e-9 * Math.abs(whole)
}

/** The error for a value of the wrong type. */
export function wrongType(path: string, type: string, value: string): Problem {
  return { name: path, code: 'type', message: `${path} in body must be of type ${type}: ${goQuote(value)}`, value }
}

/** Validates the type of a value against the types that a schema allows. */
export function validateType(
  schema: JsonSchemaProps,
  path: string,
  value: unknown,
  format: string,
  result: Result,
): void {
  const wanted = types(schema)
  const [actual, actualFormat] = typeOf(value)
  const numeric = wanted.includes('number') || wanted.includes('integer')
  const agrees =
    wanted.includes(actual) ||
    (actual === 'integer' && wanted.includes('number')) ||
    (actual === 'number' && wanted.includes('integer') && isJsonInteger(Number(value)))
  const unformatted = typeof value === 'string' || Array.isArray(value)
  if (!unformatted && format !== '' && !agrees && actualFormat !== format) {
    result.add(wrongType(path, format, actualFormat))
    return
  }
  result.matches++
  if (!numeric && format !== '' && unformatted) return
  if (!agrees) {
    result.matches--
    result.add(wrongType(path, wanted.join(','), actual))
  }
}

function typeOf(value: unknown): readonly [string, string] {
  switch (typeof value) {
    case 'boolean':
      return ['boolean', '']
    case 'string':
      return ['string', '']
    case 'bigint':
    case 'number':
      return isInt64(value) ? ['integer', 'int64'] : ['number', 'float64']
    default:
      return Array.isArray(value) ? ['array', ''] : ['object', '']
  }
}

import { goFloat, int64 } from '@freshread/core/apiserver'
import type { Result } from './schema-problems.ts'
import { isInt64, isJsonInteger, types } from './schema-type-check.ts'
import type { JsonSchemaProps } from './types.ts'

const INTEGER = /^-?\d+$/

/** Returns an error message if a number does not fit the schema's type and format. */
function outOfRange(
  value: number | bigint,
  type: string,
  format: string,
  prefix: string,
  path: string,
): string | undefined {
  let fits = true
  if (type === 'integer') {
    const text = String(value)
    const integer = INTEGER.test(text) ? int64(BigInt(text)) : undefined
    fits = format === 'int32' ? Number(integer) === (Number(integer) | 0) : integer !== undefined
  } else if (format === 'float') fits = Number.isFinite(Math.fround(Number(value)))
  if (fits) return undefined
  if (format !== '') return `${prefix} value must be of type ${type} with format ${format} in ${path}`
  return `${prefix} value must be of type ${type} (default format) in ${path}`
}

/** Validates a number against a schema's bounds, `multipleOf` and format. */
export function validateNumber(
  schema: JsonSchemaProps,
  path: string,
  value: number | bigint,
  format: string,
  result: Result,
): void {
  const wanted = types(schema)
  const type = wanted.length === 1 && (wanted[0] === 'integer' || wanted[0] === 'number') ? wanted[0] : ''
  const numberFormat = type === '' ? '' : format
  const integer = isInt64(value)
  const range = (number: number | bigint, prefix: string): boolean => {
    const message = outOfRange(number, type, numberFormat, prefix, path)
    if (message !== undefined) result.add({ name: undefined, code: 'other', message })
    return message === undefined
  }
  const add = (message: string, bad: unknown = value): void => {
    result.add({ name: path, code: 'other', message, value: bad })
  }
  range(value, 'Checked')
  if (schema.multipleOf !== undefined) {
    const native = range(schema.multipleOf, 'MultipleOf') && integer
    const factor = native ? Math.trunc(schema.multipleOf) : schema.multipleOf
    if (factor <= 0)
      add(`factor MultipleOf declared for ${path} must be positive: ${shownBound(factor, native)}`, factor)
    else if (!(native ? isMultiple(value, factor) : isFloatMultiple(Number(value), factor))) {
      add(`${path} in body should be a multiple of ${shownBound(factor, native)}`)
    }
  }
  if (schema.minimum !== undefined) {
    const native = range(schema.minimum, 'Minimum boundary') && integer
    const minimum = native ? Math.trunc(schema.minimum) : schema.minimum
    const exclusive = schema.exclusiveMinimum === true
    if (exclusive ? value <= minimum : value < minimum) {
      add(`${path} in body should be greater than ${exclusive ? '' : 'or equal to '}${shownBound(minimum, native)}`)
    }
  }
  if (schema.maximum !== undefined) {
    const native = range(schema.maximum, 'Maximum boundary') && integer
    const maximum = native ? Math.trunc(schema.maximum) : schema.maximum
    const exclusive = schema.exclusiveMaximum === true
    if (exclusive ? value >= maximum : value > maximum) {
      add(`${path} in body should be less than ${exclusive ? '' : 'or equal to '}${shownBound(maximum, native)}`)
    }
  }
  result.matches++
}

/**
 * Formats a `minimum`, `maximum` or `multipleOf` for an error message. `native` selects Go's integer format instead of
 * its float format.
 */
function shownBound(bound: number, native: boolean): string {
  return native ? String(BigInt(bound)) : goFloat(bound)
}

function isMultiple(value: number | bigint, factor: number): boolean {
  return typeof value === 'bigint' ? value % BigInt(factor) === 0n : value % factor === 0
}

function isFloatMultiple(value: number, factor: number): boolean {
  return isJsonInteger(factor < 1 ? (1 / factor) * value : value / factor)
}

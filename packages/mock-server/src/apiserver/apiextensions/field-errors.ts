import * as core from '@freshread/core/apiserver'
import type { FieldError } from '@freshread/core/apiserver'
import { goMapJSON } from '../../lib/go/text.ts'

/** The path of a field as errors print it. {@link nilPath} means that there is no field (`field.Path(nil)`). */
export type FieldPath = string

/** The empty path. Errors print it as `<nil>`, and it adds no prefix to the path of a child. */
export const nilPath: FieldPath = ''

export function child(path: FieldPath, ...names: readonly string[]): FieldPath {
  const below = names.join('.')
  return path === nilPath ? below : `${path}.${below}`
}

export function index(path: FieldPath, i: number): FieldPath {
  return `${path}[${i}]`
}

export function key(path: FieldPath, name: string): FieldPath {
  return `${path}[${name}]`
}

function printed(path: FieldPath): string {
  return path === nilPath ? '<nil>' : path
}

/**
 * Caches the formatted form of objects and lists. A list with thousands of items can cause one error per item, and each
 * of those errors prints the whole list.
 */
const printedValues = new WeakMap<object, core.PrintedValue>()

/** Formats an object or a list for an error message, with sorted keys, as Go prints maps. */
function shown(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof core.PrintedValue) return value
  return printedValues.getOrInsertComputed(value, () => new core.PrintedValue(goMapJSON(value)))
}

export function required(path: FieldPath, detail = ''): FieldError {
  return core.required(printed(path), detail)
}

export function invalid(path: FieldPath, value: unknown, detail: string): FieldError {
  return core.invalid(printed(path), shown(value), detail)
}

export function typeInvalid(path: FieldPath, value: unknown, detail: string): FieldError {
  return core.typeInvalid(printed(path), shown(value), detail)
}

export function forbidden(path: FieldPath, detail: string): FieldError {
  return core.forbidden(printed(path), detail)
}

export function duplicate(path: FieldPath, value: unknown): FieldError {
  return core.duplicate(printed(path), shown(value))
}

export function notSupported(path: FieldPath, value: unknown, supported: readonly string[]): FieldError {
  return core.notSupported(printed(path), shown(value), supported)
}

export function tooLong(path: FieldPath, maxLength: number): FieldError {
  return core.tooLong(printed(path), maxLength)
}

export function tooShort(path: FieldPath, minLength: number): FieldError {
  return core.tooShort(printed(path), minLength)
}

export function tooFew(path: FieldPath, actual: number, min: number): FieldError {
  return core.tooFew(printed(path), actual, min)
}

export function tooMany(path: FieldPath, actual: number, max: number): FieldError {
  return core.tooMany(printed(path), actual, max)
}

export function internalError(path: FieldPath, message: string): FieldError {
  return core.internalFieldError(printed(path), message)
}

/** Checks that a required value is one of `accepted`. */
export function oneOf(path: FieldPath, value: string, accepted: readonly string[]): FieldError[] {
  if (value === '') return [required(path)]
  return accepted.includes(value) ? [] : [notSupported(path, value, accepted)]
}

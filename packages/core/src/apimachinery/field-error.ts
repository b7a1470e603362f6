import { goNumber, goQuote } from './go-text.ts'
import { goJSON } from './json.ts'
import { isStackOverflow } from './thrown.ts'

/** What is wrong with a field (`apimachinery: pkg/util/validation/field/errors.go`), by the reason its cause carries on the wire. */
export type FieldErrorType =
  | 'FieldValueRequired'
  | 'FieldValueInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueDuplicate'
  | 'FieldValueNotFound'
  | 'FieldValueTooLong'
  | 'FieldValueTooShort'
  | 'FieldValueTooMany'
  | 'FieldValueTooFew'
  | 'FieldValueTypeInvalid'
  | 'InternalError'

/** One validation error; {@link FieldError.body} is the text without the field, {@link FieldError.message} the one with it. */
export interface FieldError {
  readonly type: FieldErrorType
  readonly field: string
  readonly body: string
  readonly message: string
  /** See {@link declared}. */
  readonly declared: boolean
}

const typeText: Readonly<Record<FieldErrorType, string>> = {
  FieldValueRequired: 'Required value',
  FieldValueInvalid: 'Invalid value',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueForbidden: 'Forbidden',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueNotFound: 'Not found',
  FieldValueTooLong: 'Too long',
  FieldValueTooShort: 'Too short',
  FieldValueTooMany: 'Too many',
  FieldValueTooFew: 'Too few',
  FieldValueTypeInvalid: 'Invalid value',
  InternalError: 'Internal error',
}

/** Pass this as an error's value to omit the value from the message. */
export const omitValue: unique symbol = Symbol('omitValue')

/** An error value that is printed verbatim, for values that Go formats differently from `JSON.stringify`. */
export class PrintedValue {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

/**
 * The error as `field: Type text: value: detail`; value and detail may be missing. Strings are quoted,
 * numbers and booleans printed, all else is shown as JSON.
 *
 * Texts are made when they are read: an object with ten thousand mistakes, each of which shows a long list, has
 * ten thousand errors and few that anybody is told.
 */
class LazyFieldError implements FieldError {
  readonly type: FieldErrorType
  readonly field: string
  declared = false
  readonly #value: unknown
  readonly #detail: string

  constructor(type: FieldErrorType, field: string, value: unknown, detail: string) {
    this.type = type
    this.field = field
    this.#value = value
    this.#detail = detail
  }

  get body(): string {
    const value = this.#value === omitValue ? '' : `: ${printValue(this.#value)}`
    return `${typeText[this.type]}${value}${this.#detail === '' ? '' : `: ${this.#detail}`}`
  }

  get message(): string {
    return `${this.field}: ${this.body}`
  }
}

function fieldError(type: FieldErrorType, field: string, value: unknown, detail: string): FieldError {
  if (isEnough()) return untold
  const error = new LazyFieldError(type, field, value, detail)
  made?.push(error)
  return error
}

function isEnough(): boolean {
  return made !== undefined && made.length >= MOST_ERRORS
}

/** However short their texts are, nobody is told of more: see `MAX_ERROR_TEXT`. */
const MOST_ERRORS = 50_000
/** Those that the validation under way has made, and may have thrown away. */
let made: FieldError[] | undefined

/** Stands for every error beyond {@link MOST_ERRORS}: of a million wrong items, each is one, and none takes memory. */
export const untold: FieldError = new LazyFieldError('InternalError', '', omitValue, 'more errors')

/** Runs a validation and returns its errors. Those beyond the reporting limit are placeholders. */
export function errorsOf(validate: () => readonly FieldError[]): readonly FieldError[] {
  const outer = made
  const own: FieldError[] = []
  made = own
  try {
    return validate()
  } catch (error) {
    // A list of so many errors does not fit onto the stack as arguments.
    if (own.length === MOST_ERRORS && isStackOverflow(error)) return own
    throw error
  } finally {
    made = outer
  }
}

/**
 * Marks an error as coming from declarative validation, which is reported after all other errors
 * (`apiserver: pkg/registry/rest/validate.go`).
 */
export function declared(error: FieldError): FieldError {
  if (error !== untold) (error as LazyFieldError).declared = true
  return error
}

/** The errors in the order in which they are told. */
export function inOrderOfTelling(errors: readonly FieldError[]): readonly FieldError[] {
  const last = errors.filter((error) => error.declared)
  return last.length === 0 ? errors : [...errors.filter((error) => !error.declared), ...last]
}

function printValue(value: unknown): string {
  if (typeof value === 'string') return goQuote(value)
  if (typeof value === 'number') return goNumber(value)
  if (typeof value === 'bigint') return String(value)
  if (value instanceof PrintedValue) return value.text
  return goJSON(value)
}

/** A required value is missing. */
export function required(field: string, detail: string): FieldError {
  return fieldError('FieldValueRequired', field, omitValue, detail)
}

/** The value is malformed. */
export function invalid(field: string, value: unknown, detail: string): FieldError {
  return fieldError('FieldValueInvalid', field, value, detail)
}

/** The value's type does not match the schema. */
export function typeInvalid(field: string, value: unknown, detail: string): FieldError {
  return fieldError('FieldValueTypeInvalid', field, value, detail)
}

/** The value is not one of `validValues`, which the message lists in order. */
export function notSupported(field: string, value: unknown, validValues: readonly string[] = []): FieldError {
  if (isEnough()) return untold
  const detail = validValues.length === 0 ? '' : `supported values: ${validValues.map(goQuote).join(', ')}`
  return fieldError('FieldValueNotSupported', field, value, detail)
}

/** The value is well-formed, but not allowed in this context. */
export function forbidden(field: string, detail: string): FieldError {
  return fieldError('FieldValueForbidden', field, omitValue, detail)
}

/** A value that must be unique is repeated. */
export function duplicate(field: string, value: unknown, detail = ''): FieldError {
  return fieldError('FieldValueDuplicate', field, value, detail)
}

/** The value refers to something that does not exist. */
export function notFound(field: string, value: unknown): FieldError {
  return fieldError('FieldValueNotFound', field, value, '')
}

/** The value exceeds `maxLength` bytes. The message omits a negative maximum. */
export function tooLong(field: string, maxLength: number): FieldError {
  return fieldError('FieldValueTooLong', field, omitValue, atMost(maxLength, 'byte'))
}

/** The value exceeds `maxLength` characters. The message omits a negative maximum. */
export function tooLongCharacters(field: string, maxLength: number): FieldError {
  return fieldError('FieldValueTooLong', field, omitValue, atMost(maxLength, 'character'))
}

function atMost(length: number, unit: string): string {
  return length < 0 ? 'value is too long' : `may not be more than ${length} ${plural(length, unit)}`
}

/** The value has fewer than `minLength` characters; a negative minimum is not named. */
export function tooShort(field: string, minLength: number): FieldError {
  const detail =
    minLength < 0 ? 'value is too short' : `must be at least ${minLength} ${plural(minLength, 'character')}`
  return fieldError('FieldValueTooShort', field, omitValue, detail)
}

/** The list exceeds `maxQuantity` items. The message omits negative numbers. */
export function tooMany(field: string, actualQuantity: number, maxQuantity: number): FieldError {
  const detail =
    maxQuantity < 0 ? 'has too many items' : `must have at most ${maxQuantity} ${plural(maxQuantity, 'item')}`
  return fieldError('FieldValueTooMany', field, actualQuantity < 0 ? omitValue : actualQuantity, detail)
}

/** The list has fewer than `minQuantity` items. A negative minimum is not named. */
export function tooFew(field: string, actualQuantity: number, minQuantity: number): FieldError {
  const detail =
    minQuantity < 0 ? 'has too few items' : `must have at least ${minQuantity} ${plural(minQuantity, 'item')}`
  return fieldError('FieldValueTooFew', field, actualQuantity, detail)
}

function plural(count: number, unit: string): string {
  return count === 1 ? unit : unit + 's'
}

/** Validation failed for a reason unrelated to the value. */
export function internalFieldError(field: string, error: Error | string): FieldError {
  return fieldError('InternalError', field, omitValue, typeof error === 'string' ? error : error.message)
}

/**
 * Joins distinct error messages, in brackets if there are several (`apimachinery: pkg/util/errors: aggregate.Error`).
 */
export function aggregateMessage(messages: readonly string[]): string {
  const unique = [...new Set(messages)]
  return unique.length === 1 ? unique[0]! : unique.length === 0 ? '' : `[${unique.join(', ')}]`
}

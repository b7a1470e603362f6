import { goNumber, goQuote } from './go-text.ts'
import { goJSON } from './json.ts'
import { isStackOverflow } from './thrown.ts'

/**
 * The type of a field error, which is sent as the `reason` of its cause
 * (`apimachinery: pkg/util/validation/field/errors.go`).
 */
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

/** One validation error. {@link FieldError.message} includes the field's path, and {@link FieldError.body} does not. */
export interface FieldError {
  readonly type: FieldErrorType
  readonly field: string
  readonly body: string
  readonly message: string
  /** Whether the error comes from declarative validation. See {@link declared}. */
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
 * Formats an error as `field: Type text: value: detail`, where the value and the detail are optional. Strings are
 * quoted, and other values are printed as Go prints numbers or JSON.
 *
 * The message is built only when it is read. An object can have 10,000 errors that each print a long list, and only a
 * few of them are reported.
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
  if (isAtErrorLimit()) return omittedError
  const error = new LazyFieldError(type, field, value, detail)
  createdErrors?.push(error)
  return error
}

function isAtErrorLimit(): boolean {
  return createdErrors !== undefined && createdErrors.length >= MAX_ERRORS
}

/**
 * The maximum number of errors that one validation creates. Further errors would never be reported, because even short
 * messages would exceed `MAX_ERROR_TEXT` in total.
 */
const MAX_ERRORS = 50_000
/** All errors created during the current `errorsOf` call, including any that the validator does not return. */
let createdErrors: FieldError[] | undefined

/** A shared placeholder for every error beyond {@link MAX_ERRORS}, so that a million invalid items use no extra memory. */
export const omittedError: FieldError = new LazyFieldError('InternalError', '', omitValue, 'more errors')

/** Runs a validation and returns its errors. Each error after the first `MAX_ERRORS` is {@link omittedError}. */
export function errorsOf(validate: () => readonly FieldError[]): readonly FieldError[] {
  const outer = createdErrors
  const own: FieldError[] = []
  createdErrors = own
  try {
    return validate()
  } catch (error) {
    // A validator that spreads a huge error list into a call overflows the stack. Return the errors created so far.
    if (own.length === MAX_ERRORS && isStackOverflow(error)) return own
    throw error
  } finally {
    createdErrors = outer
  }
}

/**
 * Marks an error as coming from declarative validation, which is reported after all other errors
 * (`apiserver: pkg/registry/rest/validate.go`).
 */
export function declared(error: FieldError): FieldError {
  if (error !== omittedError) (error as LazyFieldError).declared = true
  return error
}

/** Returns the errors in reporting order, with those from declarative validation last. */
export function inReportingOrder(errors: readonly FieldError[]): readonly FieldError[] {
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
  if (isAtErrorLimit()) return omittedError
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

/** The value has fewer than `minLength` characters. The message omits a negative minimum. */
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

/** The list has fewer than `minQuantity` items. The message omits a negative minimum. */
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

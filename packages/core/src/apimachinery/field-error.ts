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
  | 'FieldValueTooMany'
  | 'FieldValueTooShort'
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
  FieldValueTooMany: 'Too many',
  FieldValueTooShort: 'Too short',
  FieldValueTooFew: 'Too few',
  FieldValueTypeInvalid: 'Invalid value',
  InternalError: 'Internal error',
}

/** Pass this as an error's value to omit the value from the message. */
export const omitValue: unique symbol = Symbol('omitValue')

/**
 * Wraps text that a field error prints verbatim as its value. Use it when Go prints a value differently from
 * `JSON.stringify`.
 */
export class PrintedValue {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

/**
 * A field error whose message has the form `<field>: <type>: <value>: <detail>`. The value and the detail are optional.
 * A string value is quoted, a number is printed as in Go, and any other value is printed as JSON.
 *
 * The message is built only when it is read, because an object can have 10,000 errors with long messages, and only a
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
 * The maximum number of errors that one validation creates. This many messages, even short ones, already exceed
 * `MAX_ERROR_TEXT`, so further errors would never be reported.
 */
const MAX_ERRORS = 50_000
/** All errors created during the current `errorsOf` call, including any that the validator does not return. */
let createdErrors: FieldError[] | undefined

/**
 * The placeholder that replaces every error after the first {@link MAX_ERRORS}. Sharing one object keeps memory use low
 * when a list has a million invalid items.
 */
export const omittedError: FieldError = new LazyFieldError('InternalError', '', omitValue, 'more errors')

/** Runs a validation and returns its errors. Errors after the first `MAX_ERRORS` are replaced by {@link omittedError}. */
export function errorsOf(validate: () => readonly FieldError[]): readonly FieldError[] {
  const outer = createdErrors
  const own: FieldError[] = []
  createdErrors = own
  try {
    return validate()
  } catch (error) {
    // `push(...errors)` overflows the stack on a huge list. If the validator has already created `MAX_ERRORS` errors,
    // return those.
    if (own.length === MAX_ERRORS && isStackOverflow(error)) return own
    throw error
  } finally {
    createdErrors = outer
  }
}

/**
 * Marks an error as coming from declarative validation. Such errors are reported after all other errors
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

/** Creates the error for a required value that is missing. */
export function required(field: string, detail: string): FieldError {
  return fieldError('FieldValueRequired', field, omitValue, detail)
}

/** Creates the error for a malformed value. */
export function invalid(field: string, value: unknown, detail: string): FieldError {
  return fieldError('FieldValueInvalid', field, value, detail)
}

/** Creates the error for a value whose type does not match the schema. */
export function typeInvalid(field: string, value: unknown, detail: string): FieldError {
  return fieldError('FieldValueTypeInvalid', field, value, detail)
}

/**
 * Creates the error for a value that is not one of `validValues`. The message lists the valid values in the given
 * order.
 */
export function notSupported(field: string, value: unknown, validValues: readonly string[] = []): FieldError {
  if (isAtErrorLimit()) return omittedError
  const detail = validValues.length === 0 ? '' : `supported values: ${validValues.map(goQuote).join(', ')}`
  return fieldError('FieldValueNotSupported', field, value, detail)
}

/** Creates the error for a value that is well-formed, but not allowed in this context. */
export function forbidden(field: string, detail: string): FieldError {
  return fieldError('FieldValueForbidden', field, omitValue, detail)
}

/** Creates the error for a repeated value that must be unique. */
export function duplicate(field: string, value: unknown, detail = ''): FieldError {
  return fieldError('FieldValueDuplicate', field, value, detail)
}

/** Creates the error for a reference to something that does not exist. */
export function notFound(field: string, value: unknown): FieldError {
  return fieldError('FieldValueNotFound', field, value, '')
}

/** Creates the error for a value longer than `maxLength` bytes. If `maxLength` is negative, the message gives no limit. */
export function tooLong(field: string, maxLength: number): FieldError {
  return fieldError('FieldValueTooLong', field, omitValue, atMost(maxLength, 'byte'))
}

/**
 * Creates the error for a value longer than `maxLength` characters. If `maxLength` is negative, the message gives no
 * limit.
 */
export function tooLongCharacters(field: string, maxLength: number): FieldError {
  return fieldError('FieldValueTooLong', field, omitValue, atMost(maxLength, 'character'))
}

function atMost(length: number, unit: string): string {
  return length < 0 ? 'value is too long' : `may not be more than ${length} ${plural(length, unit)}`
}

/**
 * Creates the error for a list with more than `maxQuantity` items. Pass a negative number for either quantity to leave
 * it out of the message.
 */
export function tooMany(field: string, actualQuantity: number, maxQuantity: number): FieldError {
  const detail =
    maxQuantity < 0 ? 'has too many items' : `must have at most ${maxQuantity} ${plural(maxQuantity, 'item')}`
  return fieldError('FieldValueTooMany', field, actualQuantity < 0 ? omitValue : actualQuantity, detail)
}

/** Creates the error for a value shorter than `minLength` characters. */
export function tooShort(field: string, minLength: number): FieldError {
  return fieldError(
    'FieldValueTooShort',
    field,
    omitValue,
    `must be at least ${minLength} ${plural(minLength, 'character')}`,
  )
}

/** Creates the error for a list or map with fewer than `minQuantity` items. */
export function tooFew(field: string, actualQuantity: number, minQuantity: number): FieldError {
  return fieldError(
    'FieldValueTooFew',
    field,
    actualQuantity,
    `must have at least ${minQuantity} ${plural(minQuantity, 'item')}`,
  )
}

function plural(count: number, unit: string): string {
  return count === 1 ? unit : unit + 's'
}

/** Creates the error for a validation that failed for an internal reason, unrelated to the field's value. */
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

import { declared, forbidden, invalid, notSupported, required, type FieldError } from '@freshread/core/apiserver'
import { internalValue } from '../../../lib/go/internal-value.ts'
import { semanticEqual } from '../../resources/fields.ts'
import { Quantity } from '../../../lib/go/quantity.ts'
import { isPercent, isPortName, isPortNumber } from '../../../lib/validation/names.ts'

/** The error message for a change to an immutable field. */
export const IMMUTABLE = 'field is immutable'
const NEGATIVE = 'must be greater than or equal to 0'

export function nonNegative(path: string, value: number | bigint | undefined): FieldError[] {
  return value !== undefined && value < 0 ? [invalid(path, value, NEGATIVE)] : []
}

export function positive(path: string, value: number): FieldError[] {
  return value <= 0 ? [invalid(path, value, 'must be greater than zero')] : []
}

export function nonNegativeQuantity(path: string, text: string): FieldError[] {
  return Quantity.parse(text).nano < 0n ? [invalid(path, text, NEGATIVE)] : []
}

/** Validates a required enum value. The error lists the supported values in the given order. */
export function oneOf(path: string, value: string, supported: readonly string[]): FieldError[] {
  if (value === '') return [required(path, '')]
  return supported.includes(value) ? [] : [notSupported(path, value, supported)]
}

/** Rejects a change to an immutable field (`ValidateImmutableField`). */
export function immutable(path: string, value: unknown, current: unknown): FieldError[] {
  return semanticEqual(value, current) ? [] : [invalid(path, value ?? null, IMMUTABLE)]
}

/** Rejects a change to an immutable field. Like upstream's declarative validation, it omits the value from the error. */
export function declaredImmutable(path: string, value: unknown, current: unknown): FieldError[] {
  return semanticEqual(value, current) ? [] : [declared(invalid(path, null, IMMUTABLE))]
}

/**
 * Adds the errors of {@link declaredImmutable} to an object's other `errors`. Of a changed field's other declarative
 * checks, upstream runs only the one for a missing value.
 */
export function withImmutable(changed: readonly FieldError[], errors: readonly FieldError[]): FieldError[] {
  const isSkipped = (error: FieldError): boolean =>
    error.declared && error.type !== 'FieldValueRequired' && changed.some(({ field }) => field === error.field)
  return [...changed, ...errors.filter((error) => !isSkipped(error))]
}

/** Rejects a change to an immutable field. The error prints the value as the internal Go type `type`. */
export function immutableInternal(path: string, type: string, value: unknown, current: unknown): FieldError[] {
  return semanticEqual(value, current) ? [] : [invalid(path, internalValue(type, value), IMMUTABLE)]
}

/** Validates a port number or port name. */
export function portNumberOrName(path: string, port: unknown): FieldError[] {
  const texts = typeof port === 'number' ? isPortNumber(port) : isPortName(String(port ?? ''))
  return texts.map((text) => invalid(path, port, text))
}

/** Validates a non-negative integer or percentage (`apis/apps/validation: ValidatePositiveIntOrPercent`). */
export function intOrPercent(path: string, value: unknown): FieldError[] {
  if (typeof value === 'string') return isPercent(value).map((text) => invalid(path, value, text))
  return typeof value === 'number' ? nonNegative(path, value) : []
}

/** Rejects a percentage above 100%. */
export function notAboveHundredPercent(path: string, value: unknown): FieldError[] {
  if (typeof value !== 'string' || isPercent(value).length > 0) return []
  return Number(value.slice(0, -1)) > 100 ? [invalid(path, value, 'must not be greater than 100%')] : []
}

/** Returns the numeric part of an integer or percentage, such as 25 for `25%`. */
export function intOrPercentValue(value: unknown): number {
  if (typeof value === 'number') return value
  const digits = /^([+-]?\d+)%?$/.exec(String(value ?? ''))?.[1]
  return Number(digits ?? 0)
}

/** The error for a union that has more than one member set. */
export function moreThanOne(path: string, what: string): FieldError {
  return forbidden(path, `may not specify more than 1 ${what}`)
}

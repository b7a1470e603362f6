import { invalid, type FieldError } from '@freshread/core/apiserver'
import { numberAt, type Fields } from '../../resources/fields.ts'
import { nonNegative } from './common.ts'

/** Validates that the named status counters are not negative. */
export function counts(status: Fields | undefined, names: readonly string[]): FieldError[] {
  return names.flatMap((name) => nonNegative(`status.${name}`, numberAt(status, name)))
}

/**
 * Validates that the named status counters do not exceed the status counter named by `limit`. `text` is the error
 * message.
 */
export function notAbove(
  status: Fields | undefined,
  names: readonly string[],
  limit: string,
  text: string,
): FieldError[] {
  const most = numberAt(status, limit) ?? 0
  return names.flatMap((name) => {
    const value = numberAt(status, name) ?? 0
    return value > most ? [invalid(`status.${name}`, value, text)] : []
  })
}

/** Rejects a decrease of `status.collisionCount`. */
export function collisionCount(status: Fields | undefined, current: Fields | undefined): FieldError[] {
  const value = numberAt(status, 'collisionCount')
  const before = numberAt(current, 'collisionCount')
  if (before === undefined || (value !== undefined && value >= before)) return []
  return [invalid('status.collisionCount', value ?? 0, 'cannot be decremented')]
}

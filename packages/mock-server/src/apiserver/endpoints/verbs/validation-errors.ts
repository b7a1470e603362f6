import { MAX_ERROR_TEXT, type FieldError } from '@freshread/core/apiserver'
import type { Strategy } from '../../resources/strategy.ts'

/**
 * Removes the duplicate errors that arise when a field is validated twice, unless the strategy sets `repeatsErrors`.
 * Once the messages total more than `MAX_ERROR_TEXT` characters, the remaining errors are kept without comparison.
 */
export function withoutDuplicates(errors: readonly FieldError[], { repeatsErrors }: Strategy): FieldError[] {
  if (repeatsErrors === true) return [...errors]
  const seen = new Set<string>()
  let length = 0
  return errors.filter((error) => {
    if (length > MAX_ERROR_TEXT) return true
    const key = `${error.type} ${error.message}`
    length += key.length
    return !seen.has(key) && seen.add(key)
  })
}

import { MAX_ERROR_TEXT, type FieldError } from '@freshread/core/apiserver'
import type { Strategy } from '../../resources/strategy.ts'

/**
 * Some things are looked at more than once; what is wrong with them is told once, unless the kind says otherwise.
 * Errors that are too many to be told are not looked at.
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

import { invalid, tooLong, utf8Length, type FieldError } from '@freshread/core/apiserver'

const MAX_FIELD_MANAGER_LENGTH = 128

/** `apimachinery: pkg/apis/meta/v1/validation: ValidateFieldManager`; positions count bytes. */
export function validateFieldManager(manager: string, field: string): FieldError[] {
  if (manager.length <= MAX_FIELD_MANAGER_LENGTH && PLAIN.test(manager)) return []
  const errors: FieldError[] = []
  if (utf8Length(manager) > MAX_FIELD_MANAGER_LENGTH) errors.push(tooLong(field, MAX_FIELD_MANAGER_LENGTH))
  let position = 0
  for (const char of manager) {
    if (!isPrint(char)) {
      errors.push(invalid(field, manager, `invalid character ${codePoint(char)} (at position ${position})`))
    }
    position += utf8Length(char)
  }
  return errors
}

/** Needs no look at each character. */
const PLAIN = /^[ -~]*$/
const isPrint = (char: string): boolean => /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u.test(char)

/** Go's `%#U`: the code point, and the character if it can be shown. */
function codePoint(char: string): string {
  const hex = char.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
  return isPrint(char) ? `U+${hex} '${char}'` : `U+${hex}`
}

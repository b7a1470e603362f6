import { invalid, tooLong, utf8Length, type FieldError } from '@freshread/core/apiserver'

const MAX_FIELD_MANAGER_LENGTH = 128

/**
 * Validates a field manager's name (`apimachinery: pkg/apis/meta/v1/validation: ValidateFieldManager`). An error reports
 * the position of an invalid character as a byte offset.
 */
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

/** Matches a name that has only printable ASCII characters, and therefore needs no per-character check. */
const PLAIN = /^[ -~]*$/
const isPrint = (char: string): boolean => /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u.test(char)

/** Formats like Go's `%#U`: the code point, followed by the character if it is printable. */
function codePoint(char: string): string {
  const hex = char.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
  return isPrint(char) ? `U+${hex} '${char}'` : `U+${hex}`
}

/*
 * Validation of names, label keys and label values (`apimachinery: pkg/api/validate/content`). Each check returns
 * upstream's error messages, or an empty list for a valid value.
 */

const encoder = new TextEncoder()

/** Returns the length in UTF-8 bytes, because Kubernetes measures its length limits in bytes. */
export function utf8Length(text: string): number {
  for (let i = 0; i < text.length; i++) {
    if (text.charCodeAt(i) >= 0x80) return encoder.encode(text).length
  }
  return text.length
}

/** The message for a name, label key or label value that exceeds `length` bytes. */
export function maxLengthError(length: number): string {
  return `must be no more than ${length} bytes`
}

/** Formats a regular expression validation error exactly as upstream does, including its spacing. */
export function regexError(message: string, regex: string, ...examples: string[]): string {
  if (examples.length === 0) return `${message} (regex used for validation is '${regex}')`
  const shown = examples.map((example) => `'${example}', `).join(' or ')
  return `${message} (e.g. ${shown}regex used for validation is '${regex}')`
}

const labelNameFormat = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'
const labelNameMessage =
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character"
const labelName = new RegExp(`^${labelNameFormat}$`)
const labelNameError = regexError(labelNameMessage, labelNameFormat, 'MyName', 'my.name', '123-abc')

const labelValueError = regexError(
  `a valid label must be an empty string or ${labelNameMessage.slice('must '.length)}`,
  `(${labelNameFormat})?`,
  'MyValue',
  'my_value',
  '12345',
)

/**
 * Whether `value` is a valid label name without a prefix. This is a fast path: nearly all label keys and values pass
 * this check, and can skip the full validation.
 */
function isShortName(value: string): boolean {
  return value.length <= 63 && labelName.test(value)
}

const dns1123LabelFormat = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'
const dns1123SubdomainFormat = `${dns1123LabelFormat}(\\.${dns1123LabelFormat})*`
const dns1123Subdomain = new RegExp(`^${dns1123SubdomainFormat}$`)

/** Validates a lowercase RFC 1123 subdomain, the format of most object names, and returns the errors. */
export function isDNS1123Subdomain(value: string): string[] {
  const errors: string[] = []
  if (utf8Length(value) > 253) errors.push(maxLengthError(253))
  if (!dns1123Subdomain.test(value)) {
    const message =
      "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character"
    errors.push(regexError(message, dns1123SubdomainFormat, 'example.com'))
  }
  return errors
}

/** Validates a label or annotation key (`name` or `subdomain/name`), and returns the errors. */
export function isLabelKey(value: string): string[] {
  const slash = value.indexOf('/')
  if (slash < 0 && isShortName(value)) return []
  const errors: string[] = []
  if (slash !== value.lastIndexOf('/')) {
    return [
      `a valid label key ${labelNameError} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ]
  }
  const name = value.slice(slash + 1)
  if (slash >= 0) {
    const prefix = value.slice(0, slash)
    if (prefix === '') errors.push('prefix part must be non-empty')
    else errors.push(...isDNS1123Subdomain(prefix).map((error) => `prefix part ${error}`))
  }
  if (name === '') errors.push('name part must be non-empty')
  else if (utf8Length(name) > 63) errors.push(`name part ${maxLengthError(63)}`)
  if (!labelName.test(name)) errors.push(`name part ${labelNameError}`)
  return errors
}

/** Validates a label value, which may be empty, and returns the errors. */
export function isLabelValue(value: string): string[] {
  if (value === '' || isShortName(value)) return []
  const errors: string[] = []
  if (utf8Length(value) > 63) errors.push(maxLengthError(63))
  if (!labelName.test(value)) errors.push(labelValueError)
  return errors
}

import type { KubeObject } from '@freshread/core'
import {
  declared,
  invalid,
  isLabelKey,
  regexError,
  required,
  utf8Length,
  type FieldError,
} from '@freshread/core/apiserver'

/*
 * Validation of names and numbers (`apimachinery: pkg/util/validation/validation.go`). Each check returns its error
 * messages, or an empty list for a valid value.
 *
 * Length limits count bytes. To match upstream, the length errors in this module still say "characters". The length
 * errors for label keys and values say "bytes".
 */

/** Validates a string, and returns the error messages. */
export type Check = (value: string) => readonly string[]

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'
const SUBDOMAIN = `${LABEL}(\\.${LABEL})*`
const LABEL_UNDERSCORE = '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?'
const SUBDOMAIN_UNDERSCORE = `${LABEL_UNDERSCORE}(\\.${LABEL_UNDERSCORE})*`
const DNS1035 = '[a-z]([-a-z0-9]*[a-z0-9])?'
const SUBDOMAIN_END = 'and must start and end with an alphanumeric character'

const labelPattern = whole(LABEL)
const subdomainPattern = whole(SUBDOMAIN)
const subdomainUnderscorePattern = whole(SUBDOMAIN_UNDERSCORE)
const dns1035Pattern = whole(DNS1035)
const wildcardPattern = whole(`\\*\\.${SUBDOMAIN}`)

function whole(pattern: string): RegExp {
  return new RegExp(`^${pattern}$`)
}

function atMost(value: string, limit: number): string[] {
  return utf8Length(value) > limit ? [`must be no more than ${limit} characters`] : []
}

export function isDNSLabel(value: string): string[] {
  const errors = atMost(value, 63)
  if (labelPattern.test(value)) return errors
  if (subdomainPattern.test(value)) return [...errors, 'must not contain dots']
  const text = `a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', ${SUBDOMAIN_END}`
  return [...errors, regexError(text, LABEL, 'my-name', '123-abc')]
}

export function isDNSSubdomain(value: string): string[] {
  const errors = atMost(value, 253)
  if (subdomainPattern.test(value)) return errors
  const text = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', ${SUBDOMAIN_END}`
  return [...errors, regexError(text, SUBDOMAIN, 'example.com')]
}

/** Validates a DNS subdomain that may contain uppercase letters (`apimachinery: pkg/api/validate: LongNameCaseless`). */
export function isCaselessSubdomain(value: string): string[] {
  const errors = atMost(value, 253)
  if (subdomainPattern.test(value.toLowerCase())) return errors
  const text = `an RFC 1123 subdomain must consist of alphanumeric characters, '-' or '.', ${SUBDOMAIN_END}`
  return [...errors, regexError(text, SUBDOMAIN, 'Example.com')]
}

export function isCIdentifier(value: string): string[] {
  if (/^[A-Za-z_][A-Za-z0-9_]*$/.test(value)) return []
  const text =
    "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_'"
  return [regexError(text, '[A-Za-z_][A-Za-z0-9_]*', 'my_name', 'MY_NAME', 'MyName')]
}

export function isDNSSubdomainWithUnderscore(value: string): string[] {
  const errors = atMost(value, 253)
  if (subdomainUnderscorePattern.test(value)) return errors
  const text = `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', ${SUBDOMAIN_END}`
  return [...errors, regexError(text, SUBDOMAIN_UNDERSCORE, 'example.com')]
}

export function isWildcardSubdomain(value: string): string[] {
  const errors = atMost(value, 253)
  if (wildcardPattern.test(value)) return errors
  const text =
    "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character"
  return [...errors, regexError(text, `\\*\\.${SUBDOMAIN}`, '*.example.com')]
}

export function isDNS1035Label(value: string): string[] {
  const errors = atMost(value, 63)
  if (dns1035Pattern.test(value)) return errors
  const text =
    "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character"
  return [...errors, regexError(text, DNS1035, 'my-name', 'abc-123')]
}

/**
 * Validates that a name can be used as a URL path segment. Every object name must pass this check
 * (`apimachinery: pkg/api/validation/path`).
 */
export function isPathSegmentName(value: string): string[] {
  if (value === '.' || value === '..') return [`may not be '${value}'`]
  return isPathSegmentPrefix(value)
}

/** Validates a prefix of a path segment name, such as a `generateName`. */
export function isPathSegmentPrefix(value: string): string[] {
  return [...'/%'].filter((char) => value.includes(char)).map((char) => `may not contain '${char}'`)
}

/**
 * A name prefix may end in a dash, but a full name may not. To validate a prefix as a full name, this replaces the
 * trailing dash and the character before it with `a` (`apimachinery: pkg/api/validation: maskTrailingDash`).
 */
export function maskTrailingDash(name: string): string {
  return name.length > 1 && name.endsWith('-') ? `${name.slice(0, -2)}a` : name
}

export function isPortName(value: string): string[] {
  const errors = atMost(value, 15)
  if (!/^[-a-z0-9]+$/.test(value)) errors.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)')
  if (!/[a-z]/.test(value)) errors.push('must contain at least one letter (a-z)')
  if (value.includes('--')) errors.push('must not contain consecutive hyphens')
  if (value.startsWith('-') || value.endsWith('-')) errors.push('must not begin or end with a hyphen')
  return errors
}

export function inclusiveRange(low: number, high: number): string {
  return `must be between ${low} and ${high}, inclusive`
}

export function isInRange(value: number | bigint, low: number, high: number): string[] {
  return value >= low && value <= high ? [] : [inclusiveRange(low, high)]
}

export function isPortNumber(value: number): string[] {
  return isInRange(value, 1, 65535)
}

/** Validates a Unix user or group ID. */
export function isUnixId(value: number | bigint): string[] {
  return isInRange(value, 0, 2 ** 31 - 1)
}

export function isPercent(value: string): string[] {
  if (/^[0-9]+%$/.test(value)) return []
  return [
    regexError("a valid percent string must be a numeric string followed by an ending '%'", '[0-9]+%', '1%', '93%'),
  ]
}

export function isHTTPHeaderName(value: string): string[] {
  if (/^[-A-Za-z0-9]+$/.test(value)) return []
  return [
    regexError("a valid HTTP header must consist of alphanumeric characters or '-'", '[-A-Za-z0-9]+', 'X-Header-Name'),
  ]
}

export function isEnvVarName(value: string): string[] {
  const errors = value === '' ? ['environment variable name must be non-empty'] : []
  if (!/^[ -<>-~]*$/.test(value)) {
    errors.push("a valid environment variable name must consist only of printable ASCII characters other than '='")
  }
  return errors
}

export function isConfigMapKey(value: string): string[] {
  const errors = atMost(value, 253)
  if (!/^[-._a-zA-Z0-9]+$/.test(value)) {
    const text = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'"
    errors.push(regexError(text, '[-._a-zA-Z0-9]+', 'key.name', 'KEY_NAME', 'key-name'))
  }
  if (value === '.') errors.push("must not be '.'")
  else if (value === '..') errors.push("must not be '..'")
  else if (value.startsWith('..')) errors.push("must not start with '..'")
  return errors
}

/** Runs `check`, and converts each message to an Invalid field error. */
export function checked(path: string, value: string, check: Check): FieldError[] {
  return check(value).map((text) => invalid(path, value, text))
}

/**
 * Like {@link checked}, but with the wording of upstream's declarative validation, whose length errors say "bytes"
 * instead of "characters" (`pkg/api/validate/content`).
 *
 * @param part a prefix for each message, such as `segment 0: `
 */
export function declaredForm(path: string, value: string, check: Check, part = ''): FieldError[] {
  const inBytes = (text: string): string => text.replace(/^(must be no more than \d+) characters$/, '$1 bytes')
  return check(value).map((text) => invalid(path, value, part + inBytes(text)))
}

/**
 * Validates `metadata.name` with the error messages of upstream's declarative validation, which kinds such as
 * ReplicationController use. The registry strategy of such a kind disables the usual name check with
 * `validateName: () => []`, and calls this function from `validate` instead.
 */
export function declaredName({ metadata: { name = '' } }: KubeObject): FieldError[] {
  return name === '' ? [] : declaredForm('metadata.name', name, isDNSSubdomain).map(declared)
}

/** Validates a qualified name, such as the label key `example.com/name`. */
export function qualifiedName(path: string, value: string): FieldError[] {
  return checked(path, value, isLabelKey)
}

/** Validates a label key that must have a domain prefix (`IsDomainPrefixedKey`). */
export function domainPrefixedKey(path: string, key: string): FieldError[] {
  if (key === '') return [required(path, '')]
  const errors = checked(path, key, isLabelKey)
  if (errors.length > 0 || key.includes('/')) return errors
  return [invalid(path, key, 'must be a domain-prefixed key (such as "acme.io/foo")')]
}

/** Validates a domain followed by an HTTP path, such as `acme.io/foo` (`IsDomainPrefixedPath`). */
export function domainPrefixedPath(path: string, value: string): FieldError[] {
  if (value === '') return [required(path, '')]
  const slash = value.indexOf('/')
  if (slash <= 0 || slash === value.length - 1) {
    return [invalid(path, value, 'must be a domain-prefixed path (such as "acme.io/foo")')]
  }
  const errors = checked(path, value.slice(0, slash), isDNSSubdomain)
  const rest = value.slice(slash + 1)
  const pattern = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+"
  if (!whole(pattern).test(rest)) errors.push(invalid(path, rest, regexError('Invalid path', pattern)))
  return errors
}

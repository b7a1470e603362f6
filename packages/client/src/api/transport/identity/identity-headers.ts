// Authentication and impersonation headers.
import { ownError } from '../../../lib/caller-stack.ts'

export interface Impersonation {
  readonly user: string
  readonly groups?: readonly string[] | undefined
  readonly uid?: string | undefined
  readonly extra?: Readonly<Record<string, readonly string[]>> | undefined
}

/**
 * Separates the values of a header that must be sent once for each value. `Headers` would join them with commas, which
 * the API server reads as one value. HTTP forbids this character, so no real value contains it.
 */
const VALUE_SEPARATOR = '\x1f'

/** Matches the credential headers of HTTP, of authenticating proxies, and of Backstage and Busola. */
const CREDENTIAL_HEADER =
  /^(?!proxy-)(.*authorization|backstage-kubernetes-authorization-.+|cookie|x-remote-.+|x-client-(certificate|key)-data)$/

export function isImpersonationHeader(name: string): boolean {
  return name.startsWith('impersonate-')
}

/** Whether a header authenticates or impersonates. Like the other functions here, it expects a lower-case name. */
export function isIdentityHeader(name: string): boolean {
  return isImpersonationHeader(name) || CREDENTIAL_HEADER.test(name)
}

/** Encodes an impersonation as client-go does. */
export function impersonationHeaders({ user, uid, groups, extra }: Partial<Impersonation>): Record<string, string> {
  const headers: Record<string, string> = {}
  const add = (name: string, values: readonly string[] = []): void => {
    for (const value of values) appendValue(headers, `impersonate-${name}`, utf8Bytes(value))
  }
  if (user) add('user', [user])
  if (uid) add('uid', [uid])
  add('group', groups)
  for (const [key, values] of Object.entries(extra ?? {})) add(`extra-${escapeKey(key)}`, values)
  return headers
}

/**
 * Adds an impersonation header that the application wrote itself. A value that already consists of UTF-8 bytes is
 * not encoded again.
 */
export function addImpersonationHeader(headers: Record<string, string>, name: string, given: string): void {
  const value = String(given).replace(/^[\t\n\r ]+|[\t\n\r ]+$/g, '')
  // oxlint-disable-next-line no-control-regex
  if (/[\0-\x08\n-\x1f\x7f]/.test(value)) {
    throw ownError(
      new TypeError(`KubeClient: invalid header "${name}"; remove line breaks and other control characters`),
    )
  }
  if (name in headers && /^impersonate-(user|uid)$/.test(name)) {
    throw ownError(new TypeError(`KubeClient: the header "${name}" is given twice; a request has only one user`))
  }
  appendValue(headers, name, isUtf8Bytes(value) ? value : utf8Bytes(value))
}

/** The values of a header, each of which needs a header line of its own. */
export function valuesOf(name: string, value: string): string | string[] {
  return isRepeated(name, value) ? value.split(VALUE_SEPARATOR) : value
}

/**
 * Throws if a header has several values. Call this for transports that join values with commas, because the server
 * would read several groups as one.
 */
export function refuseRepeatedHeaders(headers: Readonly<Record<string, string>>, transport: string): void {
  const name = Object.keys(headers).find((one) => isRepeated(one, headers[one]!))
  if (!name) return
  throw ownError(
    new TypeError(
      `KubeClient: ${transport} cannot send several "${name}" headers, and the server would read joined values as one; use the connections of connect() from @freshread/client/node`,
    ),
  )
}

function isRepeated(name: string, value: string): boolean {
  return isImpersonationHeader(name) && value.includes(VALUE_SEPARATOR)
}

function appendValue(headers: Record<string, string>, name: string, value: string): void {
  if (value.includes(VALUE_SEPARATOR))
    throw ownError(new TypeError(`Invalid value for "${name}"; remove its control characters`))
  headers[name] = name in headers ? headers[name] + VALUE_SEPARATOR + value : value
}

/** Encodes text as UTF-8 with one character per byte, because HTTP clients send each character of a header as one byte. */
function utf8Bytes(text: string): string {
  return text.replace(/[^ -~]/gu, (char) => String.fromCharCode(...new TextEncoder().encode(char)))
}

function isUtf8Bytes(value: string): boolean {
  if (/[\u0100-\uffff]/.test(value)) return false
  try {
    decodeURIComponent(value.replace(/[%\x80-\xff]/g, percentEncode))
    return true
  } catch {
    return false
  }
}

/** Percent-encodes the bytes that a header name cannot contain. */
function escapeKey(key: string): string {
  return utf8Bytes(key)
    .replace(/[^\w!#$&'*+.^`|~-]/g, percentEncode)
    .toLowerCase()
}

function percentEncode(byte: string): string {
  return `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`
}

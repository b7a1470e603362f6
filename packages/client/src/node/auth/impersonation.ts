import type { HeaderRecord } from '../http/types.ts'
import type { Entry, User } from '../kubeconfig/types.ts'
import type { Warn } from './credential-cache.ts'

/** The headers for `as`, `as-uid`, `as-groups` and `as-user-extra`. */
export function impersonationHeaders({ name, value: user }: Entry<User>, warn: Warn): HeaderRecord {
  const headers: Record<string, string[]> = {}
  const add = (header: string, values: string | readonly string[] | undefined): void => {
    for (const value of [values || []].flat()) (headers[`impersonate-${header}`] ??= []).push(utf8Bytes(value))
  }
  add('user', user.as)
  add('uid', user['as-uid'])
  add('group', user['as-groups'])
  for (const [key, values] of Object.entries(user['as-user-extra'] ?? {})) add(`extra-${escapeKey(key)}`, values)
  if (user.as || Object.keys(headers).length === 0) return headers
  warn(
    `FreshRead: not impersonating, because user "${name}" has as-groups, as-uid or as-user-extra without "as"; add it`,
  )
  return {}
}

/** Node sends each character of a header as one byte, and the server reads UTF-8. */
function utf8Bytes(value: string): string {
  return Buffer.from(String(value).trim()).toString('latin1')
}

/** Percent-encodes the bytes that a header name cannot contain. */
function escapeKey(key: string): string {
  const escape = (char: string): string => Buffer.from(char).toString('hex').replaceAll(/../g, '%$&')
  return key.replaceAll(/[^\w!#$&'*+.^`|~-]/gu, escape).toLowerCase()
}

import { impersonationHeaders } from '../../api/transport/identity/identity-headers.ts'
import type { Entry, User } from '../kubeconfig/types.ts'
import type { Warn } from './credential-cache.ts'

/** The headers for `as`, `as-uid`, `as-groups` and `as-user-extra`. */
export function kubeconfigImpersonation({ name, value: user }: Entry<User>, warn: Warn): Record<string, string> {
  const extra = Object.entries(user['as-user-extra'] ?? {}).map(([key, values]) => [key, listOf(values)] as const)
  const headers = impersonationHeaders({
    user: listOf(user.as)[0] ?? '',
    uid: listOf(user['as-uid'])[0],
    groups: listOf(user['as-groups']),
    extra: Object.fromEntries(extra),
  })
  if (user.as || Object.keys(headers).length === 0) return headers
  warn(
    `FreshRead: not impersonating, because user "${name}" has as-groups, as-uid or as-user-extra without "as"; add it`,
  )
  return {}
}

/** Converts a kubeconfig value to a list of strings. The YAML may have a single value or a number instead. */
function listOf(values: string | readonly string[] | undefined): string[] {
  return [values || []].flat().map((value) => String(value).trim())
}

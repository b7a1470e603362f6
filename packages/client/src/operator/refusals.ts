import type { KubeClient } from '../api/kube-client.ts'
import { KubeError } from '../api/kube-error.ts'
import { findTransport } from '../api/transport/transport.ts'
import { withoutUserInfo } from '../protocol/user-info.ts'

/** Distinguishes a missing permission from the other causes of a 403, such as a quota, which concern one object. */
const DENIED = /\bcannot \w+ resource\b( "[^"]*")?/

/** Identifies the permission that a request lacked, whatever its namespace. Returns `undefined` for any other error. */
export function missingPermission(error: unknown): string | undefined {
  if (!(error instanceof KubeError)) return undefined
  if (error.code === 401) return 'authentication'
  return error.code === 403 ? DENIED.exec(error.message)?.[0] : undefined
}

/** Whether the error is a 401 or 403 for another identity than that of `kube`, such as one in a tenant's cluster. */
export function isRefusalOfOther(error: unknown, kube: KubeClient): boolean {
  if (!(error instanceof KubeError && [401, 403].includes(error.code) && error.request)) return false
  const own = findTransport(kube)
  return own !== undefined && !error.request.url.startsWith(`${withoutUserInfo(own.link.baseURL)}/`)
}

import type { KubeClient } from '../api/kube-client.ts'
import { KubeError } from '../api/kube-error.ts'
import { hasOtherSender } from '../api/transport/error-sender.ts'
import { findTransport } from '../api/transport/transport.ts'

/** Distinguishes a missing permission from the other causes of a 403, such as a quota, which concern one object. */
const DENIED = /\bcannot \w+ resource\b( "[^"]*")?/

/** Identifies the permission that a request lacked, whatever its namespace. Returns `undefined` for any other error. */
export function missingPermission(error: unknown): string | undefined {
  if (!(error instanceof KubeError)) return undefined
  if (error.code === 401) return 'authentication'
  return error.code === 403 ? DENIED.exec(error.message)?.[0] : undefined
}

/** Whether the error is a 401 or 403 for another identity than that of `kube`, such as an impersonated user. */
export function isRefusalOfOther(error: unknown, kube: KubeClient): boolean {
  if (!(error instanceof KubeError && [401, 403].includes(error.code))) return false
  const own = findTransport(kube)
  return own !== undefined && hasOtherSender(error, own)
}

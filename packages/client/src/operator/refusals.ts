import { isDeepStrictEqual } from 'node:util'
import type { KubeClient } from '../api/kube-client.ts'
import { KubeError, isRefusal } from '../api/kube-error.ts'
import { type Sender, senderOf } from '../api/transport/identity/error-sender.ts'
import { isIdentityHeader } from '../api/transport/identity/identity-headers.ts'
import { transportOf } from '../api/transport/transport.ts'

/** Matches the 403 message for a missing permission. Other 403s, such as for a quota, concern only one object. */
const DENIED = /\bcannot (?<verb>\w+) resource\b(?: "(?<resource>[^"/]*)\/?(?<subresource>[^"]*)")?/
const SCOPE = /\bin API group "(?<group>[^"]*)"(?: in the namespace "(?<namespace>[^"]*)")?/

/** Identifies the permission that a request lacked, whatever its namespace. Returns `undefined` for any other error. */
export function missingPermission(error: unknown): string | undefined {
  if (!(error instanceof KubeError)) return undefined
  if (error.code === 401) return 'authentication'
  return error.code === 403 ? DENIED.exec(error.message)?.[0] : undefined
}

/** Asks the server whether it would now accept the request that it refused with `error`. */
export async function isAllowedAgain(kube: KubeClient, error: KubeError, signal: AbortSignal): Promise<boolean> {
  const { message, status } = error
  const resourceAttributes = {
    ...DENIED.exec(message)?.groups,
    ...SCOPE.exec(message)?.groups,
    name: status?.details?.name ?? '',
  }
  const review = await kube
    .resource('authorization.k8s.io/v1', 'selfsubjectaccessreviews')
    .create({ spec: { resourceAttributes } }, { signal })
  return error.code === 401 || review.status?.allowed === true
}

/** Whether the error is a 401 or 403 for someone other than `kube`'s user, such as an impersonated user. */
export function isRefusalOfOther(error: unknown, kube: KubeClient): boolean {
  if (!isRefusal(error)) return false
  const sender = senderOf(error)
  return sender !== undefined && !isDeepStrictEqual(userOf(sender), userOf(transportOf(kube)))
}

/**
 * Returns a value that is deeply equal for clients with the same cluster and credentials, even if connected separately.
 */
function userOf({ link, identity, cluster }: Sender): unknown {
  const headers = Object.entries(link.headerSource.current).filter(([name]) => isIdentityHeader(name))
  return [link.baseURL, cluster, link.user, Object.fromEntries(headers), identity?.key]
}

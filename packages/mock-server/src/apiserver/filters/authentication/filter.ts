import type { UserInfo } from '../../../lib/auth/users.ts'
import type { Auditor } from '../auditor.ts'
import { attributesOf } from '../../authorization/authorizer.ts'
import type { RequestContext } from '../../request/request-context.ts'
import type { Authenticator } from '../../authentication/authenticator.ts'
import type { Impersonation } from './impersonation.ts'
import { parseImpersonationHeaders } from './impersonation-headers.ts'

/** Returns the authenticated user, or throws a 401. Starts the audit event in either case (`filters: WithAuthentication`). */
export async function authenticate(
  call: RequestContext,
  authenticator: Authenticator,
  auditor: Auditor | undefined,
): Promise<UserInfo> {
  let user: UserInfo | undefined
  try {
    user = await authenticator.authenticateRequest(call.request, call.context.warnings)
    return user
  } finally {
    auditor?.begin(call, user)
  }
}

/**
 * Returns the user that the `Impersonate-*` headers name, or the caller if there are no such headers. Throws a 403 if
 * the caller may not impersonate that user.
 */
export async function impersonate(
  { request, info, audit }: RequestContext,
  impersonation: Impersonation,
  caller: UserInfo,
): Promise<UserInfo> {
  const wanted = parseImpersonationHeaders(request)
  if (wanted === undefined) return caller
  const { user, constraint } = await impersonation.impersonate(wanted, attributesOf(caller, info))
  audit?.impersonated(user, constraint)
  return user
}

import { newUnauthorized } from '@freshread/core/apiserver'
import type { UserInfo } from '../../lib/auth/users.ts'
import type { RequestContext } from '../request/request-context.ts'
import { attributesOf, type Authorizer } from '../authorization/authorizer.ts'
import { forbidden } from '../authorization/forbidden.ts'

/**
 * Authorizes a request, and records the decision in the audit event (`filters: WithAuthorization`). If the request is
 * denied, throws a 403, or a 401 if the user has no name.
 */
export async function authorize(
  { info, audit }: RequestContext,
  authorizer: Authorizer,
  user: UserInfo,
): Promise<void> {
  const attributes = attributesOf(user, info)
  const { allowed, reason } = await authorizer.authorize(attributes)
  audit?.annotate('authorization.k8s.io/decision', allowed ? 'allow' : 'forbid')
  audit?.annotate('authorization.k8s.io/reason', reason)
  if (!allowed) throw user.username === '' ? newUnauthorized('') : forbidden(attributes, reason)
}

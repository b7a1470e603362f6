import { newUnauthorized } from '@freshread/core/apiserver'
import type { UserInfo } from '../../lib/auth/users.ts'
import type { RequestContext } from '../request/request-context.ts'
import { attributesOf, type Authorizer } from '../authorization/authorizer.ts'
import { forbidden } from '../authorization/forbidden.ts'

/** Throws unless the user may make the request (`filters: WithAuthorization`). */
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

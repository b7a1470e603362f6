import { messageOf, newBadRequest } from '@freshread/core/apiserver'
import type { UserInfo } from '../../../lib/auth/users.ts'
import { timestamp } from '../../resources/system-fields.ts'
import type { RequestScope, VerbResult } from '../../request/scope.ts'
import { review, withStatus } from './review.ts'

/** Serves SelfSubjectReview (`pkg/registry/authentication/selfsubjectreview`). */
export function createSelfSubjectReview(scope: RequestScope): Promise<VerbResult> {
  return review(scope, (object) => ({
    kind: object.kind!,
    apiVersion: object.apiVersion!,
    metadata: { creationTimestamp: timestamp(scope.host.clock) },
    status: { userInfo: wireUser(scope.user) },
  }))
}

function wireUser({ username, uid, groups, extra }: UserInfo): Record<string, unknown> {
  return { username, ...(uid && { uid }), ...(groups.length > 0 && { groups }), ...(extra && { extra }) }
}

/** Serves TokenReview (`pkg/registry/authentication/tokenreview`). */
export function createTokenReview(scope: RequestScope): Promise<VerbResult> {
  return review(scope, async (object) => {
    const { token = '', audiences = [] } = (object['spec'] ?? {}) as { token?: string; audiences?: readonly string[] }
    if (token === '') throw newBadRequest('token is required for TokenReview in authentication')
    try {
      const owner = await scope.host.authenticator.authenticateToken(
        token,
        audiences.length > 0 ? audiences : undefined,
      )
      return withStatus(object, { authenticated: true, user: wireUser(owner.user), audiences: owner.audiences })
    } catch (error) {
      return withStatus(object, { user: {}, error: messageOf(error) })
    }
  })
}

import { messageOf } from '@freshread/core/apiserver'
import type { AuthorizationAttributes } from '../../lib/auth/attributes.ts'
import type { AccessDecision, Authorizer } from '../../lib/cel/authorizer-values.ts'
import type { VerbHost } from '../request/scope.ts'

/** Thrown when an expression needs an authorization decision that has not been fetched yet. */
class DecisionNeeded extends Error {
  readonly attributes: AuthorizationAttributes

  constructor(attributes: AuthorizationAttributes) {
    super('the authorizer has not answered yet')
    this.attributes = attributes
  }
}

/**
 * Evaluates CEL expressions that may call the authorizer. CEL evaluation is synchronous, but the authorizer is
 * asynchronous. Each new authorization check therefore aborts the evaluation, which restarts once the decision is known.
 */
export async function withAuthorizer<T>(
  host: Pick<VerbHost, 'authorizer'>,
  evaluate: (authorizer: Authorizer) => T,
): Promise<T> {
  const decisions = new Map<string, AccessDecision>()
  for (;;) {
    try {
      return evaluate((attributes) => {
        const decision = decisions.get(JSON.stringify(attributes))
        if (decision === undefined) throw new DecisionNeeded(attributes)
        return decision
      })
    } catch (error) {
      if (!(error instanceof DecisionNeeded)) throw error
      decisions.set(JSON.stringify(error.attributes), await authorize(host, error.attributes))
    }
  }
}

async function authorize(
  host: Pick<VerbHost, 'authorizer'>,
  attributes: AuthorizationAttributes,
): Promise<AccessDecision> {
  try {
    return { ...(await host.authorizer.authorize(attributes)), error: '' }
  } catch (error) {
    return { allowed: false, reason: '', error: messageOf(error) }
  }
}

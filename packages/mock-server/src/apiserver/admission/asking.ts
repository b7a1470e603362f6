import { messageOf } from '@freshread/core/apiserver'
import type { AuthorizationAttributes } from '../../lib/auth/attributes.ts'
import type { AccessDecision, Authorizer } from '../../lib/cel/authorizer-values.ts'
import type { VerbHost } from '../request/scope.ts'

/** Thrown by an expression that asks what is not known yet. */
class OpenQuestion extends Error {
  readonly question: AuthorizationAttributes

  constructor(question: AuthorizationAttributes) {
    super('the authorizer has not answered yet')
    this.question = question
  }
}

/**
 * Evaluates expressions that may ask the authorizer. They cannot wait, so each question that is open ends the evaluation,
 * which begins anew with the answer.
 */
export async function withAuthorizer<T>(
  host: Pick<VerbHost, 'authorizer'>,
  evaluate: (authorizer: Authorizer) => T,
): Promise<T> {
  const answers = new Map<string, AccessDecision>()
  for (;;) {
    try {
      return evaluate((question) => {
        const answer = answers.get(JSON.stringify(question))
        if (answer === undefined) throw new OpenQuestion(question)
        return answer
      })
    } catch (error) {
      if (!(error instanceof OpenQuestion)) throw error
      answers.set(JSON.stringify(error.question), await ask(host, error.question))
    }
  }
}

async function ask(host: Pick<VerbHost, 'authorizer'>, question: AuthorizationAttributes): Promise<AccessDecision> {
  try {
    return { ...(await host.authorizer.authorize(question)), error: '' }
  } catch (error) {
    return { allowed: false, reason: '', error: messageOf(error) }
  }
}

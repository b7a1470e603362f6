import type { AuthorizationAttributes, Decision } from '../auth/attributes.ts'
import { structType, type CelType } from './types.ts'
import { LibraryValue, type Value } from './values.ts'

/** What an authorizer says to an expression. */
export interface AccessDecision extends Decision {
  /** Why it could not tell; `''` when it could. */
  readonly error: string
}

/** Answers at once; who cannot throws, and has the expression evaluated again. */
export type Authorizer = (question: AuthorizationAttributes) => AccessDecision

/** The steps of asking: `authorizer.group('apps').resource('deployments')` (`apiserver: pkg/cel/library/authz.go`). */
export type AccessStep = 'Authorizer' | 'PathCheck' | 'GroupCheck' | 'ResourceCheck'

/** A question that is being put together. */
export class AccessValue extends LibraryValue {
  readonly type: CelType
  readonly question: AuthorizationAttributes
  readonly #authorizer: Authorizer

  constructor(step: AccessStep, question: AuthorizationAttributes, authorizer: Authorizer) {
    super()
    this.type = structType(`kubernetes.authorization.${step}`)
    this.question = question
    this.#authorizer = authorizer
  }

  /** The next step, with more said. */
  with(step: AccessStep, more: Partial<AuthorizationAttributes>): AccessValue {
    return new AccessValue(step, { ...this.question, ...more }, this.#authorizer)
  }

  ask(verb: string): DecisionValue {
    return new DecisionValue(this.#authorizer({ ...this.question, verb }))
  }

  equals(other: Value): boolean {
    return other === this
  }
}

/** The answer to a question. */
export class DecisionValue extends LibraryValue {
  readonly type: CelType = structType('kubernetes.authorization.Decision')
  readonly decision: AccessDecision

  constructor(decision: AccessDecision) {
    super()
    this.decision = decision
  }

  equals(other: Value): boolean {
    return other === this
  }
}

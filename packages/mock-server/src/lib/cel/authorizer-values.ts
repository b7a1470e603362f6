import type { AuthorizationAttributes, Decision } from '../auth/attributes.ts'
import { structType, type CelType } from './types.ts'
import { LibraryValue, type Value } from './values.ts'

/** The result of an authorization check in an expression. */
export interface AccessDecision extends Decision {
  /** The authorizer's error, or `''` if there was none. */
  readonly error: string
}

/**
 * A synchronous authorizer. If a decision is not available yet, the authorizer throws. The caller then waits for the
 * decision, and evaluates the expression again.
 */
export type Authorizer = (question: AuthorizationAttributes) => AccessDecision

/**
 * The builder types in a chain such as `authorizer.group('apps').resource('deployments')`
 * (`apiserver: pkg/cel/library/authz.go`).
 */
export type AccessStep = 'Authorizer' | 'PathCheck' | 'GroupCheck' | 'ResourceCheck'

/** An authorization check that an expression is still building, such as the value of `authorizer.group('apps')`. */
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

  /** Returns the next builder in the chain, with additional attributes. */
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

/** An authorization decision as a CEL value. */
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

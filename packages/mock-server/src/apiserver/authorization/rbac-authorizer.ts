import { StatusError } from '@freshread/core'
import { aggregateMessage } from '@freshread/core/apiserver'
import type { UserInfo } from '../../lib/auth/users.ts'
import type { Authorizer, NonResourceRule, ResolvedRules, ResourceRule } from './authorizer.ts'
import type { AuthorizationAttributes, Decision } from '../../lib/auth/attributes.ts'
import { ruleAllows, type PolicyRule } from './policy-rule.ts'
import { describeSource, type RuleResolver } from './rule-resolver.ts'

/** Members of this group are allowed everything (`apiserver: pkg/authentication/user: SystemPrivilegedGroup`). */
export const PRIVILEGED_GROUP = 'system:masters'

const PRIVILEGED: Decision = { allowed: true, reason: '' }

/** Authorizes requests by the roles that are bound to the user (`plugin/pkg/auth/authorizer/rbac: RBACAuthorizer`). */
export class RBACAuthorizer implements Authorizer {
  readonly #resolver: RuleResolver

  constructor(resolver: RuleResolver) {
    this.#resolver = resolver
  }

  authorize(attributes: AuthorizationAttributes): Decision {
    const { user, namespace } = attributes
    if (user.groups.includes(PRIVILEGED_GROUP)) return PRIVILEGED
    const errors: string[] = []
    for (const found of this.#resolver.visitRulesFor(user, namespace)) {
      if (found instanceof StatusError) errors.push(found.message)
      else if (ruleAllows(found.rule, attributes)) {
        return { allowed: true, reason: `RBAC: allowed by ${describeSource(found)}` }
      }
    }
    return { allowed: false, reason: errors.length === 0 ? '' : `rbac: RBAC: ${aggregateMessage(errors)}` }
  }

  rulesFor(user: UserInfo, namespace: string): ResolvedRules {
    const { rules, errors } = this.#resolver.rulesFor(user, namespace)
    return {
      resourceRules: rules.filter(isResourceRule).map(({ verbs, apiGroups, resources, resourceNames }) => ({
        verbs,
        apiGroups,
        resources,
        ...(resourceNames && { resourceNames }),
      })),
      nonResourceRules: rules
        .filter(isNonResourceRule)
        .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs })),
      incomplete: false,
      error: errors.length === 0 ? '' : aggregateMessage(errors.map(({ message }) => message)),
    }
  }
}

function isResourceRule(rule: PolicyRule): rule is ResourceRule {
  return (rule.resources?.length ?? 0) > 0
}

function isNonResourceRule(rule: PolicyRule): rule is NonResourceRule {
  return (rule.nonResourceURLs?.length ?? 0) > 0
}

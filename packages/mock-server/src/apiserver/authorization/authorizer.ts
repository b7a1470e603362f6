import type { UserInfo } from '../../lib/auth/users.ts'
import { requestAttributes, type RequestInfo } from '../wire/request-info.ts'
import type { AuthorizationAttributes, Decision } from '../../lib/auth/attributes.ts'

/** Returns the authorization attributes of a request. */
export function attributesOf(user: UserInfo, info: RequestInfo): AuthorizationAttributes {
  return { user, ...requestAttributes(info), path: info.isResourceRequest ? '' : info.path }
}

type Names = readonly string[]

/** A rule that allows verbs on resources. */
export interface ResourceRule {
  readonly verbs: Names
  readonly apiGroups: Names
  readonly resources: Names
  readonly resourceNames?: Names
}

/** A rule that allows verbs on non-resource URLs. */
export interface NonResourceRule {
  readonly verbs: Names
  readonly nonResourceURLs: Names
}

/** The rules that an authorizer lists for a user in a namespace, as a SelfSubjectRulesReview reports them. */
export interface ResolvedRules {
  readonly resourceRules: readonly ResourceRule[]
  readonly nonResourceRules: readonly NonResourceRule[]
  /** Whether the actual permissions may differ from these rules. */
  readonly incomplete: boolean
  /** A message with the errors that occurred while the rules were collected, or `''` if there were none. */
  readonly error: string
}

/** Authorizes requests, and lists a user's rules (`apiserver: pkg/authorization/authorizer: Authorizer, RuleResolver`). */
export interface Authorizer {
  authorize(attributes: AuthorizationAttributes): Decision | Promise<Decision>
  rulesFor(user: UserInfo, namespace: string): ResolvedRules
}

const EVERYTHING: ResolvedRules = {
  resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }],
  nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['*'] }],
  incomplete: false,
  error: '',
}

const ALLOWED: Decision = { allowed: true, reason: '' }

/** Allows every request. */
export const alwaysAllow: Authorizer = { authorize: () => ALLOWED, rulesFor: () => EVERYTHING }

/** A custom authorizer. Return true to allow a request, or a string to deny it with that reason. */
export type Authorize = (attributes: AuthorizationAttributes) => boolean | string | Promise<boolean | string>

/**
 * Wraps a custom function as an authorizer. A function has no rules to list, so `rulesFor` returns wildcard rules and
 * marks them as incomplete.
 */
export function functionAuthorizer(authorize: Authorize): Authorizer {
  return {
    async authorize(attributes) {
      const result = await authorize(attributes)
      return { allowed: result === true, reason: typeof result === 'string' ? result : '' }
    },
    rulesFor: () => ({ ...EVERYTHING, incomplete: true }),
  }
}

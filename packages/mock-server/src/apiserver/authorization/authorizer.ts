import type { UserInfo } from '../../lib/auth/users.ts'
import { requestAttributes, type RequestInfo } from '../wire/request-info.ts'
import type { AuthorizationAttributes, Decision } from '../../lib/auth/attributes.ts'

/** What a user's request asks an authorizer. */
export function attributesOf(user: UserInfo, info: RequestInfo): AuthorizationAttributes {
  return { user, ...requestAttributes(info), path: info.isResourceRequest ? '' : info.path }
}

type Names = readonly string[]

/** What may be done with resources. */
export interface ResourceRule {
  readonly verbs: Names
  readonly apiGroups: Names
  readonly resources: Names
  readonly resourceNames?: Names
}

/** What may be done with paths that are of no resource. */
export interface NonResourceRule {
  readonly verbs: Names
  readonly nonResourceURLs: Names
}

/** What somebody may do in a namespace, as far as it is known. */
export interface ResolvedRules {
  readonly resourceRules: readonly ResourceRule[]
  readonly nonResourceRules: readonly NonResourceRule[]
  /** There may be more, or less. */
  readonly incomplete: boolean
  /** Why rules are missing; `''` when none is. */
  readonly error: string
}

/** Decides what is allowed (`apiserver: pkg/authorization/authorizer: Authorizer, RuleResolver`). */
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

const YES: Decision = { allowed: true, reason: '' }

/** Allows everything to everybody. */
export const alwaysAllow: Authorizer = { authorize: () => YES, rulesFor: () => EVERYTHING }

/** A custom authorizer. Return true to allow a request, or a string to deny it with that reason. */
export type Authorize = (attributes: AuthorizationAttributes) => boolean | string | Promise<boolean | string>

/** Lets a function decide. Nobody can tell what it would say to a question that has not been asked. */
export function functionAuthorizer(authorize: Authorize): Authorizer {
  return {
    async authorize(attributes) {
      const answer = await authorize(attributes)
      return { allowed: answer === true, reason: typeof answer === 'string' ? answer : '' }
    },
    rulesFor: () => ({ ...EVERYTHING, incomplete: true }),
  }
}

import type { KubeObject } from '@freshread/core'
import { aggregateMessage, isNotFound, newForbidden, newNotFound } from '@freshread/core/apiserver'
import { listAt, semanticEqual } from '../resources/fields.ts'
import type { UserInfo } from '../../lib/auth/users.ts'
import type { Authorizer } from './authorizer.ts'
import type { PolicyRule } from './policy-rule.ts'
import { PRIVILEGED_GROUP } from './rbac-authorizer.ts'
import { compactRules, namesText, ruleText, uncovered } from './rule-coverage.ts'
import { RBAC_GROUP, type RoleRef, type RuleResolver } from './rule-resolver.ts'

/** A create or update of an RBAC role or binding, which is checked for privilege escalation. */
export interface Grant {
  readonly user: UserInfo
  readonly group: string
  readonly resource: string
  readonly namespace: string
  /** The name in the request's path. */
  readonly name: string
  readonly object: KubeObject
  /** The stored object; undefined for a create. */
  readonly current: KubeObject | undefined
}

const FULL_AUTHORITY: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
]

/** Prevents users from granting permissions that they do not have (`pkg/registry/rbac: escalation_check.go`). */
export class EscalationCheck {
  readonly #authorizer: Authorizer
  readonly #resolver: RuleResolver

  constructor(authorizer: Authorizer, resolver: RuleResolver) {
    this.#authorizer = authorizer
    this.#resolver = resolver
  }

  /** Throws a 403 if a write grants permissions that the requesting user lacks. Only RBAC resources are checked. */
  async confirm(grant: Grant): Promise<void> {
    const { group, resource, user, object, current } = grant
    if (group !== RBAC_GROUP || user.groups.includes(PRIVILEGED_GROUP)) return
    if (current !== undefined && changesGarbageCollectionOnly(object, current)) return
    if (resource === 'roles' || resource === 'clusterroles') return this.#confirmRole(grant)
    return this.#confirmBinding(grant)
  }

  async #confirmRole(grant: Grant): Promise<void> {
    const { resource, name, object, current } = grant
    if (await this.#may('escalate', grant, resource, name)) return
    this.#confirmRules(grant, (object['rules'] ?? []) as readonly PolicyRule[])
    if (!aggregates(object) && !aggregates(current)) return
    // An aggregation rule can select any ClusterRole, so only a user who has all permissions may set one.
    if (this.#missing(grant, FULL_AUTHORITY)?.length === 0) return
    throw refusal(grant, 'must have cluster-admin privileges to use the aggregationRule')
  }

  async #confirmBinding(grant: Grant): Promise<void> {
    const { kind, name } = grant.object['roleRef'] as RoleRef
    const resource = kind === 'Role' ? 'roles' : 'clusterroles'
    if (await this.#may('bind', grant, resource, name)) return
    let rules: readonly PolicyRule[]
    try {
      rules = this.#resolver.roleRules({ kind, name }, grant.namespace)
    } catch (error) {
      throw isNotFound(error) ? newNotFound(grant, name) : error
    }
    this.#confirmRules(grant, rules)
  }

  /**
   * Whether the user may `escalate` or `bind` the named role. Either verb lets users grant permissions that they lack.
   */
  async #may(verb: string, { user, namespace }: Grant, resource: string, name: string): Promise<boolean> {
    const what = { group: RBAC_GROUP, version: '*', resource, subresource: '', namespace, name, path: '' }
    return (await this.#authorizer.authorize({ user, verb, ...what })).allowed
  }

  #missing({ user, namespace }: Grant, rules: readonly PolicyRule[]): readonly PolicyRule[] | undefined {
    return uncovered(this.#resolver.rulesFor(user, namespace).rules, rules)
  }

  #confirmRules(grant: Grant, rules: readonly PolicyRule[]): void {
    const missing = this.#missing(grant, rules)
    if (missing === undefined)
      throw refusal(grant, 'the rules have too many combinations to check for privilege escalation')
    if (missing.length === 0) return
    const { username, groups } = grant.user
    const texts = [...new Set(compactRules(missing).map(ruleText))].sort()
    const who = `user "${username}" (groups=${namesText(groups)})`
    // The user's own bindings may refer to roles that do not exist. Upstream reports a NotFound error for each such role.
    // That error pairs the missing role's name with the resource type of this request, such as `rolebindings`.
    const errors = this.#resolver
      .rulesFor(grant.user, grant.namespace)
      .errors.map(({ status }) => newNotFound(grant, status.details?.name ?? '').message)
    const unresolved = errors.length === 0 ? '' : `; resolution errors: [${aggregateMessage(errors)}]`
    throw refusal(
      grant,
      `${who} is attempting to grant RBAC permissions not currently held:\n${texts.join('\n')}${unresolved}`,
    )
  }
}

function refusal({ group, resource, object }: Grant, why: string): Error {
  return newForbidden({ group, resource }, object.metadata.name ?? '', why)
}

function aggregates(role: KubeObject | undefined): boolean {
  return listAt(role?.['aggregationRule'] as object | undefined, 'clusterRoleSelectors').length > 0
}

/** Whether an update changes only fields that the garbage collector writes. If so, the escalation check is skipped. */
function changesGarbageCollectionOnly(object: KubeObject, current: KubeObject): boolean {
  const { ownerReferences, finalizers, managedFields } = current.metadata
  const metadata = { ...object.metadata, ownerReferences, finalizers, managedFields }
  return semanticEqual({ ...object, metadata }, current)
}

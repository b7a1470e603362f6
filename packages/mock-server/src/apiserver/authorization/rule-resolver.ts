import { StatusError, type KubeObject } from '@freshread/core'
import { goQuote, newNotFound } from '@freshread/core/apiserver'
import type { UserInfo } from '../../lib/auth/users.ts'
import type { PolicyRule } from './policy-rule.ts'

export const RBAC_GROUP = 'rbac.authorization.k8s.io'

export type RbacResource = 'roles' | 'clusterroles' | 'rolebindings' | 'clusterrolebindings'

/** An in-memory index of roles and bindings, so that authorization needs no storage reads. */
export interface RbacObjects {
  /** Returns all objects of an RBAC resource, keyed by `namespace/name`, or by name if they are cluster-scoped. */
  of(resource: RbacResource): ReadonlyMap<string, KubeObject>
}

export interface RoleRef {
  readonly kind: string
  readonly name: string
}

interface Subject {
  readonly kind: string
  readonly name: string
  readonly namespace?: string
}

interface Binding extends KubeObject {
  readonly roleRef: RoleRef
  readonly subjects?: readonly Subject[] | null
}

/** A rule that applies to a user, with the binding and the subject that grant it. */
export interface AppliedRule {
  readonly rule: PolicyRule
  readonly binding: Binding
  readonly subject: Subject
}

/** Finds the rules that apply to a user (`pkg/registry/rbac/validation: DefaultRuleResolver`). */
export class RuleResolver {
  readonly #objects: RbacObjects
  /** A cache of RoleBindings by namespace. `by` is derived from `from`, and is rebuilt when the index returns a new map. */
  #grouped: { readonly from: ReadonlyMap<string, KubeObject>; readonly by: ReadonlyMap<string, readonly Binding[]> }

  constructor(objects: RbacObjects) {
    this.#objects = objects
    this.#grouped = { from: new Map(), by: new Map() }
  }

  /**
   * Yields the rules that apply to a user, first from ClusterRoleBindings and then from the namespace's RoleBindings.
   * Yields an error for each binding whose role is missing.
   */
  *visitRulesFor(user: UserInfo, namespace: string): Generator<AppliedRule | StatusError> {
    yield* this.#visit(this.#objects.of('clusterrolebindings').values() as Iterable<Binding>, user, '')
    if (namespace !== '') yield* this.#visit(this.#bindingsIn(namespace), user, namespace)
  }

  /** Returns all rules that apply to a user, and an error for each bound role that does not exist. */
  rulesFor(
    user: UserInfo,
    namespace: string,
  ): { readonly rules: readonly PolicyRule[]; readonly errors: readonly StatusError[] } {
    const rules: PolicyRule[] = []
    const errors: StatusError[] = []
    for (const found of this.visitRulesFor(user, namespace)) {
      if (found instanceof StatusError) errors.push(found)
      else rules.push(found.rule)
    }
    return { rules, errors }
  }

  /**
   * Returns the rules of a role.
   *
   * @throws StatusError if the role does not exist, or Error if the kind is neither Role nor ClusterRole
   */
  roleRules({ kind, name }: RoleRef, namespace: string): readonly PolicyRule[] {
    const isLocal = kind === 'Role'
    if (!isLocal && kind !== 'ClusterRole') throw new Error(`unsupported role reference kind: ${goQuote(kind)}`)
    const role = this.#objects.of(isLocal ? 'roles' : 'clusterroles').get(isLocal ? `${namespace}/${name}` : name)
    // In this error, upstream uses the lowercase kind instead of the plural resource name.
    if (role === undefined) throw newNotFound({ group: RBAC_GROUP, resource: kind.toLowerCase() }, name)
    return (role['rules'] ?? []) as readonly PolicyRule[]
  }

  *#visit(bindings: Iterable<Binding>, user: UserInfo, namespace: string): Generator<AppliedRule | StatusError> {
    for (const binding of bindings) {
      const subject = binding.subjects?.find((one) => appliesTo(one, user, namespace))
      if (subject === undefined) continue
      let rules: readonly PolicyRule[]
      try {
        rules = this.roleRules(binding.roleRef, namespace)
      } catch (error) {
        yield error as StatusError
        continue
      }
      for (const rule of rules) yield { rule, binding, subject }
    }
  }

  #bindingsIn(namespace: string): readonly Binding[] {
    const from = this.#objects.of('rolebindings')
    if (this.#grouped.from !== from) {
      const by = Map.groupBy(from.values() as Iterable<Binding>, ({ metadata }) => metadata.namespace ?? '')
      this.#grouped = { from, by }
    }
    return this.#grouped.by.get(namespace) ?? []
  }
}

function appliesTo({ kind, name, namespace }: Subject, user: UserInfo, bindingNamespace: string): boolean {
  switch (kind) {
    case 'User':
      return user.username === name
    case 'Group':
      return user.groups.includes(name)
    case 'ServiceAccount': {
      const own = namespace || bindingNamespace
      return own !== '' && user.username === `system:serviceaccount:${own}:${name}`
    }
    default:
      return false
  }
}

/**
 * Describes the binding that grants a rule, for use in a decision's `reason`. As in upstream's message, a namespaced
 * object is written as `name/namespace` instead of the usual `namespace/name`.
 */
export function describeSource({ binding, subject }: AppliedRule): string {
  const { metadata, roleRef } = binding
  const { name = '', namespace = '' } = metadata
  const isLocal = namespace !== ''
  const what = isLocal ? `RoleBinding ${goQuote(`${name}/${namespace}`)}` : `ClusterRoleBinding ${goQuote(name)}`
  const who = subject.kind === 'ServiceAccount' ? `${subject.name}/${subject.namespace || namespace}` : subject.name
  return `${what} of ${roleRef.kind} ${goQuote(roleRef.name)} to ${subject.kind} ${goQuote(who)}`
}

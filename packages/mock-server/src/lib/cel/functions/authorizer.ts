import { serviceAccount } from '../../auth/users.ts'
import { isDNSLabel, isDNSSubdomain } from '../../validation/names.ts'
import type { AccessValue, DecisionValue } from '../authorizer-values.ts'
import { CelError, type Value } from '../values.ts'
import { declare, type FunctionDecl } from './declare.ts'

/* The CEL authorizer library (`apiserver: pkg/cel/library/authz.go`). */

const asCheck = (value: Value | undefined): AccessValue => value as AccessValue
const decisionOf = (value: Value | undefined): DecisionValue['decision'] => (value as DecisionValue).decision
const text = (value: Value | undefined): string => value as string

/** Declares a builder method that sets one attribute of a resource check. */
function detail(name: string, id: string, field?: 'subresource' | 'namespace' | 'name'): FunctionDecl {
  return declare(name, `${id} resourceCheck.(string) resourceCheck`, ([check, value]) =>
    asCheck(check).with('ResourceCheck', field === undefined ? {} : { [field]: text(value) }),
  )
}

export const authorizerFunctions: readonly FunctionDecl[] = [
  declare('path', 'authorizer_path authorizer.(string) pathCheck', ([authorizer, path]) =>
    text(path).trim() === ''
      ? new CelError('path must not be empty')
      : asCheck(authorizer).with('PathCheck', { path: text(path) }),
  ),
  declare('group', 'authorizer_group authorizer.(string) groupCheck', ([authorizer, group]) =>
    asCheck(authorizer).with('GroupCheck', { group: text(group) }),
  ),
  declare(
    'serviceAccount',
    'authorizer_serviceaccount authorizer.(string, string) authorizer',
    ([authorizer, namespace, name]) => {
      if (isDNSSubdomain(text(name)).length > 0) return new CelError('Invalid service account name')
      if (isDNSLabel(text(namespace)).length > 0) return new CelError('Invalid service account namespace')
      return asCheck(authorizer).with('Authorizer', { user: serviceAccount(text(namespace), text(name)) })
    },
  ),
  declare('resource', 'groupcheck_resource groupCheck.(string) resourceCheck', ([group, resource]) =>
    text(resource).trim() === ''
      ? new CelError('resource must not be empty')
      : asCheck(group).with('ResourceCheck', { resource: text(resource) }),
  ),
  detail('subresource', 'resourcecheck_subresource', 'subresource'),
  detail('namespace', 'resourcecheck_namespace', 'namespace'),
  detail('name', 'resourcecheck_name', 'name'),
  // `fieldSelector` and `labelSelector` have no effect, because none of this server's authorizers uses selectors.
  detail('fieldSelector', 'authorizer_fieldselector'),
  detail('labelSelector', 'authorizer_labelselector'),
  declare(
    'check',
    'pathcheck_check pathCheck.(string) decision\nresourcecheck_check resourceCheck.(string) decision',
    ([check, verb]) => asCheck(check).ask(text(verb)),
  ),
  declare('errored', 'decision_errored decision.() bool', ([decision]) => decisionOf(decision).error !== ''),
  declare('error', 'decision_error decision.() string', ([decision]) => decisionOf(decision).error),
  declare('allowed', 'decision_allowed decision.() bool', ([decision]) => decisionOf(decision).allowed),
  declare('reason', 'decision_reason decision.() string', ([decision]) => decisionOf(decision).reason),
]

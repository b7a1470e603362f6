import type { Clock, KubeObject } from '@freshread/core'
import { deepEqual } from '@freshread/core/apiserver'
import { defaultPolicy } from '../../apiserver/authorization/default-policy.ts'
import type { Identifiers } from '../../apiserver/resources/identifiers.ts'
import { newObjects } from '../../apiserver/resources/bootstrap.ts'
import { AGGREGATION_MANAGER, aggregatedRules } from './cluster-role-aggregation.ts'

const policyObjects = newObjects(defaultPolicy)

/**
 * The roles and bindings that every cluster has (`plugin/pkg/auth/authorizer/rbac/bootstrappolicy`).
 *
 * @param aggregated whether to fill in the rules of aggregated roles such as `view`
 */
export function rbacPolicy(clock: Clock, identifiers: Identifiers, aggregated: boolean): readonly KubeObject[] {
  const objects = policyObjects(clock, identifiers)
  if (aggregated) while (objects.some((role) => aggregate(role, objects)));
  return objects
}

/** Sets the rules of an aggregated role. Returns whether they changed. */
function aggregate(role: KubeObject, objects: readonly KubeObject[]): boolean {
  const rules = aggregatedRules(role, objects)
  if (rules === undefined || deepEqual(rules, role['rules'])) return false
  role['rules'] = rules
  const { metadata } = role
  const [own] = metadata.managedFields!
  const applied = { ...own!, manager: AGGREGATION_MANAGER, operation: 'Apply', fieldsV1: { 'f:rules': {} } }
  metadata.managedFields = [applied, own!]
  return true
}

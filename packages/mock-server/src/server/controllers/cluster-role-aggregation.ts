import type { KubeObject } from '@freshread/core'
import { deepEqual } from '@freshread/core/apiserver'
import { matchesSelector } from '../../apiserver/resources/label-selector.ts'
import type { PolicyRule } from '../../apiserver/authorization/policy-rule.ts'
import { RBAC_GROUP, type RbacObjects } from '../../apiserver/authorization/rule-resolver.ts'
import { ComponentClient, type LoopbackClient } from '../loopback-client.ts'
import { fieldsAt, listAt } from '../../apiserver/resources/fields.ts'
import type { Resource } from '../../apiserver/resources/resource.ts'
import { serviceAccount } from '../../lib/auth/users.ts'
import { labelsOf } from '../../apiserver/metadata/labels.ts'

/** The controller's field manager name. */
export const AGGREGATION_MANAGER = 'clusterrole-aggregation-controller'

const ROLES = `/apis/${RBAC_GROUP}/v1/clusterroles`

/**
 * Fills each ClusterRole that has an `aggregationRule` with the rules of the roles that it selects, as
 * kube-controller-manager does (`pkg/controller/clusterroleaggregation`).
 */
export class ClusterRoleAggregationController {
  readonly #client: ComponentClient
  readonly #objects: RbacObjects

  constructor(loopback: LoopbackClient, objects: RbacObjects) {
    this.#client = new ComponentClient(
      loopback,
      AGGREGATION_MANAGER,
      serviceAccount('kube-system', AGGREGATION_MANAGER),
    )
    this.#objects = objects
  }

  /** Called after each write, including this controller's own. Resolves when all aggregated roles are up to date. */
  async afterWrite({ group, resource }: Resource): Promise<void> {
    if (group !== RBAC_GROUP || resource !== 'clusterroles') return
    const roles = this.#objects.of('clusterroles')
    for (const role of roles.values()) {
      const rules = aggregatedRules(role, roles.values())
      if (rules === undefined || deepEqual(rules, role['rules'] ?? [])) continue
      const { name = '' } = role.metadata
      const url = `${ROLES}/${encodeURIComponent(name)}?fieldManager=${AGGREGATION_MANAGER}&force=true`
      const body = { apiVersion: `${RBAC_GROUP}/v1`, kind: 'ClusterRole', metadata: { name }, rules }
      await this.#client.send('PATCH', url, body, 'application/apply-patch+yaml')
      // Stop here. The patch has triggered a nested call of this method, which has updated the remaining roles.
      return
    }
  }
}

/** Computes the rules of an aggregated ClusterRole. Returns undefined if the role has no `aggregationRule`. */
export function aggregatedRules(role: KubeObject, roles: Iterable<KubeObject>): readonly PolicyRule[] | undefined {
  const aggregation = fieldsAt(role, 'aggregationRule')
  if (aggregation === undefined) return undefined
  const all = [...roles]
  const rules = new Map<string, PolicyRule>()
  for (const selector of listAt(aggregation, 'clusterRoleSelectors')) {
    for (const other of all) {
      if (other.metadata.name === role.metadata.name || !matchesSelector(selector, labelsOf(other))) continue
      for (const rule of (other['rules'] ?? []) as readonly PolicyRule[]) {
        const text = JSON.stringify(rule)
        if (!rules.has(text)) rules.set(text, rule)
      }
    }
  }
  return [...rules.values()]
}

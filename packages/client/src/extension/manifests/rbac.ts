import type { PolicyRule } from '../../types.ts'
import { type Installation, type OperatorManifest, clusterMetadata, namespacedMetadata } from './manifest.ts'
import { type OperatorManifestsOptions, usesWebhooks } from './options.ts'

const RBAC_GROUP = 'rbac.authorization.k8s.io'
const LEASE_GROUP = 'coordination.k8s.io'
/** The Lease verbs for leader election. Only sharding needs `patch`, but granting it is harmless beside `update`. */
const ELECTION_VERBS = ['get', 'create', 'update', 'patch']

/** The ServiceAccount, a Role for leader election, and a ClusterRole if any other rules remain. */
export function rbacOf(operator: OperatorManifestsOptions): OperatorManifest[] {
  const election = { apiGroups: [LEASE_GROUP], resources: ['leases'], verbs: ELECTION_VERBS }
  const clusterRules = [...(operator.rules ?? []).flatMap(withoutElection), ...ownRegistrations(operator)]
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: namespacedMetadata(operator) },
    ...grant(operator, 'Role', [election]),
    ...(clusterRules.length > 0 ? grant(operator, 'ClusterRole', clusterRules) : []),
  ]
}

/**
 * Returns rules that let the operator read its own CRDs and webhook configurations. During a rollout, a replica reads
 * them to see how they differ from its own release.
 */
function ownRegistrations(operator: OperatorManifestsOptions): PolicyRule[] {
  const crds = (operator.resources ?? []).map(({ crd: { spec } }) => `${spec.names.plural}.${spec.group}`)
  const rules = [
    { apiGroups: ['apiextensions.k8s.io'], resources: ['customresourcedefinitions'], resourceNames: crds },
    {
      apiGroups: ['admissionregistration.k8s.io'],
      resources: ['mutatingwebhookconfigurations', 'validatingwebhookconfigurations'],
      resourceNames: usesWebhooks(operator) ? [clusterMetadata(operator).name] : [],
    },
  ]
  // A rule without names would allow every object.
  return rules.filter(({ resourceNames }) => resourceNames.length > 0).map((rule) => ({ ...rule, verbs: ['get'] }))
}

function grant(operator: Installation, kind: 'Role' | 'ClusterRole', rules: PolicyRule[]): OperatorManifest[] {
  const { name, namespace } = operator
  const apiVersion = `${RBAC_GROUP}/v1`
  const metadata = kind === 'Role' ? namespacedMetadata(operator, `${name}-election`) : clusterMetadata(operator)
  return [
    { apiVersion, kind, metadata, rules: rules.map((rule) => structuredClone(rule)) },
    {
      apiVersion,
      kind: `${kind}Binding`,
      metadata: structuredClone(metadata),
      roleRef: { apiGroup: RBAC_GROUP, kind, name: metadata.name },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
  ]
}

/**
 * Removes the Lease verbs of leader election from a cluster-wide rule. Writing Leases in all namespaces would let the
 * operator take over the control plane's elections.
 */
function withoutElection(rule: PolicyRule): PolicyRule[] {
  const { apiGroups = [], resources = [] } = rule
  if (!apiGroups.includes(LEASE_GROUP) || !resources.includes('leases')) return [rule]
  // Keep `get` if the rule lists or watches, because a view of Leases falls back to GET requests.
  const hasView = rule.verbs.includes('list') || rule.verbs.includes('watch')
  const verbs = rule.verbs.filter((verb) => !ELECTION_VERBS.includes(verb) || (hasView && verb === 'get'))
  return [
    { ...rule, apiGroups: apiGroups.filter((group) => group !== LEASE_GROUP), resources },
    { ...rule, apiGroups: [LEASE_GROUP], resources: resources.filter((resource) => resource !== 'leases') },
    { ...rule, apiGroups: [LEASE_GROUP], resources: ['leases'], verbs },
  ].filter((part) => part.apiGroups.length > 0 && part.resources.length > 0 && part.verbs.length > 0)
}

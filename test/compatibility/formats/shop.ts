// The manifests whose ApplySets are recorded. Recorded objects depend on them, so do not change them.

/** The `applySet` options, one for each kind of parent. */
export const APPLY_SETS: readonly string[] = ['shop', 'configmaps/blog']

export interface Member {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: { readonly name: string; readonly namespace?: string }
  readonly [field: string]: unknown
}

/** Returns members in the parent's namespace, in another namespace and at cluster scope. */
export function membersOf(applySet: string): Member[] {
  const name = `${applySet.replace(/.*\//, '')}-member`
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { theme: 'dark' } },
    { apiVersion: 'v1', kind: 'Secret', metadata: { name }, data: { key: 'dmFsdWU=' } },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace: 'kube-public' } },
    { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name } },
  ]
}

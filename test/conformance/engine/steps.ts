// Builders of a scenario's steps.
import type { CollectStep, RequestStep, SleepStep } from './scenario.ts'

type Extra = Partial<Omit<RequestStep, 'id' | 'method' | 'path'>>
type Labels = Readonly<Record<string, string>>

export const ns = (name: string, labels?: Labels): RequestStep =>
  post(`ns-${name}`, '/api/v1/namespaces', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, ...(labels ? { labels } : {}) },
  })

export const cmBody = (name: string, data: unknown = { k: 'v' }, meta: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...meta },
  data,
})

export const get = (id: string, path: string, extra: Extra = {}): RequestStep => ({ id, method: 'GET', path, ...extra })

export const post = (id: string, path: string, body: unknown, extra: Extra = {}): RequestStep => ({
  id,
  method: 'POST',
  path,
  body,
  ...extra,
})

export const put = (id: string, path: string, body: unknown, extra: Extra = {}): RequestStep => ({
  id,
  method: 'PUT',
  path,
  body,
  ...extra,
})

export const del = (id: string, path: string, body?: unknown, extra: Extra = {}): RequestStep => ({
  id,
  method: 'DELETE',
  path,
  ...(body ? { body } : {}),
  ...extra,
})

const PATCHES = {
  merge: 'application/merge-patch+json',
  json: 'application/json-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  apply: 'application/apply-patch+yaml',
  none: 'application/json',
}

export const patch = (
  id: string,
  path: string,
  type: keyof typeof PATCHES,
  body: unknown,
  { headers, ...extra }: Extra = {},
): RequestStep => ({
  id,
  method: 'PATCH',
  path,
  headers: { 'content-type': PATCHES[type], ...headers },
  body,
  ...extra,
})

export const watch = (id: string, path: string, extra: Extra = {}): RequestStep => ({
  id,
  method: 'GET',
  path,
  watch: true,
  timeoutMs: 60_000,
  ...extra,
})

export const collect = (of: string, extra: Omit<CollectStep, 'collect'> = {}): CollectStep => ({
  collect: of,
  ...extra,
})

export const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json' }
export const POM = { accept: 'application/json;as=PartialObjectMetadata;v=v1;g=meta.k8s.io,application/json' }
export const POML = { accept: 'application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io,application/json' }

export const RBAC = '/apis/rbac.authorization.k8s.io/v1'

type Rule = Readonly<Record<string, readonly string[]>>

/** Builds an RBAC rule from space-separated verbs and resources. A resource is `group:resource` or `resource`. */
export const may = (verbs: string, resources: string, more: Rule = {}): Rule => ({
  verbs: verbs.split(' '),
  apiGroups: [...new Set(resources.split(' ').map((one) => (one.includes(':') ? one.split(':')[0]! : '')))],
  resources: resources.split(' ').map((one) => one.split(':').at(-1)!),
  ...more,
})

/** Creates a ClusterRole, or a Role if `namespace` is set. */
export const role = (name: string, rules: readonly Rule[], namespace = ''): RequestStep =>
  post(`role-${name}`, `${RBAC}${namespace && `/namespaces/${namespace}`}/${namespace ? 'roles' : 'clusterroles'}`, {
    metadata: { name },
    rules,
  })

/**
 * Creates a role binding, and waits for it to take effect. `to` is a ClusterRole's name or `Role/name`. Each of the
 * space-separated `subjects` is a user name, `Group/name` or `ServiceAccount/namespace:name`.
 */
export const bind = (name: string, to: string, subjects: string, namespace = ''): (RequestStep | SleepStep)[] => {
  const path = `${RBAC}${namespace && `/namespaces/${namespace}`}/${namespace ? 'rolebindings' : 'clusterrolebindings'}`
  const [role, kind = 'ClusterRole'] = to.split('/').toReversed()
  const body = {
    metadata: { name },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name: role },
    subjects: subjects.split(' ').map((text) => {
      const [subject = '', kind = 'User'] = text.split('/').toReversed()
      const [account, ns] = subject.split(':').toReversed()
      return kind === 'ServiceAccount' ? { kind, name: account, ...(ns && { namespace: ns }) } : { kind, name: subject }
    }),
  }
  return [post(`bind-${name}`, path, body), { sleep: 300 }]
}

/** Adds a bearer token to a request. */
export const as = (token: string, step: RequestStep): RequestStep => ({
  ...step,
  headers: { ...step.headers, authorization: `Bearer ${token}` },
})

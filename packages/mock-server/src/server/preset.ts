import type { Clock, KubeObject } from '@freshread/core'
import type { KubeRequest } from '../apiserver/wire/message.ts'
import type { Identifiers } from '../apiserver/resources/identifiers.ts'
import { newObjects } from '../apiserver/resources/bootstrap.ts'
import { ANONYMOUS, type UserInfo } from '../lib/auth/users.ts'
import type { KubeServerOptions } from './options.ts'

const CLUSTER_ADMINS = 'kubeadm:cluster-admins'

/** The subject of the client certificate in kind's kubeconfig. */
export const KIND_SUBJECT: { readonly organization: string; readonly commonName: string } = {
  organization: CLUSTER_ADMINS,
  commonName: 'kubernetes-admin',
}

/** The user that {@link KIND_SUBJECT} authenticates as. */
const KIND_ADMIN: UserInfo = {
  username: KIND_SUBJECT.commonName,
  groups: [CLUSTER_ADMINS, 'system:authenticated'],
}

/**
 * Fills in the options that the preset implies. The defaults for the `cluster` option's own fields are filled in later,
 * when the simulated cluster is loaded.
 */
export function withPreset(options: KubeServerOptions): KubeServerOptions {
  if (options.preset !== 'kind') return options
  const { cluster = true, authorize = 'rbac', tokens = {}, serviceClusterIPRange = '10.96.0.0/16' } = options
  const { user = options.anonymousAuth === false ? undefined : userWithoutCredentials } = options
  return { ...options, cluster, authorize, tokens, serviceClusterIPRange, ...(user && { user }) }
}

/**
 * Returns the user of a request without credentials. With TLS, the user is anonymous. Without TLS, it is the admin,
 * because a client then has no way to authenticate: it cannot present a certificate, and kubectl sends no token.
 */
function userWithoutCredentials({ isTls }: KubeRequest): UserInfo {
  return isTls ? ANONYMOUS : KIND_ADMIN
}

/** The binding that gives kind's user its permissions. */
export const kindBindings: (clock: Clock, identifiers: Identifiers) => readonly KubeObject[] = newObjects(() => {
  const apiGroup = 'rbac.authorization.k8s.io'
  return [
    {
      kind: 'ClusterRoleBinding',
      apiVersion: `${apiGroup}/v1`,
      metadata: { name: CLUSTER_ADMINS },
      subjects: [{ kind: 'Group', apiGroup, name: CLUSTER_ADMINS }],
      roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
    },
  ]
})

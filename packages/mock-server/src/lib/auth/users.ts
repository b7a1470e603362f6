/** An authenticated user (`authentication.k8s.io/v1: UserInfo`). */
export interface UserInfo {
  readonly username: string
  readonly uid?: string
  readonly groups: readonly string[]
  readonly extra?: Readonly<Record<string, readonly string[]>>
}

/** The cluster administrator. Requests run as this user unless the server's options configure authentication. */
export const ADMIN: UserInfo = { username: 'admin', uid: 'admin', groups: ['system:masters', 'system:authenticated'] }

/** The user of a request without credentials (`apiserver: pkg/authentication/request/anonymous`). */
export const ANONYMOUS: UserInfo = { username: 'system:anonymous', groups: ['system:unauthenticated'] }

/** The user that the API server uses for its own requests (`pkg/authentication/user: APIServerUser`). */
export const API_SERVER: UserInfo = {
  username: 'system:apiserver',
  groups: ['system:masters', 'system:authenticated'],
}

/** The user that a service account's token authenticates as (`apiserver: pkg/authentication/serviceaccount`). */
export function serviceAccount(namespace: string, name: string): UserInfo {
  return {
    username: `system:serviceaccount:${namespace}:${name}`,
    groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'],
  }
}

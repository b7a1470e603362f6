import { StatusError } from '@freshread/core'
import { aggregateMessage } from '@freshread/core/apiserver'
import type { Authorizer } from '../../authorization/authorizer.ts'
import type { AuthorizationAttributes } from '../../../lib/auth/attributes.ts'
import { forbidden } from '../../authorization/forbidden.ts'
import type { UserInfo } from '../../../lib/auth/users.ts'
import { domainPrefixedPath, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import type { ImpersonationRequest } from './impersonation-headers.ts'

/** The result of an allowed impersonation. */
export interface Impersonated {
  readonly user: UserInfo
  /** The verb that allowed a constrained impersonation; `''` for the legacy mode. */
  readonly constraint: string
}

/**
 * The impersonation modes, most constrained first (`apiserver: pkg/endpoints/filters/impersonation: mode.go`). A
 * constrained mode needs two permissions: `impersonate:MODE` on the impersonated user, and `impersonate-on:MODE:VERB` on
 * the target of the request. The last entry is the legacy mode, which needs only `impersonate`.
 */
const MODES = ['associated-node', 'arbitrary-node', 'serviceaccount', 'user-info', ''] as const
type Mode = (typeof MODES)[number]

/**
 * If a request impersonates at least this many groups or extra values, the server first checks for permission on `*`.
 * If that is granted, the check of each value is skipped.
 */
const WILDCARD_CHECK_THRESHOLD = 4
/** The maximum number of users whose last successful mode is cached. */
const MAX_CACHED_USERS = 10_000

/** Authorizes impersonation requests. */
export class Impersonation {
  readonly #authorizer: Authorizer
  /**
   * The mode that last succeeded for each caller. That mode is tried first, so its error is reported if all modes fail.
   */
  readonly #last = new Map<string, Mode>()

  constructor(authorizer: Authorizer) {
    this.#authorizer = authorizer
  }

  /**
   * Returns the impersonated user. Throws a 403 if the caller lacks the permission.
   *
   * @param attributes the caller and the request that they are making
   */
  async impersonate(wanted: ImpersonationRequest, attributes: AuthorizationAttributes): Promise<Impersonated> {
    const { username } = attributes.user
    const last = this.#last.get(username)
    const modes = last === undefined ? MODES : [last, ...MODES.filter((mode) => mode !== last)]
    let refusal: unknown
    for (const mode of modes) {
      if (!applies(mode, wanted, attributes.user)) continue
      try {
        const user = await this.#check(mode, wanted, attributes)
        if (this.#last.size >= MAX_CACHED_USERS) this.#last.clear()
        this.#last.set(username, mode)
        return { user, constraint: mode === '' ? '' : `impersonate:${mode}` }
      } catch (error) {
        if (!(error instanceof StatusError)) throw error
        refusal ??= error
      }
    }
    throw refusal
  }

  async #check(mode: Mode, wanted: ImpersonationRequest, attributes: AuthorizationAttributes): Promise<UserInfo> {
    const asking = mode === 'associated-node' ? withoutExtras(attributes) : attributes
    if (mode !== '') await this.#require({ ...asking, verb: `impersonate-on:${mode}:${attributes.verb}` })
    const { username, uid, groups, extra } = wanted
    const question = (group: string, resource: string, name: string): AuthorizationAttributes => ({
      user: asking.user,
      verb: mode === '' ? 'impersonate' : `impersonate:${mode}`,
      group,
      version: 'v1',
      resource,
      subresource: '',
      namespace: '',
      name,
      path: '',
    })
    const usersGroup = mode === '' ? '' : 'authentication.k8s.io'
    const node = mode === '' ? undefined : nodeOf(username)
    const account = accountOf(username)
    if (account !== undefined) {
      const { namespace, name } = account
      await this.#require({ ...question(usersGroup, 'serviceaccounts', name), namespace })
    } else if (node !== undefined) {
      await this.#require(question(usersGroup, 'nodes', mode === 'associated-node' ? '*' : node))
    } else await this.#require(question(usersGroup, 'users', username))
    if (uid !== '') await this.#require(question('authentication.k8s.io', 'uids', uid))
    await this.#requireGroups(mode, question(usersGroup, 'groups', ''), groups)
    await this.#requireExtra(mode, question('authentication.k8s.io', 'userextras', ''), extra)
    return {
      username,
      groups: groupsOf(wanted, account?.namespace, node !== undefined),
      ...(uid !== '' && { uid }),
      ...(extra.size > 0 && { extra: Object.fromEntries(extra) }),
    }
  }

  async #requireGroups(mode: Mode, question: AuthorizationAttributes, groups: readonly string[]): Promise<void> {
    if (mode !== '') {
      if (groups.includes('')) throw forbidden(question, 'impersonating the empty string group is not allowed')
      if (groups.includes('system:masters')) {
        const reason = 'impersonating the system:masters group is not allowed'
        throw forbidden({ ...question, name: 'system:masters' }, reason)
      }
      if (groups.length >= WILDCARD_CHECK_THRESHOLD && (await this.#allows({ ...question, name: '*' }))) return
    }
    for (const name of groups) await this.#require({ ...question, name })
  }

  async #requireExtra(
    mode: Mode,
    question: AuthorizationAttributes,
    extra: ImpersonationRequest['extra'],
  ): Promise<void> {
    if (mode !== '') {
      const wrong = extraError(extra)
      if (wrong !== undefined) throw forbidden(question, wrong)
      const count = [...extra.values()].reduce((sum, values) => sum + values.length, 0)
      if (count >= WILDCARD_CHECK_THRESHOLD && (await this.#allows({ ...question, subresource: '*', name: '*' })))
        return
    }
    for (const [subresource, values] of extra) {
      for (const name of values) await this.#require({ ...question, subresource, name })
    }
  }

  async #allows(attributes: AuthorizationAttributes): Promise<boolean> {
    return (await this.#authorizer.authorize(attributes)).allowed
  }

  async #require(attributes: AuthorizationAttributes): Promise<void> {
    const { allowed, reason } = await this.#authorizer.authorize(attributes)
    if (!allowed) throw forbidden(attributes, reason)
  }
}

/** Whether a mode applies to this caller and the requested user. */
function applies(mode: Mode, wanted: ImpersonationRequest, { username, extra }: UserInfo): boolean {
  const node = nodeOf(wanted.username)
  const account = accountOf(wanted.username)
  const onlyName = wanted.uid === '' && wanted.groups.length === 0 && wanted.extra.size === 0
  switch (mode) {
    case 'associated-node': {
      const own = extra?.['authentication.kubernetes.io/node-name']
      return onlyName && node !== undefined && accountOf(username) !== undefined && own?.length === 1 && own[0] === node
    }
    case 'arbitrary-node':
      return onlyName && node !== undefined
    case 'serviceaccount':
      return onlyName && account !== undefined
    case 'user-info':
      return node === undefined && account === undefined
    case '':
      return true
  }
}

/**
 * Replaces the caller's `extra` with a single entry that lists its keys, for the `associated-node` mode. The original
 * values name the caller's node and pod. Without them, the authorization check is the same on every node.
 */
function withoutExtras(attributes: AuthorizationAttributes): AuthorizationAttributes {
  const keys = Object.keys(attributes.user.extra ?? {}).sort()
  const extra = { 'authentication.kubernetes.io/associated-node-keys': keys }
  return { ...attributes, user: { ...attributes.user, extra } }
}

function groupsOf(
  { username, groups }: ImpersonationRequest,
  namespace: string | undefined,
  isNode: boolean,
): readonly string[] {
  const own = [...groups]
  if (isNode) own.push('system:nodes')
  else if (namespace !== undefined && groups.length === 0) {
    own.push('system:serviceaccounts', `system:serviceaccounts:${namespace}`)
  }
  const implied = username === 'system:anonymous' ? 'system:unauthenticated' : 'system:authenticated'
  return own.includes(implied) || own.includes('system:unauthenticated') ? own : [...own, implied]
}

function nodeOf(username: string): string | undefined {
  const name = username.startsWith('system:node:') ? username.slice('system:node:'.length) : ''
  return name !== '' && isDNSSubdomain(name).length === 0 ? name : undefined
}

/** Parses a service account's username; undefined for any other user. */
function accountOf(username: string): { readonly namespace: string; readonly name: string } | undefined {
  const [system, kind, namespace = '', name = '', ...rest] = username.split(':')
  if (system !== 'system' || kind !== 'serviceaccount' || rest.length > 0) return undefined
  if (isDNSLabel(namespace).length > 0 || isDNSSubdomain(name).length > 0) return undefined
  return { namespace, name }
}

/** Returns an error message if the requested extra has an invalid key or an empty value. */
function extraError(extra: ImpersonationRequest['extra']): string | undefined {
  for (const [key, values] of extra) {
    if (key === '') return 'impersonating the empty string key in extra is not allowed'
    const errors = domainPrefixedPath('extra.key', key).map(({ message }) => message)
    if (errors.length > 0) return `impersonating an invalid key in extra is not allowed: ${aggregateMessage(errors)}`
    if (values.includes('')) return 'impersonating the empty string value in extra is not allowed'
  }
  return undefined
}

import { StatusError } from '@freshread/core'
import { aggregateMessage } from '@freshread/core/apiserver'
import type { Authorizer } from '../../authorization/authorizer.ts'
import type { AuthorizationAttributes } from '../../../lib/auth/attributes.ts'
import { forbidden } from '../../authorization/forbidden.ts'
import type { UserInfo } from '../../../lib/auth/users.ts'
import { domainPrefixedPath, isDNSLabel, isDNSSubdomain } from '../../../lib/validation/names.ts'
import type { WantedUser } from './wanted-user.ts'

/** Who somebody is taken for. */
export interface Impersonated {
  readonly user: UserInfo
  /** The verb that allowed it, where it is one of the narrow ones. */
  readonly constraint: string
}

/**
 * Ways to be taken for somebody else, the narrow ones first (`apiserver: pkg/endpoints/filters/impersonation: mode.go`).
 * Each needs two verbs: `impersonate:MODE` on who is wanted, `impersonate-on:MODE:VERB` on what is done as them. The
 * last is the one that has always been there; it needs `impersonate`.
 */
const MODES = ['associated-node', 'arbitrary-node', 'serviceaccount', 'user-info', ''] as const
type Mode = (typeof MODES)[number]

/** As many groups, or extras, are asked for in one question first. */
const MANY = 4
/** Users whose last mode is remembered. */
const MOST_USERS = 10_000

/** Decides whether people may be taken for others. */
export class Impersonation {
  readonly #authorizer: Authorizer
  /** What was last allowed to each user is tried first, and its error is the one that is told. */
  readonly #last = new Map<string, Mode>()

  constructor(authorizer: Authorizer) {
    this.#authorizer = authorizer
  }

  /**
   * Takes somebody for somebody else. Throws the 403 when they may not.
   *
   * @param attributes what is asked for, and by whom
   */
  async impersonate(wanted: WantedUser, attributes: AuthorizationAttributes): Promise<Impersonated> {
    const { username } = attributes.user
    const last = this.#last.get(username)
    const modes = last === undefined ? MODES : [last, ...MODES.filter((mode) => mode !== last)]
    let refusal: unknown
    for (const mode of modes) {
      if (!applies(mode, wanted, attributes.user)) continue
      try {
        const user = await this.#check(mode, wanted, attributes)
        if (this.#last.size >= MOST_USERS) this.#last.clear()
        this.#last.set(username, mode)
        return { user, constraint: mode === '' ? '' : `impersonate:${mode}` }
      } catch (error) {
        if (!(error instanceof StatusError)) throw error
        refusal ??= error
      }
    }
    throw refusal
  }

  async #check(mode: Mode, wanted: WantedUser, attributes: AuthorizationAttributes): Promise<UserInfo> {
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
      if (groups.length >= MANY && (await this.#allows({ ...question, name: '*' }))) return
    }
    for (const name of groups) await this.#require({ ...question, name })
  }

  async #requireExtra(mode: Mode, question: AuthorizationAttributes, extra: WantedUser['extra']): Promise<void> {
    if (mode !== '') {
      const wrong = extraError(extra)
      if (wrong !== undefined) throw forbidden(question, wrong)
      const count = [...extra.values()].reduce((sum, values) => sum + values.length, 0)
      if (count >= MANY && (await this.#allows({ ...question, subresource: '*', name: '*' }))) return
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

/** Whether a mode is for such users. */
function applies(mode: Mode, wanted: WantedUser, { username, extra }: UserInfo): boolean {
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

/** Who runs on a node is asked about alike on all of them: of what is known of them only the names are told. */
function withoutExtras(attributes: AuthorizationAttributes): AuthorizationAttributes {
  const keys = Object.keys(attributes.user.extra ?? {}).sort()
  const extra = { 'authentication.kubernetes.io/associated-node-keys': keys }
  return { ...attributes, user: { ...attributes.user, extra } }
}

function groupsOf({ username, groups }: WantedUser, namespace: string | undefined, isNode: boolean): readonly string[] {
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

/** The service account that a name is of, if it is one. */
function accountOf(username: string): { readonly namespace: string; readonly name: string } | undefined {
  const [system, kind, namespace = '', name = '', ...rest] = username.split(':')
  if (system !== 'system' || kind !== 'serviceaccount' || rest.length > 0) return undefined
  if (isDNSLabel(namespace).length > 0 || isDNSSubdomain(name).length > 0) return undefined
  return { namespace, name }
}

/** What is wrong with what is wanted beside name and groups. */
function extraError(extra: WantedUser['extra']): string | undefined {
  for (const [key, values] of extra) {
    if (key === '') return 'impersonating the empty string key in extra is not allowed'
    const errors = domainPrefixedPath('extra.key', key).map(({ message }) => message)
    if (errors.length > 0) return `impersonating an invalid key in extra is not allowed: ${aggregateMessage(errors)}`
    if (values.includes('')) return 'impersonating the empty string value in extra is not allowed'
  }
  return undefined
}

import type { Clock } from '@freshread/core'
import { messageOf, newUnauthorized } from '@freshread/core/apiserver'
import { ADMIN, ANONYMOUS, type UserInfo } from '../../lib/auth/users.ts'
import { encodeHex } from '../../lib/go/hex.ts'
import type { WarningRecorder } from '../wire/headers.ts'
import type { KubeRequest } from '../wire/message.ts'
import { ISSUER, readToken, UnknownToken, validateClaims, type Lookup } from './service-account-tokens.ts'

/** Says who a request comes from. */
export type UserOf = (request: KubeRequest) => UserInfo

/** What an {@link Authenticator} goes by. */
export interface AuthenticatorOptions {
  readonly clock: Clock
  readonly lookup: Lookup
  /** Who comes without credentials; default the admin, and anonymous where there are `tokens`. */
  readonly user: UserInfo | UserOf | undefined
  /** Who has which bearer token. Without it, tokens that nobody knows are as good as none. */
  readonly tokens: Readonly<Record<string, UserInfo>> | undefined
  /** Whether somebody without credentials may come where there are `tokens`. */
  readonly anonymousAuth: boolean
  /** Whether permissions depend on the user. */
  readonly authorizes: boolean
}

/** Who has a token, and for whom it is meant. */
export interface TokenOwner {
  readonly user: UserInfo
  readonly audiences: readonly string[]
}

const SPACE_WARNING = 'the provided Authorization header contains extra space before the bearer token, and is ignored'

/** Finds out who asks (`pkg/kubeapiserver/authenticator: config.go`): certificates first, then tokens. */
export class Authenticator {
  /** A token of the admin; where any will do, one that says so. */
  readonly adminToken: string
  readonly #options: AuthenticatorOptions
  readonly #tokens: ReadonlyMap<string, UserInfo> | undefined
  /** Who has no credentials; undefined when nobody may come without. */
  readonly #user: UserInfo | UserOf | undefined

  constructor(options: AuthenticatorOptions) {
    this.#options = options
    const { user, tokens, anonymousAuth } = options
    this.adminToken = tokens === undefined ? 'freshread' : encodeHex(crypto.getRandomValues(new Uint8Array(16)))
    const owners = tokens && Object.entries({ ...tokens, [this.adminToken]: ADMIN })
    this.#tokens = owners && new Map(owners.map(([token, owner]) => [token, authenticated(owner)]))
    this.#user = user ?? (tokens === undefined ? ADMIN : anonymousAuth ? ANONYMOUS : undefined)
  }

  /** Whether requests without credentials are rejected. */
  get requiresCredentials(): boolean {
    return this.#user === undefined
  }

  /** Whether permissions are enforced, but a client without valid credentials is the admin and has them all. */
  get bypassesAuthorization(): boolean {
    return this.#options.authorizes && this.#user === ADMIN
  }

  /**
   * Whom a request comes from. Throws the 401 for credentials that are no good.
   *
   * @param warnings take what the client is to be told
   */
  authenticateRequest(request: KubeRequest, warnings: WarningRecorder): UserInfo | Promise<UserInfo> {
    const { clientCertificate, headers } = request
    if (clientCertificate !== undefined && clientCertificate !== 'invalid') return authenticated(clientCertificate)
    const token = bearerToken(headers['authorization'], warnings)
    if (token !== undefined) {
      const known = this.#tokens?.get(token)
      if (known !== undefined) return known
    }
    if (this.#mayExpire(token)) return this.#authenticateBearer(request, token)
    if (clientCertificate === 'invalid') throw unauthorized()
    return this.#withoutCredentials(request)
  }

  /** Tokens of service accounts are JSON objects in base64. */
  #mayExpire(token: string | undefined): token is string {
    return token !== undefined && (this.#tokens !== undefined || token.startsWith('ey'))
  }

  /**
   * Who has a token that is meant for one of these audiences.
   *
   * @throws Error that says why it is no good
   */
  async authenticateToken(token: string, audiences: readonly string[] = [ISSUER]): Promise<TokenOwner> {
    const owner = this.#staticOwner(token)
    if (owner !== undefined && audiences.includes(ISSUER)) return { user: owner, audiences: [ISSUER] }
    const claims = readToken(token)
    const accepted = claims.aud.filter((audience) => audiences.includes(audience))
    if (accepted.length === 0) {
      throw new Error(
        `[invalid bearer token, token audiences ${quoted(claims.aud)} is invalid for the target audiences ${quoted(audiences)}]`,
      )
    }
    try {
      const user = await validateClaims(claims, this.#options.clock, this.#options.lookup)
      return { user, audiences: accepted }
    } catch (error) {
      throw new Error(`[invalid bearer token, ${messageOf(error)}]`, { cause: error })
    }
  }

  async #authenticateBearer(request: KubeRequest, token: string): Promise<UserInfo> {
    try {
      return (await this.authenticateToken(token)).user
    } catch (error) {
      if (error instanceof UnknownToken && this.#ignoresUnknown(token)) return this.#withoutCredentials(request)
      throw unauthorized(error)
    }
  }

  #staticOwner(token: string): UserInfo | undefined {
    if (this.#tokens !== undefined) return this.#tokens.get(token)
    if (token !== this.adminToken) return undefined
    return typeof this.#user === 'object' ? authenticated(this.#user) : ADMIN
  }

  /**
   * Without `tokens`, an unknown token counts as none. If permissions matter, an unknown JWT must not: a stale service
   * account token would get the admin's rights. A `user` function decides for itself.
   */
  #ignoresUnknown(token: string): boolean {
    if (this.#tokens !== undefined) return false
    return !this.#options.authorizes || typeof this.#user === 'function' || !token.startsWith('eyJ')
  }

  #withoutCredentials(request: KubeRequest): UserInfo {
    const user = this.#user
    if (user === undefined) throw unauthorized()
    return typeof user === 'function' ? user(request) : user
  }
}

/** `pkg/authentication/request/bearertoken`. */
function bearerToken(header: string | undefined, warnings?: WarningRecorder): string | undefined {
  if (header === undefined) return undefined
  const [scheme = '', token = '', ...rest] = header.trim().split(' ')
  if (scheme.toLowerCase() !== 'bearer') return undefined
  if (token !== '') return token
  if (rest.length > 0) warnings?.add(SPACE_WARNING)
  return undefined
}

function authenticated(user: UserInfo): UserInfo {
  const { username, groups } = user
  if (username === ANONYMOUS.username || groups.some((group) => /^system:(un)?authenticated$/.test(group))) return user
  return { ...user, groups: [...groups, 'system:authenticated'] }
}

function quoted(texts: readonly string[]): string {
  return `[${texts.map((text) => JSON.stringify(text)).join(' ')}]`
}

/** Why is told to nobody who may not come in. */
function unauthorized(cause?: unknown): Error {
  const error = newUnauthorized('Unauthorized')
  error.cause = cause
  return error
}

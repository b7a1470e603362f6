import { type Rule, type Rules, describeValue, isRecord, validateOptions } from '../../../lib/validate.ts'
import {
  type Impersonation,
  impersonationHeaders,
  isIdentityHeader,
  isImpersonationHeader,
} from './identity-headers.ts'

/** The user of a client from `with()`: headers that replace those of the original client. */
export class Identity {
  readonly headers: Readonly<Record<string, string>>
  /** Whether this identity replaces the original client's credentials. If false, it changes only the impersonation. */
  readonly hasToken: boolean
  #key: string | undefined

  private constructor(headers: Record<string, string>) {
    this.headers = headers
    this.hasToken = 'authorization' in headers
  }

  /**
   * Returns the identity for the options of `with()`. An explicit `undefined` for `token` or `impersonate` throws.
   * Otherwise, a failed lookup of a user's token would silently select the parent's identity.
   */
  static derive(parent: Identity | undefined, options: IdentityOptions): Identity | undefined {
    if (!('token' in options || 'impersonate' in options)) return parent
    const authorization = 'token' in options ? `Bearer ${checkToken(options.token)}` : parent?.headers['authorization']
    return new Identity({
      ...(authorization && { authorization }),
      ...('impersonate' in options && impersonationHeaders(checkImpersonation(options.impersonate))),
    })
  }

  /** A string that is the same for two identities only if their headers are equal. */
  get key(): string {
    if (this.#key !== undefined) return this.#key
    let key = ''
    // A line break is a safe separator, because no header contains one.
    for (const name in this.headers) key += `${name}\n${this.headers[name]}\n`
    return (this.#key = key)
  }

  /** Whether a header of the original client must not be sent. */
  replaces(name: string): boolean {
    return this.hasToken ? isIdentityHeader(name) : isImpersonationHeader(name)
  }

  /** Replaces the identity in the original client's headers. */
  applyTo(original: Readonly<Record<string, string>>): Record<string, string> {
    const headers = { ...this.headers }
    for (const name in original) if (!this.replaces(name)) headers[name] = original[name]!
    return headers
  }
}

interface IdentityOptions {
  readonly token?: unknown
  readonly impersonate?: unknown
}

/**
 * Trims and validates a bearer token. It must not be empty or contain a space, because the server ignores an empty
 * token and anything after a space.
 *
 * @param describe completes the error's message
 */
export function parseBearerToken(given: unknown, describe: (problem: string) => string): string {
  const token = typeof given === 'string' ? given.trim() : ''
  if (/^[!-~]+$/.test(token)) return token
  // The error does not quote a string, which may be a credential.
  const found = token ? 'a string with spaces or non-ASCII characters' : describeValue(given)
  throw new TypeError(describe(`a bearer token without the "Bearer" prefix, got ${found}`))
}

function checkToken(given: unknown): string {
  return parseBearerToken(
    given,
    (problem) => `KubeClient.with: option "token" must be ${problem}; respond with 401 if the user has none`,
  )
}

/** Whether a name survives being sent in a header. HTTP trims spaces, and UTF-8 cannot encode a lone surrogate. */
function isName(value: unknown): boolean {
  return typeof value === 'string' && !/^$|^ | $|[\p{Cc}\p{Cs}]/u.test(value)
}

const areNames = (value: unknown): boolean => Array.isArray(value) && Array.from(value).every(isName)

const NAME = 'without control characters or surrounding spaces'
const name: Rule = { expected: `a non-empty string ${NAME}`, test: isName }

const IMPERSONATION_RULES: Rules<Impersonation> = {
  user: name,
  groups: { expected: `an array of non-empty strings ${NAME}`, test: areNames },
  uid: name,
  extra: {
    expected: `a plain object of arrays of non-empty strings ${NAME}`,
    test: (value) => isRecord(value) && Object.entries(value).every(([key, values]) => isName(key) && areNames(values)),
  },
}

function checkImpersonation(given: unknown): Impersonation {
  const isObject = typeof given === 'object' && given !== null
  const checked =
    isObject && validateOptions('KubeClient.with: impersonate', given as Impersonation, IMPERSONATION_RULES)
  if (checked && checked.user) return checked
  const found = isObject ? 'no user' : describeValue(given)
  throw new TypeError(`KubeClient.with: option "impersonate" must name a user, as in { user: 'jane' }, got ${found}`)
}

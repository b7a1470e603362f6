import type { Clock, KubeObject } from '@freshread/core'
import { newNotFound } from '@freshread/core/apiserver'
import type { StrategyContext } from '../resources/strategy.ts'
import { serviceAccount, type UserInfo } from '../../lib/auth/users.ts'
import { newUid } from '../resources/system-fields.ts'
import { claimsOf, type TokenSigner } from './signed-tokens.ts'

/** The issuer of service account tokens. The same URL is the default audience of a token. */
export const ISSUER = 'https://kubernetes.default.svc'

/** A reference to an object in a token's claims. */
export interface ObjectRef {
  readonly name: string
  readonly uid?: string
}

/**
 * A token's `kubernetes.io` claim, which names the service account and the objects that the token is bound to
 * (`pkg/serviceaccount: claims.go`).
 */
export interface AccountClaims {
  readonly namespace: string
  readonly serviceaccount: ObjectRef
  readonly pod?: ObjectRef
  readonly node?: ObjectRef
  readonly secret?: ObjectRef
  /** The expiry that the client requested, in seconds since the epoch. Set only if the server extended the lifetime. */
  readonly warnafter?: number
}

interface Claims {
  readonly iss: string
  readonly aud: readonly string[]
  readonly sub: string
  readonly jti: string
  readonly exp: number
  readonly iat: number
  readonly nbf: number
  readonly 'kubernetes.io': AccountClaims
}

/** The clock skew that is tolerated when a token's validity is checked, in seconds (`go-jose: jwt.DefaultLeeway`). */
const LEEWAY = 60

/** Reads an object from storage, such as a token's ServiceAccount or bound pod. */
export type Lookup = StrategyContext['lookup']

/**
 * Issues a service account token.
 *
 * @param seconds the token's lifetime
 * @returns the token and its ID
 */
export function issueToken(
  signer: TokenSigner,
  clock: Clock,
  account: AccountClaims,
  audiences: readonly string[],
  seconds: number,
): { readonly token: string; readonly id: string } {
  const now = Math.floor(clock.now() / 1000)
  const id = newUid()
  const claims: Claims = {
    aud: audiences,
    exp: now + seconds,
    iat: now,
    iss: ISSUER,
    jti: id,
    'kubernetes.io': account,
    nbf: now,
    sub: serviceAccount(account.namespace, account.serviceaccount.name).username,
  }
  return { token: signer.sign(claims), id }
}

/** Thrown for a token that was not signed with this server's key. */
export class UnknownToken extends Error {}

/**
 * Verifies a token's signature and returns its claims.
 *
 * @throws UnknownToken if the token was not signed with this server's key
 */
export function readToken(signer: TokenSigner, token: string): Claims {
  const claims = claimsOf(token) as Partial<Claims> | undefined
  if (claims?.iss !== ISSUER) throw new UnknownToken('invalid bearer token')
  const error = signer.signatureError(token)
  if (error !== '') throw new UnknownToken(`[invalid bearer token, ${error}]`)
  return claims as Claims
}

/** Returns a token's user. Throws if the token has expired, or if its service account or bound object is gone. */
export async function validateClaims(claims: Claims, clock: Clock, lookup: Lookup): Promise<UserInfo> {
  const now = clock.now() / 1000
  if (now - LEEWAY > claims.exp) throw new Error('service account token has expired')
  if (now + LEEWAY < claims.nbf) throw new Error('service account token is not valid yet')
  const { namespace, serviceaccount: account, secret, pod, node } = claims['kubernetes.io']
  const found = await lookup('', 'serviceaccounts', namespace, account.name)
  if (found === undefined) throw newNotFound({ group: '', resource: 'serviceaccounts' }, account.name)
  if (found.metadata.uid !== account.uid) {
    throw new Error(`service account UID (${found.metadata.uid}) does not match claim (${account.uid})`)
  }
  if (isGone(found, now)) throw new Error(`service account ${namespace}/${account.name} has been deleted`)
  const bound: readonly (readonly [kind: string, resource: string, ref: ObjectRef | undefined])[] = [
    ['secret', 'secrets', secret],
    ['pod', 'pods', pod],
    ['node', 'nodes', pod === undefined ? node : undefined],
  ]
  for (const [kind, resource, ref] of bound) {
    if (ref === undefined) continue
    const object = await lookup('', resource, resource === 'nodes' ? '' : namespace, ref.name)
    if (object === undefined || isGone(object, now)) throw new Error('service account token has been invalidated')
    const { uid } = object.metadata
    if (uid === ref.uid) continue
    const what = kind === 'secret' ? 'Secret' : kind
    throw new Error(`${what} UID (${uid}) does not match service account ${kind} ref claim (${ref.uid})`)
  }
  return userOf(claims)
}

/**
 * Whether token validation treats an object as deleted. That is the case once its `deletionTimestamp` is more than
 * `LEEWAY` seconds in the past, even if the object still exists.
 */
function isGone({ metadata }: KubeObject, now: number): boolean {
  const { deletionTimestamp } = metadata
  return deletionTimestamp != null && Date.parse(deletionTimestamp) / 1000 < now - LEEWAY
}

const EXTRA = 'authentication.kubernetes.io/'

function userOf({ jti, 'kubernetes.io': { namespace, serviceaccount: account, pod, node } }: Claims): UserInfo {
  const extra: Record<string, readonly string[]> = { [`${EXTRA}credential-id`]: [`JTI=${jti}`] }
  for (const [kind, ref] of [['node', node] as const, ['pod', pod] as const]) {
    if (ref === undefined) continue
    extra[`${EXTRA}${kind}-name`] = [ref.name]
    if (ref.uid !== undefined) extra[`${EXTRA}${kind}-uid`] = [ref.uid]
  }
  return { ...serviceAccount(namespace, account.name), ...(account.uid && { uid: account.uid }), extra }
}

import type * as Crypto from 'node:crypto'
import type { KeyObject } from 'node:crypto'
import { decodePlainBase64, encodeBase64 } from '../../lib/go/base64.ts'

/*
 * JSON web tokens that this process signs, and knows again (`pkg/serviceaccount: jwt.go`). Nothing here waits: requests
 * for tokens are answered while time stands still, which WebCrypto could not do. A browser has nothing else: its tokens
 * are not signed.
 */

const encoder = new TextEncoder()
const decoder = new TextDecoder()

interface SigningKey {
  /** As tokens and key sets name it. */
  readonly id: string
  readonly privateKey: KeyObject
  readonly publicKey: KeyObject
}

/** Node's, which takes longer to load than all the rest of this file; `undefined` in a browser. */
const nodeCrypto = (): typeof Crypto | undefined => globalThis.process?.getBuiltinModule?.('node:crypto')

let made: SigningKey | undefined

/** The key of this process, made when it is first needed: all its servers take each other's tokens, as replicas do. */
function signingKey(): SigningKey | undefined {
  const crypto = nodeCrypto()
  if (crypto === undefined) return undefined
  if (made === undefined) {
    const { privateKey, publicKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const der = publicKey.export({ type: 'spki', format: 'der' })
    made = { id: crypto.createHash('sha256').update(der).digest('base64url'), privateKey, publicKey }
  }
  return made
}

/** How signatures stand in tokens: two numbers, one after the other. */
const dsaEncoding = 'ieee-p1363'

/** A token that says this. */
export function signToken(claims: object): string {
  const key = signingKey()
  const header = key === undefined ? { alg: 'none' } : { alg: 'ES256', kid: key.id }
  const text = `${toBase64url(header)}.${toBase64url(claims)}`
  if (key === undefined) return `${text}.`
  const signature = nodeCrypto()!.sign('sha256', encoder.encode(text), { key: key.privateKey, dsaEncoding })
  return `${text}.${signature.toString('base64url')}`
}

/** Why a token was not signed here; `''` for one that was. */
export function signatureError(token: string): string {
  const key = signingKey()
  const end = token.lastIndexOf('.')
  const signature = bytesOf(token.slice(end + 1))
  const { kid = '' } = Object(partOf(token, 0)) as { readonly kid?: string }
  if (kid !== '' && kid !== key?.id) return 'invalid signature, no keys found'
  const text = encoder.encode(token.slice(0, end))
  const isGood =
    key === undefined || signature === undefined
      ? signature?.length === 0
      : nodeCrypto()!.verify('sha256', text, { key: key.publicKey, dsaEncoding }, signature)
  return isGood ? '' : 'go-jose/go-jose: error in cryptographic primitive'
}

/** What a token says; `undefined` for a text that is none. */
export function claimsOf(token: string): unknown {
  return partOf(token, 1)
}

function partOf(token: string, index: 0 | 1): unknown {
  const parts = token.split('.')
  const bytes = parts.length === 3 ? bytesOf(parts[index]!) : undefined
  if (bytes === undefined) return undefined
  try {
    return JSON.parse(decoder.decode(bytes))
  } catch {
    return undefined
  }
}

/** The keys by which others can verify tokens of this process, as a JSON Web Key Set lists them. */
export function publicKeys(): readonly object[] {
  const key = signingKey()
  if (key === undefined) return []
  const { kty, crv, x, y } = key.publicKey.export({ format: 'jwk' })
  return [{ use: 'sig', kty, kid: key.id, crv, alg: 'ES256', x, y }]
}

function toBase64url(value: object): string {
  return encodeBase64(encoder.encode(JSON.stringify(value)))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}

function bytesOf(text: string): Uint8Array | undefined {
  if (!/^[\w-]*$/.test(text)) return undefined
  try {
    return decodePlainBase64(text.replaceAll('-', '+').replaceAll('_', '/'))
  } catch {
    return undefined
  }
}

import type * as Crypto from 'node:crypto'
import type { KeyObject } from 'node:crypto'
import { decodePlainBase64, encodeBase64 } from '../../lib/go/base64.ts'

/*
 * Signs and verifies JSON Web Tokens (`pkg/serviceaccount: jwt.go`). This module uses only synchronous cryptography, so
 * that token requests complete under a fake clock. Browsers have no synchronous crypto API, so tokens are unsigned
 * there.
 */

const encoder = new TextEncoder()
const decoder = new TextDecoder()

interface SigningKey {
  /** The key ID, which is `kid` in tokens and key sets. */
  readonly id: string
  readonly privateKey: KeyObject
  readonly publicKey: KeyObject
}

/** Loads `node:crypto` lazily, because it is slow to load. Returns `undefined` in a browser. */
const nodeCrypto = (): typeof Crypto | undefined => globalThis.process?.getBuiltinModule?.('node:crypto')

let cachedKey: SigningKey | undefined

/**
 * Returns the signing key, which is generated on first use, or `undefined` in a browser. All servers in a process share
 * the key, so they accept each other's tokens, as replicas of kube-apiserver do.
 */
function signingKey(): SigningKey | undefined {
  const crypto = nodeCrypto()
  if (crypto === undefined) return undefined
  if (cachedKey === undefined) {
    const { privateKey, publicKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' })
    const der = publicKey.export({ type: 'spki', format: 'der' })
    cachedKey = { id: crypto.createHash('sha256').update(der).digest('base64url'), privateKey, publicKey }
  }
  return cachedKey
}

/** The signature format of JWTs: the two ECDSA integers, concatenated. */
const dsaEncoding = 'ieee-p1363'

/** Returns a JWT with these claims. */
export function signToken(claims: object): string {
  const key = signingKey()
  const header = key === undefined ? { alg: 'none' } : { alg: 'ES256', kid: key.id }
  const text = `${toBase64url(header)}.${toBase64url(claims)}`
  if (key === undefined) return `${text}.`
  const signature = nodeCrypto()!.sign('sha256', encoder.encode(text), { key: key.privateKey, dsaEncoding })
  return `${text}.${signature.toString('base64url')}`
}

/** Verifies a token's signature. Returns an error message, or `''` if this process signed the token. */
export function signatureError(token: string): string {
  const key = signingKey()
  const end = token.lastIndexOf('.')
  const signature = bytesOf(token.slice(end + 1))
  const { kid = '' } = Object(partOf(token, 0)) as { readonly kid?: string }
  if (kid !== '' && kid !== key?.id) return 'invalid signature, no keys found'
  const text = encoder.encode(token.slice(0, end))
  const isValid =
    key === undefined || signature === undefined
      ? signature?.length === 0
      : nodeCrypto()!.verify('sha256', text, { key: key.publicKey, dsaEncoding }, signature)
  return isValid ? '' : 'go-jose/go-jose: error in cryptographic primitive'
}

/** Decodes a token's claims without verifying them; `undefined` if the string is not a JWT. */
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

/** The public keys that verify this process's tokens, as entries of a JSON Web Key Set. */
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

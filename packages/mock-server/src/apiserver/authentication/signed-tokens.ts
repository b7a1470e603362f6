import type * as Crypto from 'node:crypto'
import type { KeyObject } from 'node:crypto'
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
  readonly algorithm: string
  readonly hash: string
  readonly privateKey: KeyObject
  readonly publicKey: KeyObject
}

/** The JWT algorithm for each supported key type or curve. */
const ALGORITHMS: Readonly<Record<string, string>> = {
  rsa: 'RS256',
  prime256v1: 'ES256',
  secp384r1: 'ES384',
  secp521r1: 'ES512',
}
/** The signature format of JWTs: the two ECDSA integers, concatenated. */
const dsaEncoding = 'ieee-p1363'
const MAX_VERIFIED_TOKENS = 1000

export const EXPECTED_SIGNING_KEY = 'an unencrypted RSA or ECDSA (P-256, P-384 or P-521) private key in PEM'

/** Loads `node:crypto` lazily, because it is slow to load. Returns `undefined` in a browser. */
const nodeCrypto = (): typeof Crypto | undefined => globalThis.process?.getBuiltinModule?.('node:crypto')

let cachedKey: SigningKey | undefined

/**
 * Returns the default key, which is generated on first use, or `undefined` in a browser. All servers in a process share
 * the key, so they accept each other's tokens, as replicas of kube-apiserver do.
 */
function processKey(): SigningKey | undefined {
  const crypto = nodeCrypto()
  return crypto && (cachedKey ??= signingKeyOf(crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey))
}

/** Returns `undefined` if the text is not a supported private key, and in a browser. */
export function parseSigningKey(pem: string): SigningKey | undefined {
  try {
    return signingKeyOf(nodeCrypto()!.createPrivateKey(pem))
  } catch {
    return undefined
  }
}

function signingKeyOf(privateKey: KeyObject): SigningKey | undefined {
  const crypto = nodeCrypto()!
  const algorithm = ALGORITHMS[privateKey.asymmetricKeyDetails?.namedCurve ?? privateKey.asymmetricKeyType!]
  if (algorithm === undefined) return undefined
  const publicKey = crypto.createPublicKey(privateKey)
  const der = publicKey.export({ type: 'spki', format: 'der' })
  const id = crypto.createHash('sha256').update(der).digest('base64url')
  return { id, algorithm, hash: `sha${algorithm.slice(2)}`, privateKey, publicKey }
}

/** Signs and verifies the tokens of one server. */
export class TokenSigner {
  readonly #ownKey: SigningKey | undefined
  readonly #verified = new Set<string>()

  /** @param pem a key that `parseSigningKey` accepts. Default: the key of this process */
  constructor(pem?: string) {
    this.#ownKey = pem === undefined ? undefined : parseSigningKey(pem)
  }

  get algorithm(): string {
    return this.#ownKey?.algorithm ?? 'ES256'
  }

  /** Returns a JWT with these claims. */
  sign(claims: object): string {
    const key = this.#key
    const header = key === undefined ? { alg: 'none' } : { alg: key.algorithm, kid: key.id }
    const text = `${toBase64url(header)}.${toBase64url(claims)}`
    if (key === undefined) return `${text}.`
    const signature = nodeCrypto()!.sign(key.hash, encoder.encode(text), { key: key.privateKey, dsaEncoding })
    return `${text}.${signature.toString('base64url')}`
  }

  /** Verifies a token's signature. Returns an error message, or `''` if it was signed with this key. */
  signatureError(token: string): string {
    if (this.#verified.has(token)) return ''
    const key = this.#key
    const end = token.lastIndexOf('.')
    const signature = bytesOf(token.slice(end + 1))
    const { kid = '' } = Object(partOf(token, 0)) as { readonly kid?: string }
    if (kid !== '' && kid !== key?.id) return 'invalid signature, no keys found'
    const text = encoder.encode(token.slice(0, end))
    const isValid =
      key === undefined || signature === undefined
        ? signature?.length === 0
        : nodeCrypto()!.verify(key.hash, text, { key: key.publicKey, dsaEncoding }, signature)
    if (!isValid) return 'go-jose/go-jose: error in cryptographic primitive'
    if (this.#verified.size >= MAX_VERIFIED_TOKENS) this.#verified.clear()
    this.#verified.add(token)
    return ''
  }

  /** The public keys that verify the tokens, as entries of a JSON Web Key Set. */
  publicKeys(): readonly object[] {
    const key = this.#key
    if (key === undefined) return []
    const { kty, crv, n, e, x, y } = key.publicKey.export({ format: 'jwk' })
    const { id: kid, algorithm: alg } = key
    return [kty === 'RSA' ? { use: 'sig', kty, kid, alg, n, e } : { use: 'sig', kty, kid, crv, alg, x, y }]
  }

  get #key(): SigningKey | undefined {
    return this.#ownKey ?? processKey()
  }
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

function toBase64url(value: object): string {
  return encoder.encode(JSON.stringify(value)).toBase64({ alphabet: 'base64url', omitPadding: true })
}

function bytesOf(text: string): Uint8Array | undefined {
  if (!/^[\w-]*$/.test(text)) return undefined
  try {
    return Uint8Array.fromBase64(text, { alphabet: 'base64url' })
  } catch {
    return undefined
  }
}

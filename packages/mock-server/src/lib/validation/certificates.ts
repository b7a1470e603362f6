import { goQuote } from '@freshread/core/apiserver'
import { pemBlocks, type PEMBlock } from '../go/pem.ts'
import {
  parseCertificate,
  parseCertificateRequest,
  parsePrivateKey,
  type Certificate,
  type CertificateRequest,
} from '../go/x509.ts'

/**
 * Validates a webhook's CA bundle (`client-go: transport.TLSConfigFor`). Returns the error message, or `undefined` if
 * the bundle is valid.
 */
export function authorityError(bundle: Uint8Array): string | undefined {
  const blocks = [...pemBlocks(bundle)]
  if (blocks.length === 0) return 'unable to load root certificates: unable to parse bytes as PEM block'
  let failure: string | undefined
  for (const { type, hasHeaders, bytes } of blocks) {
    if (type !== 'CERTIFICATE' || hasHeaders) continue
    try {
      parseCertificate(bytes)
      return undefined
    } catch (error) {
      failure ??= `failed to parse certificate: ${(error as Error).message}`
    }
  }
  return `unable to load root certificates: ${failure ?? 'no valid certificate authority data seen'}`
}

/**
 * Validates a TLS certificate and key (`crypto/tls: X509KeyPair`). Returns the error message, or `undefined` if they
 * are valid.
 */
export function keyPairError(certificate: Uint8Array, key: Uint8Array): string | undefined {
  const blocks = [...pemBlocks(certificate)]
  const first = blocks.find(({ type }) => type === 'CERTIFICATE')
  if (first === undefined) return `tls: ${noCertificate(blocks)}`
  const keys = [...pemBlocks(key)]
  const found = keys.find(({ type }) => /(^| )PRIVATE KEY$/.test(type))
  if (found === undefined) return `tls: ${noKey(keys)}`
  let leaf: Certificate
  try {
    leaf = parseCertificate(first.bytes)
  } catch (error) {
    return (error as Error).message
  }
  let own: ReturnType<typeof parsePrivateKey>
  try {
    own = parsePrivateKey(found.bytes)
  } catch (error) {
    return `tls: failed to parse private key: ${(error as Error).message}`
  }
  if (own === undefined) return 'tls: failed to parse private key'
  if (leaf.publicKey === undefined) return 'tls: unknown public key algorithm'
  if (own.algorithm !== leaf.publicKey.algorithm) return 'tls: private key type does not match public key type'
  const matches = own.publicValue === undefined || own.publicValue === leaf.publicKey.value
  return matches ? undefined : 'tls: private key does not match public key'
}

const namesOf = (blocks: readonly PEMBlock[]): string => `[${blocks.map(({ type }) => type).join(' ')}]`

function noCertificate(blocks: readonly PEMBlock[]): string {
  if (blocks.length === 0) return 'failed to find any PEM data in certificate input'
  if (blocks.length === 1 && blocks[0]!.type.endsWith('PRIVATE KEY')) {
    return 'failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched'
  }
  return `failed to find "CERTIFICATE" PEM block in certificate input after skipping PEM blocks of the following types: ${namesOf(blocks)}`
}

function noKey(blocks: readonly PEMBlock[]): string {
  if (blocks.length === 0) return 'failed to find any PEM data in key input'
  if (blocks.length === 1 && blocks[0]!.type === 'CERTIFICATE') {
    return 'found a certificate rather than a key in the PEM for the private key'
  }
  return `failed to find PEM block with type ending in "PRIVATE KEY" in key input after skipping PEM blocks of the following types: ${namesOf(blocks)}`
}

/** Parses a DER certificate. Returns `undefined` if it is invalid. */
export function certificateOf(bytes: Uint8Array): Certificate | undefined {
  try {
    return parseCertificate(bytes)
  } catch {
    return undefined
  }
}

/** Parses the first PEM block as a certificate request (`certificates: ParseCSR`). Throws if it is invalid. */
export function requestIn(pem: Uint8Array): CertificateRequest {
  const [block] = pemBlocks(pem)
  if (block?.type !== 'CERTIFICATE REQUEST') throw new Error('PEM block type must be CERTIFICATE REQUEST')
  return parseCertificateRequest(block.bytes)
}

/**
 * Validates an issued PEM certificate chain (`validateCertificate`). Returns the error message, or `undefined` if the
 * chain is valid.
 */
export function issuedError(pem: Uint8Array): string | undefined {
  const blocks = [...pemBlocks(pem)]
  if (blocks.length === 0) return 'must contain at least one CERTIFICATE PEM block'
  for (const { type, hasHeaders, bytes } of blocks) {
    if (type !== 'CERTIFICATE') return `only CERTIFICATE PEM blocks are allowed, found ${goQuote(type)}`
    if (hasHeaders) return 'no PEM block headers are permitted'
    if (bytes.length === 0) return 'found CERTIFICATE PEM block containing 0 certificates'
    const error = thrownBy(() => parseCertificate(bytes))
    if (error !== undefined) return error
  }
  return undefined
}

/** Calls `act`, and returns the message of the error that it throws, if any. */
export function thrownBy(act: () => unknown): string | undefined {
  try {
    act()
    return undefined
  } catch (error) {
    return (error as Error).message
  }
}

import { bytesToHex } from '@noble/hashes/utils.js'
import {
  BOOLEAN,
  contextual,
  DERReader,
  GENERALIZED_TIME,
  INTEGER,
  NULL,
  OBJECT_IDENTIFIER,
  OCTET_STRING,
  SEQUENCE,
  SET,
  UTC_TIME,
} from './der.ts'

/*
 * The parts of Go's `crypto/x509` that affect API responses: parsing certificates, certificate requests and keys.
 * Signatures are not verified.
 */

/** A parsed certificate. */
export interface Certificate {
  /** The certificate's public key, or `undefined` if Go does not support the key's algorithm. */
  readonly publicKey: PublicKey | undefined
  /** The start of the validity period, in milliseconds since the epoch. */
  readonly notBefore: number
  readonly notAfter: number
  readonly isCA: boolean
  readonly hasBasicConstraints: boolean
  readonly dnsNames: readonly string[]
  readonly emailAddresses: readonly string[]
}

export interface PublicKey {
  readonly algorithm: 'RSA' | 'ECDSA' | 'Ed25519'
  /** The key in hexadecimal, for comparison. */
  readonly value: string
  /** The size of an RSA modulus in bits, or 0 for other algorithms. */
  readonly size: number
}

// ASN.1 object identifiers (OIDs), as the hexadecimal form of their DER contents.
const RSA = '2a864886f70d010101'
const ECDSA = '2a8648ce3d0201'
const ED25519 = '2b6570'
const ORGANIZATION = '55040a'
const BASIC_CONSTRAINTS = '551d13'
const SUBJECT_ALTERNATIVE_NAME = '551d11'
const EXTENSION_REQUEST = '2a864886f70d01090e'
const CURVES: ReadonlySet<string | undefined> = new Set(['2b81040021', '2a8648ce3d030107', '2b81040022', '2b81040023'])

function fail(text: string): never {
  throw new Error(`x509: ${text}`)
}

/** Parses a DER certificate (`ParseCertificate`). Throws with Go's error message. */
export function parseCertificate(bytes: Uint8Array): Certificate {
  const input = new DERReader(bytes)
  const certificate = input.read(SEQUENCE) ?? fail('malformed certificate')
  const body = certificate.read(SEQUENCE) ?? fail('malformed tbs certificate')
  const version = body.next(contextual(0)) ? body.read(contextual(0))?.hex(INTEGER) : '00'
  if (version === undefined) fail('malformed version')
  if (Number.parseInt(version, 16) > 2) fail('invalid version')
  const serial = body.bytes(INTEGER) ?? fail('malformed serial number')
  if (serial[0]! >= 0x80) fail('negative serial number')
  const inner = body.hex(SEQUENCE) ?? fail('malformed signature algorithm identifier')
  const outer = certificate.hex(SEQUENCE) ?? fail('malformed algorithm identifier')
  if (inner !== outer) fail("inner and outer signature algorithm identifiers don't match")
  organizationsIn(body.read(SEQUENCE) ?? fail('malformed issuer'))
  const validity = body.read(SEQUENCE) ?? fail('malformed validity')
  const [notBefore, notAfter] = [timeFrom(validity), timeFrom(validity)]
  organizationsIn(body.read(SEQUENCE) ?? fail('malformed issuer'))
  const publicKey = keyFrom(body.read(SEQUENCE) ?? fail('malformed spki'))
  const extensions = version === '02' ? extensionsIn(body) : new Map<string, Uint8Array>()
  if (certificate.bits() === undefined) fail('malformed signature')
  if (!input.isEmpty) fail('trailing data')
  const constraints = extensions.get(BASIC_CONSTRAINTS)
  return {
    publicKey,
    notBefore,
    notAfter,
    isCA: constraints !== undefined && readIsCA(constraints),
    hasBasicConstraints: constraints !== undefined,
    ...alternativeNames(extensions.get(SUBJECT_ALTERNATIVE_NAME)),
  }
}

/** A parsed certificate request. Only the subject's organizations and the public key are kept. */
export interface CertificateRequest {
  readonly organizations: readonly string[]
  readonly publicKey: PublicKey | undefined
}

/** Parses a DER certificate request (`ParseCertificateRequest`). Throws with Go's error message. */
export function parseCertificateRequest(bytes: Uint8Array): CertificateRequest {
  const input = new DERReader(bytes)
  const request = input.read(SEQUENCE) ?? failUnmarshal(bytes, 'certificateRequest')
  if (!input.isEmpty) throw new Error('asn1: syntax error: trailing data')
  const contents = request.rest
  const body = request.read(SEQUENCE) ?? failUnmarshal(contents, 'tbsCertificateRequest')
  if (body.bytes(INTEGER) === undefined) failUnmarshal(body.rest, 'int')
  const subject = body.read(SEQUENCE) ?? failUnmarshal(body.rest, 'RDNSequence')
  const key = body.read(SEQUENCE) ?? failUnmarshal(body.rest, 'publicKeyInfo')
  return { organizations: organizationsIn(subject), publicKey: keyFrom(key) }
}

/** The parts of a certificate request that a signer copies into the certificate. Each part is in DER format. */
export interface RequestContents {
  readonly subject: Uint8Array
  readonly publicKey: Uint8Array
  readonly altNames: Uint8Array | undefined
}

/**
 * Extracts the subject, public key and alternative names from a DER certificate request. The request must already have
 * passed {@link parseCertificateRequest}.
 */
export function requestContents(bytes: Uint8Array): RequestContents {
  const body = new DERReader(bytes).read(SEQUENCE)!.read(SEQUENCE)!
  const nextElement = (): Uint8Array => {
    const { rest } = body
    body.any()
    return rest.subarray(0, rest.length - body.rest.length)
  }
  const [, subject, publicKey] = [nextElement(), nextElement(), nextElement()]
  const attributes = body.read(contextual(0))
  for (let attribute; (attribute = attributes?.read(SEQUENCE));) {
    if (attribute.hex(OBJECT_IDENTIFIER) !== EXTENSION_REQUEST) continue
    const extensions = readExtensions(attribute.read(SET)?.read(SEQUENCE))
    return { subject, publicKey, altNames: extensions.get(SUBJECT_ALTERNATIVE_NAME) }
  }
  return { subject, publicKey, altNames: undefined }
}

/** Throws the error that `encoding/asn1` returns if it cannot unmarshal `bytes` into `type`. */
function failUnmarshal(bytes: Uint8Array, type: string): never {
  const [tag, length] = bytes
  if (tag === undefined) throw new Error('asn1: syntax error: sequence truncated')
  if (length === undefined) throw new Error('asn1: syntax error: truncated tag or length')
  if (tag === SEQUENCE || length >= 0x80) throw new Error('asn1: syntax error: data truncated')
  const found = `{class:${tag >> 6} tag:${tag & 0x1f} length:${length} isCompound:${(tag & 0x20) !== 0}}`
  const wanted =
    '{optional:false explicit:false application:false private:false defaultValue:<nil> tag:<nil> stringType:0 timeType:0 set:false omitEmpty:false}'
  throw new Error(`asn1: structure error: tags don't match (16 vs ${found}) ${wanted} ${type} @2`)
}

/** Parses a DER SubjectPublicKeyInfo (`ParsePKIXPublicKey`). Throws with Go's error message. */
export function parsePublicKey(bytes: Uint8Array): PublicKey | undefined {
  const input = new DERReader(bytes)
  const key = keyFrom(input.read(SEQUENCE) ?? failUnmarshal(bytes, 'publicKeyInfo'))
  return input.isEmpty ? key : fail('trailing data after ASN.1 of public-key')
}

/** Returns the organizations in a distinguished name. Throws if the name is malformed. */
function organizationsIn(name: DERReader): string[] {
  const found: string[] = []
  while (!name.isEmpty) {
    const set = name.read(SET) ?? fail('invalid RDNSequence')
    while (!set.isEmpty) {
      const attribute = set.read(SEQUENCE) ?? fail('invalid RDNSequence: invalid attribute')
      const type = attribute.hex(OBJECT_IDENTIFIER) ?? fail('invalid RDNSequence: invalid attribute type')
      const value = attribute.any() ?? fail('invalid RDNSequence: invalid attribute value')
      if (type === ORGANIZATION) found.push(new TextDecoder().decode(value.contents))
    }
  }
  return found
}

function timeFrom(validity: DERReader): number {
  const short = validity.next(UTC_TIME)
  if (!short && !validity.next(GENERALIZED_TIME)) fail('unsupported time format')
  const text = new TextDecoder().decode(validity.any()?.contents)
  const match = /^(\d{2}|\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)Z$/.exec(text)
  if (match === null || (match[1]!.length === 2) !== short) fail(`malformed ${short ? 'UTCTime' : 'GeneralizedTime'}`)
  const [year, month, ...rest] = match!.slice(1).map(Number) as [number, number, number, number, number, number]
  return Date.UTC(short ? year + (year < 50 ? 2000 : 1900) : year, month - 1, ...rest)
}

/** Parses the key in a `SubjectPublicKeyInfo`. Returns `undefined` if the key's algorithm is not supported. */
function keyFrom(info: DERReader): PublicKey | undefined {
  const algorithm = info.read(SEQUENCE) ?? fail('malformed public key algorithm identifier')
  const name = algorithm.hex(OBJECT_IDENTIFIER) ?? fail('malformed OID')
  const data = info.bits() ?? fail('malformed subjectPublicKey')
  if (name === RSA) {
    if (algorithm.bytes(NULL)?.length !== 0) fail('RSA key missing NULL parameters')
    return rsaKey(new DERReader(data).read(SEQUENCE) ?? fail('invalid RSA public key'))
  }
  if (name === ECDSA) {
    const curve = algorithm.hex(OBJECT_IDENTIFIER) ?? fail('invalid ECDSA parameters')
    if (!CURVES.has(curve)) fail('unsupported elliptic curve')
    return { algorithm: 'ECDSA', value: bytesToHex(data), size: 0 }
  }
  if (name !== ED25519) return undefined
  if (!algorithm.isEmpty) fail('Ed25519 key encoded with illegal parameters')
  if (data.length !== 32) fail('wrong Ed25519 public key size')
  return { algorithm: 'Ed25519', value: bytesToHex(data), size: 0 }
}

function rsaKey(numbers: DERReader): PublicKey {
  const modulus = numbers.hex(INTEGER) ?? fail('invalid RSA modulus')
  const exponent = numbers.hex(INTEGER) ?? fail('invalid RSA public exponent')
  const digits = modulus.replace(/^(00)+/, '')
  if (digits === '' || Number.parseInt(modulus.slice(0, 2), 16) >= 0x80) fail('RSA modulus is not a positive number')
  return { algorithm: 'RSA', value: `${digits} ${exponent}`, size: digits.length * 4 }
}

function extensionsIn(body: DERReader): Map<string, Uint8Array> {
  for (const tag of [contextual(1, false), contextual(2, false)]) if (body.next(tag)) body.any()
  return body.next(contextual(3)) ? readExtensions(body.read(contextual(3))?.read(SEQUENCE)) : new Map()
}

function readExtensions(extensions: DERReader | undefined): Map<string, Uint8Array> {
  if (extensions === undefined) fail('malformed extensions')
  const found = new Map<string, Uint8Array>()
  while (!extensions.isEmpty) {
    const extension = extensions.read(SEQUENCE) ?? fail('malformed extension')
    const name = extension.bytes(OBJECT_IDENTIFIER) ?? fail('malformed extension OID field')
    if (extension.next(BOOLEAN)) extension.any()
    const value = extension.bytes(OCTET_STRING) ?? fail('malformed extension value field')
    const id = bytesToHex(name)
    if (found.has(id)) fail(`certificate contains duplicate extension with OID "${dotted(name)}"`)
    found.set(id, value)
  }
  return found
}

function dotted(identifier: Uint8Array): string {
  const numbers: number[] = []
  let number = 0
  for (const byte of identifier) {
    number = number * 128 + (byte & 0x7f)
    if (byte >= 0x80) continue
    if (numbers.length === 0) {
      const first = Math.min(2, Math.floor(number / 40))
      numbers.push(first, number - first * 40)
    } else numbers.push(number)
    number = 0
  }
  return numbers.join('.')
}

function readIsCA(constraints: Uint8Array): boolean {
  const contents = new DERReader(constraints).read(SEQUENCE) ?? fail('invalid basic constraints')
  if (!contents.next(BOOLEAN)) return false
  const value = contents.hex(BOOLEAN)
  return value === 'ff' || (value === '00' ? false : fail('invalid basic constraints'))
}

function alternativeNames(value: Uint8Array | undefined): Pick<Certificate, 'dnsNames' | 'emailAddresses'> {
  const [dnsNames, emailAddresses]: [string[], string[]] = [[], []]
  if (value === undefined) return { dnsNames, emailAddresses }
  const names = new DERReader(value).read(SEQUENCE) ?? fail('invalid subject alternative names')
  while (!names.isEmpty) {
    const { tag, contents } = names.any() ?? fail('invalid subject alternative name')
    const text = new TextDecoder().decode(contents)
    if (tag === contextual(1, false)) emailAddresses.push(text)
    if (tag === contextual(2, false)) dnsNames.push(text)
  }
  return { dnsNames, emailAddresses }
}

/**
 * A private key's algorithm and the matching public key. `publicValue` is undefined if the encoded private key does not
 * include the public key.
 */
export interface PrivateKey {
  readonly algorithm: PublicKey['algorithm']
  readonly publicValue: string | undefined
}

/**
 * Parses a PKCS #1, PKCS #8 or SEC 1 private key (`crypto/tls: parsePrivateKey`). Returns `undefined` for other formats,
 * and throws with Go's error message if the bytes are not DER.
 */
export function parsePrivateKey(bytes: Uint8Array): PrivateKey | undefined {
  const key = new DERReader(bytes).read(SEQUENCE) ?? failUnmarshal(bytes, 'pkcs8')
  if (key.bytes(INTEGER) === undefined) return undefined
  if (key.next(INTEGER)) return { algorithm: 'RSA', publicValue: rsaKey(key).value }
  if (key.next(OCTET_STRING)) return ellipticKey(key)
  const algorithm = key.read(SEQUENCE)?.hex(OBJECT_IDENTIFIER)
  const inner = key.bytes(OCTET_STRING)
  if (inner === undefined) return undefined
  if (algorithm === ED25519) return { algorithm: 'Ed25519', publicValue: undefined }
  return algorithm === RSA || algorithm === ECDSA ? parsePrivateKey(inner) : undefined
}

function ellipticKey(key: DERReader): PrivateKey {
  key.any()
  if (key.next(contextual(0))) key.any()
  const point = key.read(contextual(1))?.bits()
  return { algorithm: 'ECDSA', publicValue: point && bytesToHex(point) }
}

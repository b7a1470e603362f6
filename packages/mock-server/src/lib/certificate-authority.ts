// This module has no runtime imports from Node, because a bundler may evaluate it in a browser.
//
// It uses the @peculiar/asn1-* packages instead of @peculiar/x509. All copies of @peculiar/x509 share one global
// registry, so loading our copy would break an application that has its own copy.
//
// The @peculiar/asn1-* packages have a peer dependency on asn1js. Our package.json lists asn1js, because Yarn and
// `npm install --legacy-peer-deps` do not install peer dependencies.
import type * as Crypto from 'node:crypto'
import { AsnConvert, OctetString } from '@peculiar/asn1-schema'
import * as x509 from '@peculiar/asn1-x509'
import { requestContents } from './go/x509.ts'

const ECDSA_WITH_SHA256 = '1.2.840.10045.4.3.2'
const NAME_ATTRIBUTES = { organization: '2.5.4.10', commonName: '2.5.4.3' }
/**
 * Matches the OIDs of the subject attributes that are copied from a request to the signed certificate. These are the
 * attributes in Go's `pkix.Name`: CN, serial number, C, L, ST, street, O, OU and postal code.
 */
const SIGNED_ATTRIBUTE = /^2\.5\.4\.(3|[5-9]|10|11|17)$/
const EXTENDED_USAGES: Readonly<Record<Usage, string>> = {
  serverAuth: x509.id_kp_serverAuth,
  clientAuth: x509.id_kp_clientAuth,
}
const DAY_MS = 24 * 60 * 60 * 1000

/** The subject of a certificate. */
export interface Subject {
  readonly organization?: string
  readonly commonName: string
}

/** The fields of a client certificate that the signer sets, instead of copying them from the certificate request. */
export interface SigningPolicy {
  readonly notBefore: Date
  readonly notAfter: Date
  readonly keyUsages: readonly ('digitalSignature' | 'keyEncipherment')[]
}

type NodeCrypto = typeof Crypto
type Host = { readonly iPAddress: string } | { readonly dNSName: string }
type Usage = 'serverAuth' | 'clientAuth'
type Validity = Pick<SigningPolicy, 'notBefore' | 'notAfter'>

interface Holder {
  readonly name: x509.Name
  readonly publicKey: x509.SubjectPublicKeyInfo
}

type Identity = Holder & { readonly privateKey: Crypto.KeyObject }

/** A certificate authority with a newly generated key. Its certificate is valid for a year. */
export class CertificateAuthority {
  /** The CA's own certificate, in PEM format. */
  readonly certificate: string
  readonly #crypto: NodeCrypto
  readonly #identity: Identity
  readonly #keyId: ArrayBuffer

  constructor(name: string, crypto: NodeCrypto) {
    this.#crypto = crypto
    const identity = (this.#identity = newIdentity(crypto, { commonName: `${name}@${Date.now()}` }))
    this.#keyId = toArrayBuffer(
      crypto.createHash('sha1').update(new Uint8Array(identity.publicKey.subjectPublicKey)).digest(),
    )
    this.certificate = this.#sign(identity, forAYear(), [
      extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: true }), true),
      extension(x509.id_ce_keyUsage, new x509.KeyUsage(x509.KeyUsageFlags.keyCertSign), true),
      extension(x509.id_ce_subjectKeyIdentifier, new x509.SubjectKeyIdentifier(this.#keyId)),
    ])
  }

  /**
   * Creates a private key and a certificate that is valid for a year. Returns both in PEM format. `cert` holds the new
   * certificate followed by the CA's certificate.
   */
  issue(subject: Subject, usage: Usage, hosts: readonly Host[]): { cert: string; key: string } {
    const leaf = newIdentity(this.#crypto, subject)
    const altNames = hosts.map((host) => new x509.GeneralName(host))
    const cert = this.#sign(leaf, forAYear(), this.#leafExtensions(['digitalSignature'], usage, altNames))
    const key = leaf.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
    return { cert: cert + this.certificate, key }
  }

  /**
   * Signs a certificate request, and returns the client certificate in PEM format. The subject, alternative names and
   * public key are copied from the request.
   *
   * @param request the certificate request in DER format. Its signature is not verified
   */
  signRequest(request: Uint8Array, { keyUsages, ...validity }: SigningPolicy): string {
    const { subject, publicKey, altNames } = requestContents(request)
    const name = Array.from(parse(subject, x509.Name), (attributes) =>
      Array.from(attributes).filter(({ type }) => SIGNED_ATTRIBUTE.test(type)),
    ).flat()
    const holder = { name: nameOf(name), publicKey: parse(publicKey, x509.SubjectPublicKeyInfo) }
    const requested = altNames ? Array.from(parse(altNames, x509.SubjectAlternativeName)) : []
    return this.#sign(holder, validity, [
      extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: false }), true),
      ...this.#leafExtensions(keyUsages, 'clientAuth', requested),
    ])
  }

  #leafExtensions(keyUsages: SigningPolicy['keyUsages'], usage: Usage, altNames: x509.GeneralName[]): x509.Extension[] {
    // Add `digitalSignature` to the key usages. Unlike Go, OpenSSL rejects a client certificate without it.
    const flags = keyUsages.reduce((all, name) => all | x509.KeyUsageFlags[name], x509.KeyUsageFlags.digitalSignature)
    const keyIdentifier = new x509.KeyIdentifier(this.#keyId)
    return [
      ...(keyUsages.length > 0 ? [extension(x509.id_ce_keyUsage, new x509.KeyUsage(flags), true)] : []),
      extension(x509.id_ce_extKeyUsage, new x509.ExtendedKeyUsage([EXTENDED_USAGES[usage]])),
      ...(altNames.length > 0 ? [extension(x509.id_ce_subjectAltName, new x509.SubjectAlternativeName(altNames))] : []),
      extension(x509.id_ce_authorityKeyIdentifier, new x509.AuthorityKeyIdentifier({ keyIdentifier })),
    ]
  }

  #sign(holder: Holder, validity: Validity, extensions: x509.Extension[]): string {
    const { X509Certificate, randomBytes, sign } = this.#crypto
    const signatureAlgorithm = new x509.AlgorithmIdentifier({ algorithm: ECDSA_WITH_SHA256 })
    const tbsCertificate = new x509.TBSCertificate({
      version: x509.Version.v3,
      // Start with the byte 1, so that the serial number is positive and its DER encoding has no leading zero.
      serialNumber: toArrayBuffer([1, ...randomBytes(15)]),
      signature: signatureAlgorithm,
      issuer: this.#identity.name,
      validity: new x509.Validity(validity),
      subject: holder.name,
      subjectPublicKeyInfo: holder.publicKey,
      extensions: new x509.Extensions(extensions),
    })
    const signatureValue = toArrayBuffer(sign('sha256', encode(tbsCertificate), this.#identity.privateKey))
    return new X509Certificate(
      encode(new x509.Certificate({ tbsCertificate, signatureAlgorithm, signatureValue })),
    ).toString()
  }
}

/** Returns a validity period of one year. It starts a day in the past, because a client's clock may be behind. */
function forAYear(): Validity {
  return { notBefore: new Date(Date.now() - DAY_MS), notAfter: new Date(Date.now() + 365 * DAY_MS) }
}

function newIdentity(crypto: NodeCrypto, subject: Subject): Identity {
  const { publicKey, privateKey } = crypto.generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const attributes = (Object.entries(subject) as [keyof Subject, string][]).map(
    ([field, utf8String]) =>
      new x509.AttributeTypeAndValue({ type: NAME_ATTRIBUTES[field], value: new x509.AttributeValue({ utf8String }) }),
  )
  return {
    name: nameOf(attributes),
    publicKey: parse(publicKey.export({ type: 'spki', format: 'der' }), x509.SubjectPublicKeyInfo),
    privateKey,
  }
}

function nameOf(attributes: readonly x509.AttributeTypeAndValue[]): x509.Name {
  return new x509.Name(attributes.map((attribute) => new x509.RelativeDistinguishedName([attribute])))
}

function extension(extnID: string, value: object, critical = false): x509.Extension {
  return new x509.Extension({ extnID, critical, extnValue: new OctetString(AsnConvert.serialize(value)) })
}

function parse<T>(der: Uint8Array, type: new () => T): T {
  return AsnConvert.parse(toArrayBuffer(der), type)
}

function encode(value: object): Buffer {
  return Buffer.from(AsnConvert.serialize(value))
}

function toArrayBuffer(bytes: ArrayLike<number>): ArrayBuffer {
  return new Uint8Array(bytes).buffer
}

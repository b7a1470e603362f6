// Uses the ASN.1 packages directly. Copies of @peculiar/x509 share one registry, so ours would break an application's own.
// asn1js is a dependency because it is their peer, which Yarn and --legacy-peer-deps do not install.
import { type KeyObject, X509Certificate, createHash, generateKeyPairSync, randomBytes, sign } from 'node:crypto'
import { isIP } from 'node:net'
import { AsnConvert, OctetString } from '@peculiar/asn1-schema'
import * as x509 from '@peculiar/asn1-x509'

const ECDSA_WITH_SHA256 = '1.2.840.10045.4.3.2'
const NAME_ATTRIBUTES = { organization: '2.5.4.10', commonName: '2.5.4.3' }
const USAGES = { serverAuth: x509.id_kp_serverAuth, clientAuth: x509.id_kp_clientAuth }
const DAY_MS = 24 * 60 * 60 * 1000

interface Subject {
  readonly organization?: string
  readonly commonName: string
}

interface Identity {
  readonly name: x509.Name
  readonly publicKey: x509.SubjectPublicKeyInfo
  readonly privateKey: KeyObject
}

/** Creates a CA and a certificate that it signs, valid for a year. Returns the chain, leaf first, and its key as PEM. */
export function issueCertificate(
  subject: Subject,
  usage: 'serverAuth' | 'clientAuth',
  hosts: Iterable<string>,
): { cert: string; key: string } {
  const authority = newIdentity({ commonName: `freshread-${usage}-ca@${Date.now()}` })
  const leaf = newIdentity(subject)
  const keyId = toArrayBuffer(createHash('sha1').update(new Uint8Array(authority.publicKey.subjectPublicKey)).digest())
  const altNames = [...new Set(hosts)].map(
    (host) => new x509.GeneralName(isIP(host) ? { iPAddress: host } : { dNSName: host }),
  )
  const leafPem = signCertificate(leaf, authority, [
    extension(x509.id_ce_keyUsage, new x509.KeyUsage(x509.KeyUsageFlags.digitalSignature), true),
    extension(x509.id_ce_extKeyUsage, new x509.ExtendedKeyUsage([USAGES[usage]])),
    ...(altNames.length > 0 ? [extension(x509.id_ce_subjectAltName, new x509.SubjectAlternativeName(altNames))] : []),
    extension(
      x509.id_ce_authorityKeyIdentifier,
      new x509.AuthorityKeyIdentifier({ keyIdentifier: new x509.KeyIdentifier(keyId) }),
    ),
  ])
  const authorityPem = signCertificate(authority, authority, [
    extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: true }), true),
    extension(x509.id_ce_keyUsage, new x509.KeyUsage(x509.KeyUsageFlags.keyCertSign), true),
    extension(x509.id_ce_subjectKeyIdentifier, new x509.SubjectKeyIdentifier(keyId)),
  ])
  return { cert: leafPem + authorityPem, key: leaf.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString() }
}

function newIdentity(subject: Subject): Identity {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const attributes = (Object.entries(subject) as [keyof Subject, string][]).map(
    ([field, utf8String]) =>
      new x509.AttributeTypeAndValue({ type: NAME_ATTRIBUTES[field], value: new x509.AttributeValue({ utf8String }) }),
  )
  return {
    name: new x509.Name(attributes.map((attribute) => new x509.RelativeDistinguishedName([attribute]))),
    publicKey: AsnConvert.parse(
      toArrayBuffer(publicKey.export({ type: 'spki', format: 'der' })),
      x509.SubjectPublicKeyInfo,
    ),
    privateKey,
  }
}

function signCertificate(subject: Identity, issuer: Identity, extensions: x509.Extension[]): string {
  const signatureAlgorithm = new x509.AlgorithmIdentifier({ algorithm: ECDSA_WITH_SHA256 })
  const tbsCertificate = new x509.TBSCertificate({
    version: x509.Version.v3,
    // The first byte keeps the number positive and its encoding minimal.
    serialNumber: toArrayBuffer([1, ...randomBytes(15)]),
    signature: signatureAlgorithm,
    issuer: issuer.name,
    // A client's clock may be behind.
    validity: new x509.Validity({
      notBefore: new Date(Date.now() - DAY_MS),
      notAfter: new Date(Date.now() + 365 * DAY_MS),
    }),
    subject: subject.name,
    subjectPublicKeyInfo: subject.publicKey,
    extensions: new x509.Extensions(extensions),
  })
  const signatureValue = toArrayBuffer(sign('sha256', encode(tbsCertificate), issuer.privateKey))
  return new X509Certificate(
    encode(new x509.Certificate({ tbsCertificate, signatureAlgorithm, signatureValue })),
  ).toString()
}

function extension(extnID: string, value: object, critical = false): x509.Extension {
  return new x509.Extension({ extnID, critical, extnValue: new OctetString(AsnConvert.serialize(value)) })
}

function encode(value: object): Buffer {
  return Buffer.from(AsnConvert.serialize(value))
}

function toArrayBuffer(bytes: ArrayLike<number>): ArrayBuffer {
  return new Uint8Array(bytes).buffer
}

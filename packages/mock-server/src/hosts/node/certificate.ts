import { X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { networkInterfaces } from 'node:os'

/** A TLS serving certificate and its private key, in PEM format. */
export interface ServingCertificate {
  /** The certificate chain, leaf first. */
  readonly cert: string
  readonly key: string
}

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
const DAY_MS = 24 * 60 * 60 * 1000

/** Makes an authority and a certificate of it for these host names and addresses, good for a year. */
export function makeCertificate(names: Iterable<string>): Promise<ServingCertificate> {
  return issue('CN=freshread', 'serverAuth', names)
}

/** Creates a CA and a client certificate for the cluster admin, valid for a year. */
export function makeAdminCertificate(): Promise<ServingCertificate> {
  return issue('O=system:masters, CN=admin', 'clientAuth', [])
}

/** The CAs to verify clients with: those given, and the root of the kubeconfig's client certificate. */
export function trustedClientCAs(
  clientCA: string | undefined,
  client: ServingCertificate | undefined,
): string | undefined {
  return [clientCA, client && authoritiesOf(client.cert)].filter(Boolean).join('\n') || undefined
}

async function issue(
  subject: string,
  usage: 'serverAuth' | 'clientAuth',
  names: Iterable<string>,
): Promise<ServingCertificate> {
  const altNames = [...new Set(names)].map((value) => ({
    type: isIP(value) === 0 ? ('dns' as const) : ('ip' as const),
    value,
  }))
  // Loaded by those who need it: it brings a polyfill.
  await import('reflect-metadata')
  const x509 = await import('@peculiar/x509')
  const newKeys = (): Promise<CryptoKeyPair> => crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify'])
  const [authorityKeys, keys] = await Promise.all([newKeys(), newKeys()])
  const common = {
    // The clocks of clients may be late.
    notBefore: new Date(Date.now() - DAY_MS),
    notAfter: new Date(Date.now() + 365 * DAY_MS),
    signingAlgorithm: ALGORITHM,
  }
  const authority = await x509.X509CertificateGenerator.createSelfSigned({
    ...common,
    name: `CN=freshread-${usage}-ca@${Date.now()}`,
    keys: authorityKeys,
    extensions: [
      new x509.BasicConstraintsExtension(true, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      await x509.SubjectKeyIdentifierExtension.create(authorityKeys.publicKey),
    ],
  })
  const certificate = await x509.X509CertificateGenerator.create({
    ...common,
    subject,
    issuer: authority.subject,
    publicKey: keys.publicKey,
    signingKey: authorityKeys.privateKey,
    extensions: [
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage[usage]]),
      ...(altNames.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(altNames)]),
      await x509.AuthorityKeyIdentifierExtension.create(authorityKeys.publicKey),
    ],
  })
  return {
    cert: `${certificate.toString('pem')}\n${authority.toString('pem')}\n`,
    key: `${x509.PemConverter.encode(await crypto.subtle.exportKey('pkcs8', keys.privateKey), 'PRIVATE KEY')}\n`,
  }
}

/** By what a server that listens on `host` can be reached, besides the names it is given. */
export function namesOf(host: string): string[] {
  const everywhere = host === '0.0.0.0' || host === '::'
  const addresses = everywhere
    ? Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address))
    : [host]
  const inCluster = [
    'kubernetes',
    'kubernetes.default',
    'kubernetes.default.svc',
    'kubernetes.default.svc.cluster.local',
  ]
  return ['localhost', '127.0.0.1', '::1', ...addresses, ...inCluster]
}

/**
 * The authorities that are among the certificates of a chain, which is what a client needs to trust it. `undefined` when
 * there is none: then the client is to know it.
 */
export function authoritiesOf(chain: string): string | undefined {
  const all = chain.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  const roots = all.filter((pem) => {
    const { issuer, subject } = new X509Certificate(pem)
    return issuer === subject
  })
  return roots.length === 0 ? undefined : `${roots.join('\n')}\n`
}

import crypto, { X509Certificate } from 'node:crypto'
import { isIP } from 'node:net'
import { networkInterfaces } from 'node:os'
import type { CertificateAuthority, Subject } from '../../lib/certificate-authority.ts'

/** A TLS serving certificate and its private key, in PEM format. */
export interface ServingCertificate {
  /** The certificate chain, leaf first. */
  readonly cert: string
  readonly key: string
}

/** Creates a CA and a serving certificate for these host names and addresses, valid for a year. */
export async function makeCertificate(names: Iterable<string>): Promise<ServingCertificate> {
  const authority = await newAuthority('freshread-serverAuth-ca')
  const hosts = [...new Set(names)].map((host) => (isIP(host) ? { iPAddress: host } : { dNSName: host }))
  return authority.issue({ commonName: 'freshread' }, 'serverAuth', hosts)
}

/** Creates a CA and a client certificate for the cluster admin, valid for a year. */
export async function makeAdminCertificate(
  subject: Subject = { organization: 'system:masters', commonName: 'admin' },
): Promise<ServingCertificate> {
  const authority = await newAuthority('freshread-clientAuth-ca')
  return authority.issue(subject, 'clientAuth', [])
}

async function newAuthority(name: string): Promise<CertificateAuthority> {
  // Import the certificate code lazily, because most servers do not use TLS.
  const { CertificateAuthority } = await import('../../lib/certificate-authority.ts')
  return new CertificateAuthority(name, crypto)
}

/** Returns the CAs that verify client certificates: `clientCA`, and the root CA of the kubeconfig's client certificate. */
export function trustedClientCAs(
  clientCA: string | undefined,
  client: ServingCertificate | undefined,
): string | undefined {
  return [clientCA, client && authoritiesOf(client.cert)].filter(Boolean).join('\n') || undefined
}

/** The default subject alternative names for a server that listens on `host`. */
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
 * Returns the self-signed (root) certificates of a PEM chain, which a client needs in order to trust the chain. Returns
 * `undefined` if there are none, in which case the client must already trust the issuer.
 */
export function authoritiesOf(chain: string): string | undefined {
  const all = chain.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  const roots = all.filter((pem) => {
    const { issuer, subject } = new X509Certificate(pem)
    return issuer === subject
  })
  return roots.length === 0 ? undefined : `${roots.join('\n')}\n`
}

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
  // Loaded on demand, because most servers have no TLS.
  const { CertificateAuthority } = await import('../../lib/certificate-authority.ts')
  return new CertificateAuthority(name, crypto)
}

/** The CAs to verify clients with: those given, and the root of the kubeconfig's client certificate. */
export function trustedClientCAs(
  clientCA: string | undefined,
  client: ServingCertificate | undefined,
): string | undefined {
  return [clientCA, client && authoritiesOf(client.cert)].filter(Boolean).join('\n') || undefined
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

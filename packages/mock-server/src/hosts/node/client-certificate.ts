import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import type { KubeRequest } from '../../apiserver/wire/message.ts'

/** The subject attribute with the user's ID (`component-helpers: kubernetes/asn1: X509UID`). */
const UID = '1.3.6.1.4.1.57683.2'

export type CertificateReader = (socket: Socket) => KubeRequest['clientCertificate']

/**
 * Returns the function that reads a connection's client certificate. Without `clientCA`, only certificates issued by
 * `signerCA` authenticate a user. Any other certificate is then ignored rather than rejected.
 *
 * @param clientCA the CAs that the user configured
 * @param signerCA the CA that signs CertificateSigningRequests
 */
export function certificateReader(clientCA: string | undefined, signerCA: string | undefined): CertificateReader {
  if (clientCA !== undefined) return clientCertificate
  if (signerCA === undefined) return () => undefined
  return (socket) => ((socket as TLSSocket).authorized ? clientCertificate(socket) : undefined)
}

/**
 * The user of a connection's client certificate (`apiserver: pkg/authentication/request/x509`). Returns `undefined` if
 * there is no certificate, or if it has no common name.
 */
function clientCertificate(socket: Socket): KubeRequest['clientCertificate'] {
  const tls = socket as TLSSocket
  const certificate = tls.getPeerCertificate()
  // Node returns an empty object if the client sent no certificate.
  if (certificate?.subject === undefined) return undefined
  if (!tls.authorized) return 'invalid'
  const subject = certificate.subject as unknown as Readonly<Record<string, string | readonly string[] | undefined>>
  const username = [subject['CN'] ?? []].flat().at(-1) ?? ''
  if (username === '') return undefined
  const [uid] = [subject[UID] ?? []].flat()
  const fingerprint = certificate.fingerprint256.replaceAll(':', '').toLowerCase()
  return {
    username,
    ...(uid !== undefined && { uid }),
    groups: [subject['O'] ?? []].flat(),
    extra: { 'authentication.kubernetes.io/credential-id': [`X509SHA256=${fingerprint}`] },
  }
}

import type { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import type { KubeRequest } from '../../apiserver/endpoints/wire/message.ts'

/** By which a certificate tells the id of its user (`component-helpers: kubernetes/asn1: X509UID`). */
const UID = '1.3.6.1.4.1.57683.2'

/**
 * Whom the certificate of a connection's other end names (`apiserver: pkg/authentication/request/x509`); undefined where
 * it has shown none, or one without a name.
 */
export function clientCertificate(socket: Socket): KubeRequest['clientCertificate'] {
  const tls = socket as TLSSocket
  const certificate = tls.getPeerCertificate()
  // Without a certificate it is empty.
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

// Remedies for a server that the client does not trust, or that does not accept the client.
import { KubeError } from '../kube-error.ts'
import { fieldsOf } from '../../lib/thrown.ts'

const CONNECT = "connect() from '@freshread/client/node'"

/** The remedy for a 401. It never quotes the Authorization header. */
export function authenticationRemedy(error: unknown, authorization: string | undefined): string | undefined {
  if (!(error instanceof KubeError && error.code === 401)) return undefined
  if (authorization === undefined) {
    return 'The server rejected the credentials, or received none. Log in again, or check the token or client certificate in the kubeconfig or the "headers" option'
  }
  if (!/^\S+ \S/.test(authorization)) return 'The Authorization header must have the form "Bearer TOKEN"'
  return 'The server rejected the token. It may have expired or belong to another cluster, so log in again or get a new token'
}

/** The remedy for a TLS failure in `fetch` or axios. The connections of `connect()` explain their own failures. */
export function certificateRemedy(error: unknown): string | undefined {
  const { code, cause } = fieldsOf(error)
  // The socket's error can be two causes deep, because fetch wraps it, and axios' fetch adapter wraps it again.
  const reason = fieldsOf(fieldsOf(cause).cause).code ?? fieldsOf(cause).code ?? code
  if (typeof reason !== 'string') return undefined
  if (/SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)|CERT_(UNTRUSTED|SIGNATURE_FAILURE)/.test(reason)) {
    return `The server's certificate is not trusted (${reason}). Use ${CONNECT}, which reads the CA from the kubeconfig or its "ca" option, or set NODE_EXTRA_CA_CERTS`
  }
  if (/CERT_HAS_EXPIRED|CERT_NOT_YET_VALID/.test(reason)) {
    return `The server's certificate is not valid at this time (${reason}). Check this machine's clock, or renew the certificate`
  }
  if (reason.includes('ALTNAME')) {
    return `The server's certificate is for another host (${reason}). Use one of its names in "baseURL"`
  }
  if (/ALERT.*(CERTIFICATE|UNKNOWN_CA)/.test(reason)) {
    return `The server requires a valid client certificate (${reason}). Use ${CONNECT}, which reads it from the kubeconfig`
  }
  if (/WRONG_VERSION|PACKET_LENGTH/.test(reason)) {
    return `The server does not use TLS on this port (${reason}). Check the port and the scheme in "baseURL"`
  }
  return undefined
}

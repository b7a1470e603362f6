import { printWarning } from '../../lib/terminal.ts'
import type { KubeServerOptions } from '../../server/options.ts'
import { KIND_SUBJECT, withPreset } from '../../server/preset.ts'
import type { Server } from '../../server/server.ts'
import {
  authoritiesOf,
  makeAdminCertificate,
  makeCertificate,
  namesOf,
  trustedClientCAs,
  type ServingCertificate,
} from './certificate.ts'

/** The TLS settings of a port, as `serve()` accepts them. */
export interface PortRequest {
  readonly preset: KubeServerOptions['preset']
  readonly host: string
  readonly hostNames: readonly string[]
  readonly tls: boolean | ServingCertificate
  readonly clientCA: string | undefined
  /**
   * The client certificate for the kubeconfig, or `true` to generate one. Default: true if the server has a preset and
   * TLS.
   */
  readonly clientCertificate: boolean | ServingCertificate | undefined
}

/** The certificates of a port. */
export interface PortSecurity {
  readonly certificate: ServingCertificate | undefined
  /** The kubeconfig's client certificate. */
  readonly client: ServingCertificate | undefined
  /** The CAs that verify client certificates. */
  readonly trusted: string | undefined
}

/** Returns the port's certificates, and generates any that the settings enable but do not supply. */
export async function securePort(request: PortRequest): Promise<PortSecurity> {
  const { preset, host, hostNames, tls, clientCA, clientCertificate = preset === 'kind' && tls !== false } = request
  const certificate = tls === true ? await makeCertificate([...namesOf(host), ...hostNames]) : tls || undefined
  const subject = preset === 'kind' ? KIND_SUBJECT : undefined
  const client = clientCertificate === true ? await makeAdminCertificate(subject) : clientCertificate || undefined
  return { certificate, client, trusted: trustedClientCAs(clientCA, client) }
}

/** Adds the port's CAs to the options of a new server. With TLS, pods and token Secrets receive the serving CA. */
export function optionsBehindPort(given: KubeServerOptions, { certificate, trusted }: PortSecurity): KubeServerOptions {
  const options = withPreset(given)
  const rootCA = certificate && authoritiesOf(certificate.cert)
  const cluster = options.cluster === true ? {} : options.cluster
  return {
    ...options,
    ...(trusted && { clientCA: trusted }),
    ...(rootCA && cluster && typeof cluster === 'object' && { cluster: { rootCA, ...cluster } }),
  }
}

/**
 * Warns if the kubeconfig has a client certificate, but a request without credentials still
 * authenticates as the admin. The certificate would lead users to assume that the server checks credentials.
 */
export function warnIfAnyoneIsAdmin(server: Server | undefined, { client }: PortSecurity): void {
  if (!client || !server?.access.authenticator.bypassesAuthorization) return
  printWarning(
    'freshread: warning: despite the client certificate, a request without credentials is the ' +
      "admin's. To reject it, add --preset kind or --anonymous-auth=false (in serve(): preset: 'kind' or tokens: {})",
  )
}

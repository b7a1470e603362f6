import type { KubeServerOptions } from '../../server/options.ts'
import { authoritiesOf, type ServingCertificate } from './certificate.ts'

/** The `cluster` option of a server on a port. With TLS, pods and token Secrets receive the server's CA. */
export function clusterOption(
  cluster: KubeServerOptions['cluster'],
  certificate: ServingCertificate | false | undefined,
): Pick<KubeServerOptions, 'cluster'> {
  if (!cluster) return {}
  const options = cluster === true ? {} : cluster
  const rootCA = certificate && authoritiesOf(certificate.cert)
  return { cluster: rootCA && typeof options === 'object' ? { rootCA, ...options } : options }
}

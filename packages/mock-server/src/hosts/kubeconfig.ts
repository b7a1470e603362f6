import { toYAML } from '../apiserver/endpoints/wire/yaml.ts'

/** What a client has to know of a server. */
export interface ClusterAccess {
  readonly url: string
  /** Certificate authorities to trust (PEM), where the system does not know them. */
  readonly ca?: string | undefined
  readonly token: string
}

/** A kubeconfig that leads to a server, as every client reads it. */
export function kubeconfigFor({ url, ca, token }: ClusterAccess): string {
  const name = 'freshread'
  const cluster = {
    server: url,
    ...(ca !== undefined && { 'certificate-authority-data': btoa(ca) }),
    // JavaScript's client speaks plain HTTP only to who says so.
    ...(url.startsWith('http:') && { 'insecure-skip-tls-verify': true }),
  }
  return toYAML({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster }],
    users: [{ name, user: { token } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  })
}

import { toYAML } from '../apiserver/wire/yaml.ts'

/** What a client has to know of a server. */
export interface ClusterAccess {
  readonly url: string
  /** Certificate authorities to trust (PEM), where the system does not know them. */
  readonly ca?: string | undefined
  readonly token: string
  /** Used instead of the token; both PEM. */
  readonly client?: { readonly cert: string; readonly key: string } | undefined
  /** The context's default namespace. */
  readonly namespace?: string | undefined
  /** With `'kind'`, the cluster, user and context have the name that kind gives them. */
  readonly preset?: 'kind' | undefined
}

/** Returns a kubeconfig for a server. */
export function kubeconfigFor({ url, ca, token, client, namespace, preset }: ClusterAccess): string {
  const name = preset === 'kind' ? 'kind-kind' : 'freshread'
  const cluster = {
    server: url,
    ...(ca !== undefined && { 'certificate-authority-data': btoa(ca) }),
    // client-node refuses plain HTTP without this.
    ...(url.startsWith('http:') && { 'insecure-skip-tls-verify': true }),
    // Distinguishes it from a real kind cluster. Unlike a comment, an extension survives kubectl's edits.
    ...(preset && { extensions: [{ name: 'freshread', extension: { preset } }] }),
  }
  const user = client
    ? { 'client-certificate-data': btoa(client.cert), 'client-key-data': btoa(client.key) }
    : { token }
  return toYAML({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster }],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name, ...(namespace !== undefined && { namespace }) } }],
  })
}

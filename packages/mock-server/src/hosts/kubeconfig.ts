import { toYAML } from '../apiserver/wire/yaml.ts'

/** The connection settings that go into a kubeconfig. */
export interface ClusterAccess {
  readonly url: string
  /** The PEM CA certificates to trust, if the system's trust store lacks them. */
  readonly ca?: string | undefined
  readonly token: string
  /** A PEM client certificate and key, used instead of the token. */
  readonly client?: { readonly cert: string; readonly key: string } | undefined
  /** The context's default namespace. */
  readonly namespace?: string | undefined
  /** With `'kind'`, the cluster, user and context are named `kind-kind`, as in a real kind cluster. */
  readonly preset?: 'kind' | undefined
}

/** Returns a kubeconfig for a server. */
export function kubeconfigFor({ url, ca, token, client, namespace, preset }: ClusterAccess): string {
  const name = preset === 'kind' ? 'kind-kind' : 'freshread'
  const cluster = {
    server: url,
    ...(ca !== undefined && { 'certificate-authority-data': btoa(ca) }),
    // `@kubernetes/client-node` refuses plain HTTP without this setting.
    ...(url.startsWith('http:') && { 'insecure-skip-tls-verify': true }),
    // This extension distinguishes the mock from a real kind cluster. Unlike a YAML comment, it survives kubectl's edits.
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

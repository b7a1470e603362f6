import { resolve } from 'node:path'
import { KubeClient } from '../api/kube-client.ts'
import { FreshReadSession } from '../session/fresh-read-session.ts'
import { connectedOptions } from './authenticated-client.ts'
import { type ConnectOptions, type KubeconfigOptions, checkConnectOptions } from './connect-options.ts'
import { type ContextSource, KubeconfigCredentials } from './kubeconfig-credentials.ts'
import { INLINE_SOURCE, parseInlineKubeconfig, refuseHostAccess } from './kubeconfig/inline.ts'
import { findKubeconfigFiles, loadContext, resolveContext } from './kubeconfig/load.ts'
import { type ConnectionProfile, KUBECTL_PROFILE, isolatedProfile } from './profile.ts'
import { ServerCredentials } from './server-credentials.ts'

export type { ConnectOptions }

/**
 * Returns a {@link KubeClient} for the cluster and namespace that kubectl would use. It sends no request.
 *
 * With `config` or `server`, it uses only that option's cluster and credentials: no kubeconfig file, service account or
 * global dispatcher of undici.
 *
 * Connecting times out after 30 s, and the TLS handshake after 10 s. Pings detect a dead HTTP/2 connection within 24 s.
 * A reused HTTP/1.1 connection is dropped after 25 s without response headers (40 s for a write, 65 s for a collection
 * delete), and TCP keep-alive covers idle watches.
 *
 * Over HTTP/2, a request's URL and headers are limited to 1 MiB, or to the server's limit if that is lower.
 *
 * A response arrives up to 4 MiB ahead of its reader. If the connection is lost after the whole body has arrived, the
 * reader still gets the rest.
 *
 * A credential plugin's output is limited to 16 MiB. Over HTTP/1.1, Deno garbles non-ASCII `as` values in requests with
 * a body.
 *
 * @throws Error with the code `ERR_KUBECONFIG_NOT_FOUND` if there is no configuration, or `ERR_KUBECONFIG_INVALID` if it
 * cannot be loaded, lacks the context or needs `trusted`; TypeError if options conflict, or if `config`, `server` or a
 * credential is `undefined` and nothing else takes its place
 * @example
 * ```ts
 * const kube = connect({ context: 'staging' })
 * const pods = await kube.kind('v1', 'Pod')
 * const { items } = await pods.list().all()
 * ```
 */
export function connect(options: ConnectOptions = {}): KubeClient {
  return connectWithProfile(options, KUBECTL_PROFILE)
}

export function connectWithProfile(options: ConnectOptions, profile: ConnectionProfile): KubeClient {
  checkConnectOptions(options)
  const { kubeconfig, config, trusted, context, server, ca, token, cert, key, ...clientOptions } = options
  const { session = new FreshReadSession() } = options
  const credentials =
    server === undefined
      ? new KubeconfigCredentials(
          contextSource({ kubeconfig, config, trusted, context }, profile),
          // runOperator() replaces this function while it has a logger.
          (message) => session.options.warn(message),
        )
      : new ServerCredentials({ server, ca, token, cert, key }, isolatedProfile(profile, { isTrusted: true }))
  const namespace = options.namespace ?? credentials.namespace
  return new KubeClient(connectedOptions(credentials, { ...clientOptions, session, namespace }))
}

function contextSource(options: KubeconfigOptions, profile: ConnectionProfile): ContextSource {
  const { kubeconfig, config, trusted: isTrusted = false, context: contextName } = options
  if (config === undefined) {
    const files = kubeconfig ? [resolve(kubeconfig)] : findKubeconfigFiles()
    return { context: loadContext(files, contextName, profile), profile, files }
  }
  const parsed = parseInlineKubeconfig('connect', config, isTrusted)
  const context = resolveContext(parsed, contextName || parsed.currentContext, INLINE_SOURCE)
  if (!isTrusted) refuseHostAccess(context)
  return { context, profile: isolatedProfile(profile, { isTrusted }) }
}

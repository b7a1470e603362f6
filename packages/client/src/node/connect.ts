// `node/` reaches a cluster with Node's files, processes and sockets. Start with `connect`, in this file. It
// chooses a source of credentials, and returns a `KubeClient` that sends through this package's own HTTP client.
//
// - `kubeconfig/` finds, reads and merges kubeconfig files, and falls back to the pod's service account.
// - `kubeconfig-credentials.ts` provides the credentials of a context, and `server-credentials.ts` provides those that
//   were passed as options. `auth/` runs credential plugins, refreshes OIDC tokens, and caches the results.
// - `authenticated-client.ts` adds the current credentials to each attempt, and passes it to `http/`.
// - `http/` has the connections: HTTP/1.1, HTTP/2, WebSocket, TLS and proxies. Its main file is `http-client.ts`.
//
// `copy/`, `port-forward.ts` and `list-contexts.ts` are separate features, which `connect` does not use.
import { resolve } from 'node:path'
import { logWarning } from '../lib/warnings.ts'
import { KubeClient, defaultSession } from '../api/kube-client.ts'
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
 * {@link KubeconfigOptions} describes how it uses a kubeconfig.
 *
 * With `config` or `server`, it uses only that option's cluster and credentials: no kubeconfig file, service account or
 * global dispatcher of undici.
 *
 * **Proxies and TLS**
 *
 * - The proxy variables are ignored while the mock server intercepts requests.
 * - If the cluster has no certificate authority (CA), the client trusts the CAs of the runtime and the operating
 *   system.
 * - If the kubeconfig has neither TLS settings nor `proxy-url`, the client uses a dispatcher that you have set with
 *   undici 8's `setGlobalDispatcher()`.
 * - After a redirect to another origin, the client sends neither credential headers nor the client certificate. A
 *   refresh of `oidc` tokens does not follow such a redirect.
 *
 * **Connections**
 *
 * - The variable `DISABLE_HTTP2` turns HTTP/2 off.
 * - When a connection reaches the server's limit of concurrent streams, the client opens another. It ignores the
 *   kubeconfig's `min-connection-pool-size`.
 * - A gateway such as nginx closes an HTTP/2 connection if a request is too large for it. Unless the server announces
 *   its limit, a request whose URL or header exceeds 4 KiB therefore has a connection to itself until it gets a
 *   response. Headers of a size that the connection has already carried need none.
 * - If a host has several addresses, the client tries a further one every 300 ms, and uses the first that connects.
 * - If an HTTP/2 server's GOAWAY excludes a request, the client sends it again. After REFUSED_STREAM, it resends only a read.
 * - Connecting times out after 30 s, and the TLS handshake after 10 s. Pings detect a dead HTTP/2 connection within 24
 *   s.
 * - If a request has no response and its HTTP/2 connection receives nothing for 1 to 2 s, the client sends a ping. After
 *   another second of silence, new requests use another connection until this one responds.
 * - A reused HTTP/1.1 connection is dropped after 25 s without response headers (40 s for a write, 65 s for a
 *   collection delete), and TCP keep-alive covers idle watches.
 * - After a request times out or is aborted, the client pings each HTTP/2 connection before using it again. New
 *   requests wait up to 500 ms for the reply, and then open a new connection. If no reply comes within 12 s, the
 *   watches on the old connection fail.
 * - A response arrives up to 4 MiB ahead of its reader. If the connection is lost after the whole body has arrived, the
 *   reader still gets the rest.
 * - Over HTTP/1.1, Deno garbles non-ASCII `as` values in requests with a body.
 *
 * **Errors of requests**
 *
 * A failed connection causes a `TypeError` with the socket error's `code`. Its message names the server, the cause and
 * a remedy. Requests can also fail with these codes:
 *
 * | `code` | Failure |
 * |---|---|
 * | `ERR_KUBECONFIG_INVALID` | A certificate, key or token from the kubeconfig or its plugin is unusable |
 * | `ERR_CREDENTIAL_PLUGIN` | A credential plugin failed, or printed no `ExecCredential` |
 * | `ERR_TOKEN_REFRESH` | An `oidc`, `gcp` or `azure` token could not be refreshed |
 * | `ENOENT`, `EACCES` and others | A plugin could not be started, or a file could not be read |
 * | `ERR_INVALID_URL` | `proxy-url` or a proxy variable is invalid |
 * | `ERR_PROXY_AUTH` | The proxy rejected the credentials for it |
 * | `ERR_PROXY_TUNNEL` | The proxy refused to open a tunnel |
 * | `HEADERS_TOO_LARGE` | The URL and headers of an HTTP/2 request exceed 1 MiB, or the lower limit of the server or a gateway |
 *
 * If a certificate or key is malformed, the error names that field. If the client can see why it got a 401, such as an
 * expired certificate, it logs a warning with the cause.
 *
 * Errors, their `cause`, warnings and the debug log never quote tokens, passwords or keys. Nor do they quote a plugin's
 * arguments, variables or output. They do quote the error response of an API server or gateway.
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
  const { session = defaultSession(options) } = options
  const credentials =
    server === undefined
      ? new KubeconfigCredentials(
          contextSource({ kubeconfig, config, trusted, context }, profile),
          // runOperator() replaces this function while it has a logger.
          (message) => logWarning(session, 'credentials', message),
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

import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import type { KubeConfig } from '@kubernetes/client-node'
import { Connection } from '../adapters/client-node/connection.ts'
import { findKubeconfigFiles, loadKubeconfig } from '../adapters/client-node/load-kubeconfig.ts'
import { checkClientNode, checkKubeConfig } from '../adapters/client-node/version.ts'
import { describeTransport } from '../adapters/fetch.ts'
import { CLIENT_RULES, KubeClient, type KubeClientOptions } from '../api/kube-client.ts'
import { systemClock } from '../lib/clock.ts'
import { ofType, validateOptions } from '../lib/validate.ts'

type ClientOptions = Omit<KubeClientOptions, 'baseURL' | 'axios' | 'fetch'>

export interface ConnectOptions extends ClientOptions {
  /** The path of a kubeconfig file. Default: `KUBECONFIG`, then `~/.kube/config`, then the pod's service account. */
  readonly kubeconfig?: string | undefined
  /** Default: the kubeconfig's `current-context`. */
  readonly context?: string | undefined
}

/**
 * Returns a {@link KubeClient} for the cluster and namespace that kubectl would use. It sends no request.
 *
 * @throws Error if there is no configuration, or it cannot be loaded or lacks the context
 */
export function connect(options: ConnectOptions = {}): KubeClient {
  checkClientNode('connect')
  checkConnectOptions(options)
  const { kubeconfig, context, ...clientOptions } = options
  const files = kubeconfig ? [resolve(kubeconfig)] : findKubeconfigFiles()
  const config = loadKubeconfig(files, context)
  const namespace =
    options.namespace ?? (config.getContextObject(config.currentContext)?.namespace?.trim() || 'default')
  // A login command may have written a new token or certificate into the file itself.
  const reload = (): void => {
    if (files.every((file) => existsSync(file))) config.loadFromOptions(loadKubeconfig(files, config.currentContext))
  }
  return new KubeClient(connectionOptions(config, { ...clientOptions, namespace }, reload))
}

function checkConnectOptions(options: ConnectOptions): void {
  if (typeof options !== 'object' || options === null) {
    throw new TypeError('connect: expected an options object, such as { kubeconfig: path }')
  }
  if ('kubeConfig' in options) {
    throw new TypeError('connect: unknown option "kubeConfig"; pass a path as "kubeconfig", or use makeKubeClient()')
  }
  const transport = ['baseURL', 'fetch', 'axios'].find((name) => name in options)
  if (transport) throw new TypeError(`connect: unknown option "${transport}"; use new KubeClient() to set it`)
  const { baseURL: _url, fetch: _fetch, axios: _axios, ...rules } = CLIENT_RULES
  validateOptions('connect', options, { kubeconfig: ofType('string'), context: ofType('string'), ...rules })
}

/** Returns a {@link KubeClient} with the server, certificates and credentials of a KubeConfig's current context. */
export function makeKubeClient(kubeConfig: KubeConfig, options: ClientOptions = {}): KubeClient {
  checkKubeConfig('makeKubeClient', kubeConfig)
  return new KubeClient(connectionOptions(kubeConfig, options))
}

/** @param reload updates `kubeConfig` after a 401 */
export function connectionOptions(
  kubeConfig: KubeConfig,
  options: ClientOptions,
  reload?: () => void,
): KubeClientOptions & { readonly baseURL: string; readonly fetch: Connection['fetch'] } {
  const cluster = kubeConfig.getCurrentCluster()
  if (!cluster) throw new TypeError('The KubeConfig has no active cluster; load it and set its current context first')
  const connection = new Connection(kubeConfig, cluster.server, options.session?.options?.clock ?? systemClock)
  const { credentials } = connection
  const { headers = {} } = options
  return {
    ...options,
    baseURL: cluster.server,
    fetch: describeTransport(connection.fetch.bind(connection), { shareable: !credentials.hasCustomAuthenticator }),
    webSocket: options.webSocket ?? connection.webSocket.bind(connection),
    headers(context) {
      if (context.refresh) {
        reload?.()
        credentials.invalidate()
      }
      return typeof headers === 'function' ? headers(context) : headers
    },
  }
}

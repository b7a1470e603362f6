import type { Agent, RequestOptions } from 'node:https'
import type { ConnectionOptions } from 'node:tls'
import type { Cluster, KubeConfig } from '@kubernetes/client-node'

export interface Credentials {
  readonly cluster: Cluster
  readonly headers: Readonly<Record<string, string>>
  readonly tls: Pick<ConnectionOptions, (typeof TLS_OPTIONS)[number]>
  /** client-node's agent, if the cluster has a `proxy-url`. */
  readonly proxyAgent: Agent | undefined
}

/** client-node has no public way to discard a rejected credential. In 1.0, `authenticators` is static. */
interface KubeConfigInternals {
  readonly authenticators?: readonly { tokenCache?: Record<string, unknown>; lastRead?: Date | null }[]
  readonly custom_authenticators?: readonly unknown[]
}

const TLS_OPTIONS = ['ca', 'cert', 'key', 'pfx', 'passphrase', 'rejectUnauthorized', 'servername'] as const

/** Provides a KubeConfig's current credentials for the server of its initial context. */
export class CredentialSource {
  readonly #kubeConfig: KubeConfig
  readonly #server: string
  readonly #initialContext: KubeConfig
  #runningPlugin: Promise<Credentials> | undefined

  constructor(kubeConfig: KubeConfig, server: string) {
    this.#kubeConfig = kubeConfig
    this.#server = server
    this.#initialContext = Object.create(kubeConfig, {
      currentContext: { value: kubeConfig.currentContext },
    }) as KubeConfig
  }

  /** A custom authenticator may return different credentials for each caller. */
  get hasCustomAuthenticator(): boolean {
    return !!(this.#kubeConfig as unknown as KubeConfigInternals).custom_authenticators?.length
  }

  load(): Promise<Credentials> {
    const config = this.#configForServer()
    if (!config.getCurrentUser()?.exec) return readCredentials(config)
    // client-node would start the plugin once for each concurrent request.
    this.#runningPlugin ??= readCredentials(config).finally(() => (this.#runningPlugin = undefined))
    return this.#runningPlugin
  }

  /** Makes the next `load()` read the token file or run the exec plugin again. */
  invalidate(): void {
    const config = this.#configForServer()
    for (const owner of [config, config.constructor] as KubeConfigInternals[]) {
      for (const authenticator of owner.authenticators ?? []) {
        delete authenticator.tokenCache?.[config.getCurrentUser()?.name ?? '']
        if (authenticator.lastRead) authenticator.lastRead = null
      }
    }
  }

  /** After `setCurrentContext()`, another cluster's credentials must not be sent to this server. */
  #configForServer(): KubeConfig {
    const config = [this.#kubeConfig, this.#initialContext].find(
      (one) => one.getCurrentCluster()?.server === this.#server,
    )
    if (config) return config
    throw new Error(
      `The context "${this.#initialContext.currentContext}" no longer refers to ${this.#server}; create a new client`,
    )
  }
}

async function readCredentials(kubeConfig: KubeConfig): Promise<Credentials> {
  const cluster = kubeConfig.getCurrentCluster()!
  const options: RequestOptions = {}
  await kubeConfig.applyToHTTPSOptions(options)
  const basicAuth = options.auth ? { Authorization: `Basic ${Buffer.from(options.auth).toString('base64')}` } : {}
  return {
    cluster,
    headers: { ...basicAuth, ...(options.headers as Record<string, string>) },
    tls: Object.fromEntries(Object.entries(options).filter(([name]) => TLS_OPTIONS.some((one) => one === name))),
    proxyAgent: cluster.proxyUrl ? (options.agent as Agent) : undefined,
  }
}

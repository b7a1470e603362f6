import type { RequestOptions } from 'node:https'
import type { KubeConfig } from '@kubernetes/client-node'
import { discardCachedToken, hasCustomAuthenticator } from '../../adapters/client-node/internals.ts'
import { impersonationHeaders } from '../../api/transport/identity/identity-headers.ts'
import { codedError } from '../../lib/coded-error.ts'
import { abortable } from '../../lib/deadline.ts'
import type { CredentialSource, Credentials } from '../../node/authenticated-client.ts'
import { withoutCertificate } from '../../node/http/client-certificate.ts'
import { normalizePrivateKey } from '../../node/http/private-key.ts'
import { PemFiles } from '../../node/kubeconfig/pem-files.ts'
import type { ConnectionProfile } from '../../node/profile.ts'

const TLS_OPTIONS = ['ca', 'cert', 'key', 'pfx', 'passphrase', 'rejectUnauthorized', 'servername']

/** Provides a KubeConfig's current credentials for the server of its initial context. */
export class ClientNodeCredentials implements CredentialSource {
  readonly server: string
  readonly #kubeConfig: KubeConfig
  readonly #initialContext: KubeConfig
  readonly #profile: ConnectionProfile
  readonly #pemFiles: PemFiles
  #runningPlugin: Promise<Credentials> | undefined

  constructor(kubeConfig: KubeConfig, server: string, profile: ConnectionProfile, warn: (message: string) => void) {
    this.#profile = profile
    this.#pemFiles = new PemFiles(warn)
    this.#kubeConfig = kubeConfig
    this.server = server
    this.#initialContext = Object.create(kubeConfig, {
      currentContext: { value: kubeConfig.currentContext },
    }) as KubeConfig
  }

  /** False with a custom authenticator, which may return different credentials for each caller. */
  get isShared(): boolean {
    return !hasCustomAuthenticator(this.#kubeConfig)
  }

  load(signal?: AbortSignal): Promise<Credentials> {
    const config = this.#configForServer()
    if (!config.getCurrentUser()?.exec) return abortable(this.#read(config), signal)
    // Share one run of the exec plugin, or client-node would start it for each concurrent request.
    this.#runningPlugin ??= this.#read(config).finally(() => (this.#runningPlugin = undefined))
    return abortable(this.#runningPlugin, signal)
  }

  async loadAnonymous(): Promise<Credentials> {
    const config = Object.create(this.#configForServer(), {
      getCurrentUser: { value: () => ({ name: '' }) },
    }) as KubeConfig
    const { network } = await readCredentials(withoutIncompleteFiles(config, this.#pemFiles), this.#profile)
    // Remove the headers and the certificate, because a custom authenticator may add them even for the empty user.
    return { headers: {}, network: { ...network, tls: withoutCertificate(network.tls) } }
  }

  impersonation(): Record<string, string> {
    return impersonationHeaders({ user: String(this.#configForServer().getCurrentUser()?.impersonateUser ?? '') })
  }

  user(): unknown {
    return this.#kubeConfig.getCurrentUser()
  }

  async #read(config: KubeConfig): Promise<Credentials> {
    const credentials = await readCredentials(withoutIncompleteFiles(config, this.#pemFiles), this.#profile)
    // With a custom authenticator, never fall back to the previous certificate, which may be another caller's.
    if (!this.isShared) return credentials
    return { ...credentials, network: { ...credentials.network, tls: this.#pemFiles.usable(credentials.network.tls) } }
  }

  /**
   * Returns the KubeConfig to read credentials from. If `setCurrentContext()` has selected another server, this returns
   * the initial context, so that the other cluster's credentials are never sent to this server.
   */
  #configForServer(): KubeConfig {
    const config = [this.#kubeConfig, this.#initialContext].find(
      (one) => one.getCurrentCluster()?.server === this.server,
    )
    if (config) return config
    throw new Error(
      `The context "${this.#initialContext.currentContext}" no longer refers to ${this.server}; create a new client`,
    )
  }
}

/** Returns a KubeConfig in which each half-written certificate or key file is replaced by its previous content. */
function withoutIncompleteFiles(config: KubeConfig, files: PemFiles): KubeConfig {
  const [cluster, user] = [config.getCurrentCluster()!, config.getCurrentUser()]
  const replace = (name: string, path: string | undefined): object | undefined => {
    const text = path && files.replacementFor(`${name}File`, path)
    return text ? { [`${name}File`]: undefined, [`${name}Data`]: Buffer.from(text).toString('base64') } : undefined
  }
  const [ca, cert, key] = [
    replace('ca', cluster.caFile),
    replace('cert', user?.certFile),
    replace('key', user?.keyFile),
  ]
  if (!ca && !cert && !key) return config
  return Object.create(config, {
    getCurrentCluster: { value: () => ({ ...cluster, ...ca }) },
    getCurrentUser: { value: () => user && { ...user, ...cert, ...key } },
  }) as KubeConfig
}

async function readCredentials(kubeConfig: KubeConfig, profile: ConnectionProfile): Promise<Credentials> {
  const cluster = kubeConfig.getCurrentCluster()!
  const options: RequestOptions = {}
  await kubeConfig.applyToHTTPSOptions(options).catch((error: unknown) => {
    throw withoutSecrets(error)
  })
  if (typeof options.key === 'string' || Buffer.isBuffer(options.key)) {
    options.key = Buffer.from(normalizePrivateKey(options.key.toString()))
  }
  const basicAuth = options.auth ? { Authorization: `Basic ${Buffer.from(options.auth).toString('base64')}` } : {}
  const tls = Object.entries(options).filter(([name, value]) => TLS_OPTIONS.includes(name) && value !== undefined)
  return {
    headers: normalizeHeaders({ ...basicAuth, ...(options.headers as Record<string, string>) }),
    network: { tls: Object.fromEntries(tls), proxyUrl: cluster.proxyUrl, profile },
    invalidate: () => discardCachedToken(kubeConfig),
  }
}

/** Removes secrets from client-node's errors: the plugin's arguments, and any output that a parse error quotes. */
function withoutSecrets(error: unknown): unknown {
  Reflect.deleteProperty(Object(error) as object, 'spawnargs')
  if ((Object(error) as Error).name !== 'SyntaxError') return error
  return codedError('ERR_CREDENTIAL_PLUGIN', "The credential plugin's output is not JSON; run it yourself to see why")
}

function normalizeHeaders(headers: Record<string, string>): Record<string, string> {
  try {
    return Object.fromEntries(new Headers(headers))
  } catch {
    // Replace the error of `Headers`, because it quotes the token.
    throw new TypeError(
      "The KubeConfig's token cannot be sent in a header; remove line breaks and characters outside ASCII",
    )
  }
}

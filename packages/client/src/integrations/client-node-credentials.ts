import type { RequestOptions } from 'node:https'
import type { KubeConfig } from '@kubernetes/client-node'
import { discardCachedToken, hasCustomAuthenticator } from '../adapters/client-node/internals.ts'
import { impersonationHeaders } from '../api/transport/identity-headers.ts'
import { codedError } from '../lib/coded-error.ts'
import { abortable } from '../lib/deadline.ts'
import type { CredentialSource, Credentials } from '../node/authenticated-client.ts'
import { withoutCertificate } from '../node/http/client-certificate.ts'
import { normalizePrivateKey } from '../node/http/private-key.ts'
import { PemFiles, type Pems } from '../node/kubeconfig/pem-files.ts'
import type { ConnectionProfile } from '../node/profile.ts'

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

  /** A custom authenticator may return different credentials for each caller. */
  get isShared(): boolean {
    return !hasCustomAuthenticator(this.#kubeConfig)
  }

  load(signal?: AbortSignal): Promise<Credentials> {
    const config = this.#configForServer()
    if (!config.getCurrentUser()?.exec) return abortable(this.#read(config), signal)
    // client-node would start the plugin once for each concurrent request.
    this.#runningPlugin ??= this.#read(config).finally(() => (this.#runningPlugin = undefined))
    return abortable(this.#runningPlugin, signal)
  }

  async loadAnonymous(): Promise<Credentials> {
    const config = Object.create(this.#configForServer(), {
      getCurrentUser: { value: () => ({ name: '' }) },
    }) as KubeConfig
    const { network } = await this.#read(config)
    // A custom authenticator may apply to any user.
    return { headers: {}, network: { ...network, tls: withoutCertificate(network.tls) } }
  }

  impersonation(): Record<string, string> {
    return impersonationHeaders({ user: String(this.#configForServer().getCurrentUser()?.impersonateUser ?? '') })
  }

  user(): unknown {
    return this.#kubeConfig.getCurrentUser()
  }

  async #read(config: KubeConfig): Promise<Credentials> {
    const credentials = await readCredentials(this.#withFileContents(config), this.#profile)
    const { tls } = credentials.network
    // A plugin's certificate and key may be mid-rotation too. A custom authenticator's may be another caller's.
    if (this.isShared && tls.cert && tls.key) {
      const pair = { cert: tls.cert.toString(), key: (tls.key as Buffer).toString() }
      Object.assign(tls, this.#pemFiles.load(pair, tls.passphrase))
    }
    return credentials
  }

  /** Embeds the certificate and key files, so that client-node does not read them again. */
  #withFileContents(config: KubeConfig): KubeConfig {
    const [cluster, user] = [config.getCurrentCluster()!, config.getCurrentUser()]
    const paths = Object.entries({ ca: cluster.caFile, cert: user?.certFile, key: user?.keyFile })
    const files = paths.flatMap(([role, path]) => (path ? [[role, { field: `${role}File`, path }] as const] : []))
    let pems: Pems
    try {
      pems = this.#pemFiles.load(Object.fromEntries(files))
    } catch {
      // client-node reports the error.
      return config
    }
    // A subclass or a custom authenticator may use the paths, so it gets a copy only if it would otherwise fail.
    const isCustom = !this.isShared || config.constructor.name !== 'KubeConfig'
    if (files.length === 0 || (isCustom && !this.#pemFiles.hasIncompleteFile)) return config
    const embed = (role: keyof Pems): object | undefined =>
      pems[role]?.length ? { [`${role}File`]: undefined, [`${role}Data`]: pems[role].toString('base64') } : undefined
    return Object.create(config, {
      getCurrentCluster: { value: () => ({ ...cluster, ...embed('ca') }) },
      getCurrentUser: { value: () => user && { ...user, ...embed('cert'), ...embed('key') } },
    }) as KubeConfig
  }

  /** After `setCurrentContext()`, another cluster's credentials must not be sent to this server. */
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

/** client-node passes on the errors of `spawn()`, which hold a plugin's arguments, and of parsing its output. */
function withoutSecrets(error: unknown): unknown {
  Reflect.deleteProperty(Object(error) as object, 'spawnargs')
  if ((Object(error) as Error).name !== 'SyntaxError') return error
  return codedError('ERR_CREDENTIAL_PLUGIN', "The credential plugin's output is not JSON; run it yourself to see why")
}

function normalizeHeaders(headers: Record<string, string>): Record<string, string> {
  try {
    return Object.fromEntries(new Headers(headers))
  } catch {
    // The platform's error quotes the value.
    throw new TypeError(
      "The KubeConfig's token cannot be sent in a header; remove line breaks and characters outside ASCII",
    )
  }
}

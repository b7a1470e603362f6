import { resolve } from 'node:path'
import { messageOf } from '../../lib/platform.ts'
import { readReferencedFile } from '../kubeconfig/read.ts'
import type { ResolvedContext } from '../kubeconfig/types.ts'
import { cloudCredential } from './cloud-provider.ts'
import {
  type CacheState,
  CredentialCache,
  type CredentialProvider,
  RELOAD_PERIOD_MS,
  type Warn,
  sharedLogin,
} from './credential-cache.ts'
import { describePlugin, execCredential } from './exec-plugin.ts'
import { oidcProvider } from './oidc.ts'
import type { StderrListener } from './run-plugin.ts'

/** Creates a context's credential cache. Clients with the same plugin share a login while it runs. */
export function credentialCacheFor(context: ResolvedContext, warn: Warn, onStderr?: StderrListener): CredentialCache {
  const { cluster, user } = context
  const { exec, 'auth-provider': provider, token, tokenFile, 'token-file': legacyFile } = user.value
  const plugin = exec ?? provider?.config?.exec
  const runsPlugin = (plugin ?? provider?.config?.['cmd-path']) && !token && !tokenFile && !legacyFile
  // The cache key includes the environment, because variables such as AWS_PROFILE select the user.
  const findSharedState = (): CacheState =>
    sharedLogin<CacheState>([user.value, plugin?.provideClusterInfo && cluster, process.env])
  return new CredentialCache(providerFor(context, warn, onStderr), runsPlugin ? findSharedState : undefined)
}

/** Names a context's login at the start of a sentence. */
export function describeLogin({ user: { name: userName, value: user } }: ResolvedContext): string {
  const { name, config } = user['auth-provider'] ?? {}
  const exec = user.exec ?? config?.exec
  if (exec && !isCloudProvider(name)) return describePlugin(exec, userName)
  return `The ${name ? `"${name}" token refresh` : 'login'} of user "${userName}"`
}

/** Selects the source of a user's token. As in kubectl, `tokenFile` comes first, then `token`, then a plugin. */
function providerFor(context: ResolvedContext, warn: Warn, onStderr?: StderrListener): CredentialProvider {
  const { token, tokenFile, 'token-file': legacyFile } = context.user.value
  let provider: CredentialProvider | undefined = token
    ? async () => ({ token, tokenSource: '"token"' })
    : pluginFor(context, warn, onStderr)
  const path = tokenFile || (!token && legacyFile)
  if (path) provider = tokenFileProvider(resolve(path), warn, provider)
  return provider ?? (async () => ({}))
}

/** Reads a token file. While it is missing or empty, the provider returns the last token, or else uses `fallback`. */
function tokenFileProvider(path: string, warn: Warn, fallback?: CredentialProvider): CredentialProvider {
  let token: string | undefined
  return async (ended) => {
    const expiresAt = Date.now() + RELOAD_PERIOD_MS
    try {
      token = readReferencedFile('tokenFile', path).trim() || token
    } catch (error) {
      if (!token && !fallback) throw error
    }
    if (!token && fallback) return { expiresAt, ...(await fallback(ended)) }
    const tokenSource = `"tokenFile" (${path})`
    if (!token) warn(`${tokenSource} is empty, so no token is sent; write the token into it`)
    return { token, tokenSource, expiresAt }
  }
}

function pluginFor(context: ResolvedContext, warn: Warn, onStderr?: StderrListener): CredentialProvider | undefined {
  const { user } = context
  const { name, config } = user.value['auth-provider'] ?? {}
  if (isCloudProvider(name)) return (signal) => cloudCredential(user.name, config ?? {}, { onStderr, signal })
  const exec = user.value.exec ?? config?.exec
  if (exec) {
    const plugin: CredentialProvider = (signal) => execCredential(exec, context, warn, { onStderr, signal })
    return optionalBesideStaticCredential(plugin, context, warn)
  }
  if (config?.['tokenFile']) return tokenFileProvider(config['tokenFile'], warn)
  if (name === 'oidc') return oidcProvider(user, warn)
  if (name) warn(`ignoring the unknown auth-provider "${name}" of user "${user.name}"; use an exec plugin`)
  return undefined
}

function isCloudProvider(name: string | undefined): boolean {
  return name === 'gcp' || name === 'azure'
}

/**
 * Turns a plugin's failure into a warning if the user also has a certificate or password. Such a kubeconfig works with
 * kubectl, which skips the plugin.
 */
function optionalBesideStaticCredential(
  plugin: CredentialProvider,
  { user: { value: user } }: ResolvedContext,
  warn: Warn,
): CredentialProvider {
  if (!user['client-certificate'] && !user['client-certificate-data'] && !user.username) return plugin
  return (ended) =>
    plugin(ended).catch((error: unknown) => {
      ended.throwIfAborted()
      warn(`using the kubeconfig's certificate or password. ${messageOf(error)}`)
      return {}
    })
}

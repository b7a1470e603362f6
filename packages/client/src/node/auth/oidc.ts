import { codedError } from '../../lib/coded-error.ts'
import { messageOf } from '../../lib/platform.ts'
import { sharedState } from '../../lib/shared-state.ts'
import { withoutUserInfo } from '../../protocol/user-info.ts'
import { readKubeconfig } from '../kubeconfig/read.ts'
import type { Entry, ProviderConfig, User } from '../kubeconfig/types.ts'
import { oidcClientOf, saveProviderConfig } from '../kubeconfig/write.ts'
import { type Credential, type CredentialProvider, type Warn, sharedLogin, tokenExpiry } from './credential-cache.ts'
import { refreshTokens } from './oidc-refresh.ts'

/** client-go's allowance for clock skew. */
const EXPIRY_MARGIN_MS = 10_000

/** The token refreshes in flight, by user. Clients share a refresh, because a refresh token may be single-use. */
const refreshes = sharedState('oidcRefreshes', () => new Map<string, Promise<ProviderConfig>>())

/** The `oidc` auth provider. As kubectl does, it writes refreshed tokens back to a kubeconfig file. */
export function oidcProvider(user: Entry<User>, warn: Warn): CredentialProvider {
  // Share refreshed tokens with other clients in memory, because they cannot be saved to a read-only kubeconfig.
  const login = sharedLogin<{ config: ProviderConfig }>(['oidc', user])
  return async (): Promise<Credential> => {
    let config: ProviderConfig = login.config ?? user.value['auth-provider']?.config ?? {}
    // Another process may have refreshed the tokens.
    const stored = user.isInline ? undefined : storedConfig(user)
    if (stored && expiryOf(stored) > expiryOf(config)) config = stored
    const canRefresh = config['refresh-token'] && config['idp-issuer-url'] && config['client-id']
    const marginMs = canRefresh ? EXPIRY_MARGIN_MS : 0
    if (Date.now() >= expiryOf(config) - marginMs) {
      if (!canRefresh) {
        warn(`user "${user.name}" has no valid id-token and cannot refresh it, so none is sent; log in again`)
        return {}
      }
      // Inline kubeconfigs have no path, so only the refresh token distinguishes their users.
      const origin = user.isInline ? config['refresh-token'] : user.file
      const key = JSON.stringify([origin, user.name, oidcClientOf(user.value)])
      const pending = refreshes.getOrInsertComputed(key, () =>
        refresh(user, config, warn).finally(() => refreshes.delete(key)),
      )
      config = await pending
    }
    login.config = config
    return { token: config['id-token'], tokenSource: '"id-token"', expiresAt: expiryOf(config) - marginMs }
  }
}

async function refresh(user: Entry<User>, config: ProviderConfig, warn: Warn): Promise<ProviderConfig> {
  const tokens = await refreshTokens(config).catch((cause: unknown) => {
    const issuer = withoutUserInfo(String(config['idp-issuer-url']))
    const message = `Cannot refresh the OIDC token of user "${user.name}" at ${issuer}: ${messageOf(cause)}`
    throw codedError('ERR_TOKEN_REFRESH', message, { cause })
  })
  if (user.isInline) return { ...config, ...tokens }
  await saveProviderConfig(user, tokens).catch((error: unknown) => {
    warn(`cannot save the new OIDC tokens in ${user.file} (${messageOf(error)}); you may have to log in again`)
  })
  return { ...config, ...tokens }
}

/** Reads the user's OIDC settings from the file. Returns `undefined` if that fails, or if the issuer or client changed. */
function storedConfig({ file, name, value }: Entry<User>): ProviderConfig | undefined {
  try {
    const stored = readKubeconfig(file).users.find((user) => user.name === name)?.value
    return stored && oidcClientOf(stored) === oidcClientOf(value) ? stored['auth-provider']?.config : undefined
  } catch {
    return undefined
  }
}

function expiryOf(config: ProviderConfig): number {
  return tokenExpiry(config['id-token'])
}

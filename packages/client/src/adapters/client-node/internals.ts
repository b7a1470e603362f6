// Every use of client-node's private members. None has a public alternative.
import * as clientNode from '@kubernetes/client-node'
import type { KubeConfig, RequestContext } from '@kubernetes/client-node'

interface Authenticator {
  readonly tokenCache?: Record<string, unknown>
  lastRead?: Date | null
}

interface KubeConfigInternals {
  readonly authenticators?: readonly Authenticator[]
  readonly custom_authenticators?: readonly unknown[]
}

type Library = Pick<typeof clientNode, 'KubeConfig' | 'VersionApi' | 'createConfiguration'>

export function hasCustomAuthenticator(kubeConfig: KubeConfig): boolean {
  const custom = (kubeConfig as unknown as KubeConfigInternals).custom_authenticators
  if (!custom) checkInternals(clientNode)
  return !!custom?.length
}

/** Discards the current user's cached token, so that client-node rereads the token file or reruns the exec plugin. */
export function discardCachedToken(kubeConfig: KubeConfig): void {
  const authenticators = authenticatorsOf(kubeConfig)
  if (!haveCaches(authenticators)) checkInternals(clientNode)
  for (const authenticator of authenticators) {
    delete authenticator.tokenCache?.[kubeConfig.getCurrentUser()?.name ?? '']
    if (authenticator.lastRead) authenticator.lastRead = null
  }
}

/** A request's URL with its final slash. `getUrl()` removes it, which turns an empty name into the collection. */
export function exactUrlOf(request: RequestContext): string {
  return String((request as unknown as { readonly url?: URL }).url ?? request.getUrl())
}

/** Wraps the inner `api` object that a generated client's methods delegate to. Other clients stay unchanged. */
export function proxyInnerApi(client: { api?: object }, handler: ProxyHandler<object>): void {
  if (typeof client.api === 'object') client.api = new Proxy(client.api, handler)
  else checkInternals(clientNode)
}

/**
 * Throws if client-node lacks a private member that this file uses. It checks new instances, because an application's
 * own objects, such as test doubles, may lack those members harmlessly.
 */
export function checkInternals(library: Library): void {
  const config = new library.KubeConfig()
  // Skip the check if the application's tests have mocked `KubeConfig`.
  if (!Array.isArray(config.clusters)) return
  const members = {
    'KubeConfig.authenticators': haveCaches(authenticatorsOf(config)),
    'KubeConfig.custom_authenticators': 'custom_authenticators' in config,
    'VersionApi.api': 'api' in new library.VersionApi(library.createConfiguration()),
  }
  const [missing] = Object.entries(members).find(([, isPresent]) => !isPresent) ?? []
  if (!missing) return
  throw new TypeError(
    `This version of @kubernetes/client-node has changed ${missing}, which FreshRead uses; upgrade FreshRead, or use connect() from @freshread/client/node`,
  )
}

/** Reads the authenticators from both the instance and its class, because client-node before 1.4 has a static list. */
function authenticatorsOf(kubeConfig: KubeConfig): Authenticator[] {
  return ([kubeConfig, kubeConfig.constructor] as KubeConfigInternals[]).flatMap((owner) => owner.authenticators ?? [])
}

function haveCaches(authenticators: readonly Authenticator[]): boolean {
  return ['tokenCache', 'lastRead'].every((name) => authenticators.some((authenticator) => name in authenticator))
}

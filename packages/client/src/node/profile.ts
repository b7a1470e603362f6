/** Connection behaviour that depends on the entry point, and that neither the kubeconfig nor an option can set. */
export interface ConnectionProfile {
  /** The User-Agent header, or `undefined` to send none. The server derives the default field manager from it. */
  readonly userAgent: string | undefined
  /** Whether `HTTPS_PROXY` and `HTTP_PROXY` apply when the kubeconfig has no `proxy-url`. */
  readonly useProxyVariables: boolean
  /** The traffic that uses undici's global dispatcher when the kubeconfig has no TLS or proxy settings. */
  readonly globalDispatcher: 'all' | 'requests' | 'none'
}

/** The profile that behaves like kubectl. */
export const KUBECTL_PROFILE: ConnectionProfile = {
  userAgent: 'freshread',
  useProxyVariables: true,
  globalDispatcher: 'all',
}

/**
 * Returns the profile for the `config` and `server` options of `connect()`. It bypasses undici's global dispatcher,
 * which could add the application's own client certificate.
 */
export function isolatedProfile({ isTrusted }: { readonly isTrusted: boolean }): ConnectionProfile {
  return { ...KUBECTL_PROFILE, globalDispatcher: 'none', useProxyVariables: isTrusted }
}

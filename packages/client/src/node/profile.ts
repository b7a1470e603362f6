/** Connection behaviour that depends on the entry point, and that neither the kubeconfig nor an option can set. */
export interface ConnectionProfile {
  /** The server derives a write's default field manager from the User-Agent. `undefined` sends none. */
  readonly userAgent: string | undefined
  /** Whether `HTTPS_PROXY` and `HTTP_PROXY` apply when the kubeconfig has no `proxy-url`. */
  readonly useProxyVariables: boolean
  /** The traffic that uses undici's global dispatcher when the kubeconfig has no TLS or proxy settings. */
  readonly globalDispatcher: 'all' | 'requests' | 'none'
  /** When a pod's service account applies: if the kubeconfig files select no cluster, or only if there are none. */
  readonly serviceAccountFallback: 'no-cluster' | 'no-files'
  /** Whether `POD_NAMESPACE` takes precedence over the service account's namespace. */
  readonly usePodNamespaceVariable: boolean
}

/** The profile that behaves like kubectl. */
export const KUBECTL_PROFILE: ConnectionProfile = {
  userAgent: 'freshread',
  useProxyVariables: true,
  globalDispatcher: 'all',
  serviceAccountFallback: 'no-cluster',
  usePodNamespaceVariable: true,
}

/** Adapts a profile for `config` or `server`. It avoids the global dispatcher, which may hold the process's certificate. */
export function isolatedProfile(
  profile: ConnectionProfile,
  { isTrusted }: { readonly isTrusted: boolean },
): ConnectionProfile {
  return { ...profile, globalDispatcher: 'none', useProxyVariables: profile.useProxyVariables && isTrusted }
}

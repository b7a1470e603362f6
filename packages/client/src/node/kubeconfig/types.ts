// The kubeconfig format (clientcmd's v1 types). A field that is null in the file is absent here.

export interface Cluster {
  readonly server?: string
  readonly 'tls-server-name'?: string
  readonly 'insecure-skip-tls-verify'?: boolean
  readonly 'certificate-authority'?: string
  readonly 'certificate-authority-data'?: string
  readonly 'proxy-url'?: string
  readonly 'disable-compression'?: boolean
  readonly extensions?: readonly { readonly name: string; readonly extension?: unknown }[]
}

export interface User {
  readonly 'client-certificate'?: string
  readonly 'client-certificate-data'?: string
  readonly 'client-key'?: string
  readonly 'client-key-data'?: string
  readonly token?: string
  readonly tokenFile?: string
  /** client-node's spelling, relative to the working directory. */
  readonly 'token-file'?: string
  readonly as?: string
  readonly 'as-uid'?: string
  readonly 'as-groups'?: readonly string[]
  readonly 'as-user-extra'?: Readonly<Record<string, readonly string[]>>
  readonly username?: string
  readonly password?: string
  readonly 'auth-provider'?: {
    readonly name?: string
    readonly config?: ProviderConfig & { readonly exec?: ExecConfig }
  }
  readonly exec?: ExecConfig
}

export type ProviderConfig = Readonly<Record<string, string | undefined>>

export interface ExecConfig {
  readonly command?: string
  readonly args?: readonly string[]
  readonly env?: readonly { readonly name: string; readonly value?: string }[]
  readonly apiVersion?: string
  readonly installHint?: string
  readonly provideClusterInfo?: boolean
  readonly interactiveMode?: string
}

export interface Context {
  readonly cluster?: string
  readonly user?: string
  readonly namespace?: string
}

export interface Entry<T> {
  readonly name: string
  /** The kubeconfig that defines the entry. */
  readonly file: string
  /** The kubeconfig is not a file, so `file` is only its name in messages. */
  readonly isInline?: boolean
  readonly value: T
}

export interface Kubeconfig {
  readonly currentContext: string | undefined
  readonly clusters: readonly Entry<Cluster>[]
  readonly users: readonly Entry<User>[]
  readonly contexts: readonly Entry<Context>[]
  /** The remedy for a mistake that is valid YAML, but may explain why an entry is missing. */
  readonly remedy?: string | undefined
}

/** A context with the entries that it names. */
export interface ResolvedContext {
  readonly name: string
  readonly namespace: string
  readonly url: URL
  readonly cluster: Cluster
  readonly clusterSource: Omit<Entry<Cluster>, 'value'>
  readonly user: Entry<User>
  /** The context names a user that no file defines, so `user` is empty. */
  readonly isUserMissing: boolean
  /** The remedy for a mistake in the kubeconfig that may hide a field, such as the token. */
  readonly remedy?: string | undefined
}

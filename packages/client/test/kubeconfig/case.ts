import type { Certificates } from './certificates.ts'
import type { Servers } from './servers.ts'

/**
 * The outcome of a run: the request as the server saw it, plus `proxy`, `execInfo`, `stderr` and `kubeconfig`. A failed
 * run has `error` instead.
 */
export type Observation = Readonly<Record<string, unknown>>

/** Fields that replace those of a working kubeconfig with the token `t`. `user` replaces the whole user. */
export interface Overrides {
  readonly cluster?: object
  readonly user?: object
  readonly context?: object
  readonly config?: object
}

export interface Case extends Overrides {
  /** Files to create in `$HOME/.kube`, where `config` is the kubeconfig. Commands run in HOME. */
  readonly files?: Readonly<Record<string, string | Buffer>>
  readonly env?: Readonly<Record<string, string>>
  readonly options?: { readonly kubeconfig?: string; readonly context?: string }
  /** The action that probe.mjs runs instead of a plain request. kubectl does not run these cases. */
  readonly action?: 'webSocket' | 'streams' | 'writes' | 'watches' | 'blocked' | 'timeout'
  /** The fields that our client's result must have. A RegExp is matched against the field's text. */
  readonly expected: Observation
  /** The fields that kubectl's result must have, if it differs on purpose. By default, it must equal our result. */
  readonly kubectl?: Observation
  /** Replaces `expected` on runtimes that behave differently, keyed by runtime name. */
  readonly limits?: Readonly<Record<string, Observation>>
}

export type Cases = Readonly<Record<string, Case>>

export interface Setup {
  readonly certificates: Certificates
  readonly ports: Servers['ports']
}

export const REJECTED: Observation = { error: /./ }

export function kubeconfigOf(
  { certificates, ports }: Setup,
  { cluster, user, context, config }: Overrides = {},
): object {
  const server = `https://127.0.0.1:${ports.api}`
  return {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'main',
    clusters: [
      { name: 'c', cluster: { server, 'certificate-authority-data': btoa(certificates.root.cert), ...cluster } },
    ],
    users: [{ name: 'u', user: user ?? { token: 't' } }],
    contexts: [{ name: 'main', context: { cluster: 'c', user: 'u', ...context } }],
    ...config,
  }
}

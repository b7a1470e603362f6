import { isUint8Array } from 'node:util/types'
import { CLIENT_RULES } from '../api/kube-client.ts'
import { type Rule, type Rules, ofType, validateOptions } from '../lib/validate.ts'
import type { ClientOptions } from './authenticated-client.ts'
import { CONFIG_RULE } from './kubeconfig/inline.ts'
import type { ServerOptions } from './server-credentials.ts'

/** Selects a kubeconfig and one of its contexts. */
export interface KubeconfigOptions {
  /** The path of a kubeconfig file. Default: `KUBECONFIG`, then `~/.kube/config`, then the pod's service account. */
  readonly kubeconfig?: string | undefined
  /** A kubeconfig's content: YAML or JSON, as text or bytes, or the parsed object. No other configuration is used. */
  readonly config?: string | Uint8Array | object | undefined
  /**
   * Lets `config` run plugins and auth providers, read files (relative to the working directory), use the proxy of
   * `HTTPS_PROXY`, and have nested or over 100 YAML aliases. Set it only if its author may run code on this machine.
   *
   * @default false
   */
  readonly trusted?: boolean | undefined
  /** Default: the kubeconfig's `current-context`. */
  readonly context?: string | undefined
}

/** Options of {@link connect}. Pass at most one of `kubeconfig`, `config` and `server`. */
export interface ConnectOptions extends ClientOptions, KubeconfigOptions, ServerOptions {}

export const KUBECONFIG_RULES: Rules<KubeconfigOptions> = {
  kubeconfig: ofType('string'),
  config: CONFIG_RULE,
  trusted: ofType('boolean'),
  context: ofType('string'),
}

const pem: Rule = { expected: 'PEM text or bytes', test: (value) => typeof value === 'string' || isUint8Array(value) }

const SERVER_RULES: Rules<ServerOptions> = {
  server: ofType('string'),
  ca: pem,
  token: { expected: 'a string or a function', test: (value) => ['string', 'function'].includes(typeof value) },
  cert: pem,
  key: pem,
}

export function checkConnectOptions(options: ConnectOptions): void {
  if (typeof options !== 'object' || options === null) {
    throw new TypeError('connect: expected an options object, such as { kubeconfig: path }')
  }
  if ('kubeConfig' in options) {
    throw new TypeError('connect: unknown option "kubeConfig"; pass a path as "kubeconfig", or use makeKubeClient()')
  }
  const transport = ['baseURL', 'fetch', 'axios'].find((name) => name in options)
  if (transport) throw new TypeError(`connect: unknown option "${transport}"; use new KubeClient() to set it`)
  const { baseURL: _url, fetch: _fetch, axios: _axios, ...rules } = CLIENT_RULES
  validateOptions('connect', options, { ...KUBECONFIG_RULES, ...SERVER_RULES, ...rules })
  checkSource('connect', options)
}

/** A missing or misplaced option must not select the environment's identity, which is often more privileged. */
export function checkSource(owner: string, options: KubeconfigOptions & ServerOptions): void {
  const given = (...names: (keyof typeof options)[]): string[] => names.filter((name) => options[name] !== undefined)
  const fail = (problem: string): never => {
    throw new TypeError(`${owner}: ${problem}`)
  }
  const refuseUndefined = (...names: string[]): void => {
    const name = names.find((one) => one in options)
    if (name) fail(`option "${name}" is undefined; check the Secret or variable that it comes from, or omit the option`)
  }
  if (options.kubeconfig?.includes('\n'))
    fail('option "kubeconfig" must be a path; pass a kubeconfig\'s text as "config"')
  // An empty path selects the default files.
  const [source, other] = [...given('config', 'server'), ...(options.kubeconfig ? ['kubeconfig'] : [])]
  if (other) fail(`options "${source}" and "${other}" conflict; pass only one`)
  const [serverOption] = given('token', 'cert', 'key', 'ca')
  if (serverOption && source !== 'server') {
    refuseUndefined('server')
    fail(`option "${serverOption}" needs "server"; to use a kubeconfig with another token, call kube.with({ token })`)
  }
  if (!source) refuseUndefined('config', 'server', 'token', 'cert', 'key')
  if (options.trusted !== undefined && source !== 'config') {
    fail('option "trusted" needs "config"; a kubeconfig file is always trusted')
  }
  if (source !== 'server') return
  if (options.context) fail('option "context" needs a kubeconfig; omit it with "server"')
  if (given('token', 'cert', 'key').length === 0) refuseUndefined('token', 'cert', 'key')
}

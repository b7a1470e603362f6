// A kubeconfig that the application passes as a value. It often comes from a tenant, so it is untrusted by default.
import { isUint8Array } from 'node:util/types'
import { decodeText } from '@freshread/core/apiserver'
import { codedError } from '../../lib/coded-error.ts'
import { messageOf } from '../../lib/platform.ts'
import { type Rule, isRecord } from '../../lib/validate.ts'
import { describeProblem } from './problems.ts'
import { kubeconfigOf } from './read.ts'
import type { Cluster, Entry, Kubeconfig, ResolvedContext, User } from './types.ts'
import { parseYaml } from './yaml.ts'

/** Names an inline kubeconfig in messages. */
export const INLINE_SOURCE = 'the option "config"'

export const CONFIG_RULE: Rule = {
  isSecret: true,
  expected: "a kubeconfig's text, bytes or object",
  test: (value) => typeof value === 'string' || isUint8Array(value) || isRecord(value),
}

/**
 * Maps each kubeconfig field to its effect on this machine, or to `null` if it has none. All keys are required, so a
 * new field causes a type error until it is classified.
 */
type Effects<T> = Readonly<Record<keyof T, 'reads a file' | 'runs a program' | 'runs an auth provider' | null>>

const CLUSTER_EFFECTS: Effects<Cluster> = {
  'certificate-authority': 'reads a file',
  'certificate-authority-data': null,
  'disable-compression': null,
  extensions: null,
  'insecure-skip-tls-verify': null,
  'proxy-url': null,
  server: null,
  'tls-server-name': null,
}

const USER_EFFECTS: Effects<User> = {
  'auth-provider': 'runs an auth provider',
  exec: 'runs a program',
  'client-certificate': 'reads a file',
  'client-key': 'reads a file',
  'token-file': 'reads a file',
  tokenFile: 'reads a file',
  as: null,
  'as-groups': null,
  'as-uid': null,
  'as-user-extra': null,
  'client-certificate-data': null,
  'client-key-data': null,
  password: null,
  token: null,
  username: null,
}

/** Parses the `config` option into a copy. As in client-go, its paths are relative to the working directory. */
export function parseInlineKubeconfig(owner: string, config: string | object, isTrusted: boolean): Kubeconfig {
  try {
    const isText = typeof config === 'string' || isUint8Array(config)
    const document = isText ? parseYaml(decodeText(Buffer.from(config)), isTrusted) : config
    checkDocument(document)
    return kubeconfigOf(document, { file: INLINE_SOURCE, isInline: true })
  } catch (cause) {
    throw codedError('ERR_KUBECONFIG_INVALID', `${owner}: cannot load ${INLINE_SOURCE}: ${messageOf(cause)}`, { cause })
  }
}

function checkDocument(document: unknown): void {
  if (document === null || document === undefined) throw new Error("it is empty; pass a kubeconfig's content")
  if (typeof document !== 'object' || Array.isArray(document)) {
    throw new Error('it is not a kubeconfig; decode it if it is base64, or pass a path as "kubeconfig"')
  }
  if ('currentContext' in document) throw new Error("it has client-node's format; pass its exportConfig()")
}

/** Throws if the selected context would run a program or read a file on this machine. Unused contexts are not checked. */
export function refuseHostAccess({ cluster, clusterSource, user }: ResolvedContext): void {
  refuseEffects('cluster', { ...clusterSource, value: cluster }, CLUSTER_EFFECTS)
  refuseEffects('user', user, USER_EFFECTS)
}

function refuseEffects<T>(kind: string, entry: Entry<T>, effects: Effects<T>): void {
  const field = (Object.keys(effects) as (keyof T & string)[]).find((name) => effects[name] && entry.value[name])
  if (!field) return
  const problem = `"${field}" ${effects[field]} on this machine; embed the token and certificates instead, or pass "trusted: true" if you trust the kubeconfig's author`
  throw codedError('ERR_KUBECONFIG_INVALID', describeProblem(kind, entry, problem))
}

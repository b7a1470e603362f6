import { existsSync, readFileSync } from 'node:fs'
import { basename, delimiter, dirname, join, resolve } from 'node:path'
import * as clientNode from '@kubernetes/client-node'
import type { KubeConfig, User } from '@kubernetes/client-node'
import { parse } from 'yaml'
import { messageOf } from '../../lib/platform.ts'

interface UserEntry {
  readonly name: string
  readonly user?: { readonly tokenFile?: string }
}

const LOOPBACK_HTTP = /^http:\/\/(localhost|127(\.\d+){3}|\[::1\])(:\d+)?(\/|$)/

/**
 * The kubeconfig files that kubectl would read; none in a pod that has none. client-node's `loadFromDefault()` would
 * instead fail on a missing file and fall back to localhost:8080.
 */
export function findKubeconfigFiles(): string[] {
  const home = clientNode.findHomeDir()
  const candidates = (process.env['KUBECONFIG'] ?? '').split(delimiter).filter(Boolean)
  if (candidates.length === 0 && home) candidates.push(join(home, '.kube', 'config'))
  const files = candidates.filter((file) => existsSync(file)).map((file) => resolve(file))
  if (files.length > 0 || process.env['KUBERNETES_SERVICE_HOST']) return files
  throw new Error(
    `connect: no kubeconfig at ${candidates.join(', ') || '~/.kube/config'}, and not running in a pod; set KUBECONFIG or pass the "kubeconfig" option`,
  )
}

/** Merges `files`, or loads the pod's service account if there are none, and selects a context. */
export function loadKubeconfig(files: readonly string[], contextName: string | undefined): KubeConfig {
  const config = new clientNode.KubeConfig()
  if (files.length === 0) config.loadFromCluster()
  // Lookups return the first match, so the first file wins, as in kubectl. mergeConfig() lets the last one win.
  for (const { clusters, users, contexts, currentContext } of files.map(loadFile)) {
    config.clusters.push(...clusters)
    config.users.push(...users)
    config.contexts.push(...contexts)
    config.currentContext ||= currentContext
  }
  selectContext(config, contextName || config.currentContext, files.join(', ') || 'the in-cluster configuration')
  return config
}

function selectContext(config: KubeConfig, name: string | undefined, source: string): void {
  const context = name ? config.getContextObject(name) : null
  if (!context) {
    const problem = name ? `no context "${name}"` : 'no current-context'
    const names = config.contexts.map((one) => one.name).join(', ')
    throw new Error(
      `connect: ${problem} in ${source}; ${names ? `set the "context" option to one of: ${names}` : 'it has no contexts'}`,
    )
  }
  config.setCurrentContext(context.name)
  const cluster = config.getCurrentCluster()
  if (!cluster)
    throw new Error(`connect: context "${name}" uses the cluster "${context.cluster}", which is not in ${source}`)
  // client-node ignores the cluster's CA if there is no user, and rejects `kubectl proxy` unless TLS checks are off.
  if (!config.getCurrentUser()) config.users.push({ name: context.user })
  if (LOOPBACK_HTTP.test(cluster.server)) Object.assign(cluster, { skipTLSVerify: true })
}

function loadFile(file: string): KubeConfig {
  const config = new clientNode.KubeConfig()
  try {
    const text = readText(file)
    const document = parse(text, { uniqueKeys: false, merge: true, logLevel: 'error' }) as {
      users?: UserEntry[]
    } | null
    if (!document) return config
    config.loadFromString(text)
    config.makePathsAbsolute(dirname(file))
    config.users = config.users.map((user, index) => completeUser(user, document.users?.[index], dirname(file)))
    return config
  } catch (error) {
    // oxlint-disable-next-line preserve-caught-error -- after its first line, a YAML error quotes the file's credentials
    throw new Error(`connect: cannot load the kubeconfig ${file}: ${messageOf(error).split(/:?\n/)[0]}`)
  }
}

/** kubectl accepts any line ending, and the UTF-16 that Windows PowerShell writes. */
function readText(file: string): string {
  const bytes = readFileSync(file)
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[bytes.toString('hex', 0, 2)]
  return new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, '\n')
}

/** Adds what client-node's loader leaves out: `tokenFile`, and an exec command relative to the kubeconfig. */
function completeUser(user: User, entry: UserEntry | undefined, directory: string): User {
  const tokenFile = entry?.user?.tokenFile
  if (tokenFile) {
    return {
      ...user,
      token: '',
      authProvider: { name: 'tokenFile', config: { tokenFile: resolve(directory, tokenFile) } },
    }
  }
  const command = user.exec?.command as string | undefined
  if (!command || command === basename(command)) return user
  return { ...user, exec: { ...user.exec, command: resolve(directory, command) } }
}

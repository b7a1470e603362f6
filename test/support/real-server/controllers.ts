import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { built } from './build.ts'
import { start, stop } from './processes.ts'
import { adminToken } from './users.ts'
import { writeSigningKey } from './real-server.ts'

const names = ['kube-controller-manager', 'kube-scheduler'] as const

interface Cluster {
  readonly server: string
  readonly 'certificate-authority'?: string
}

/** The contents of a kubeconfig with the admin's token. */
export function adminKubeconfig(cluster: Cluster): string {
  const name = 'oracle'
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster }],
    users: [{ name, user: { token: adminToken } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  }
  return JSON.stringify(config)
}

/**
 * Runs kube-controller-manager and kube-scheduler against a real or mock server, with logs and PID files in the given
 * folder.
 */
export async function startControllers(
  server: string | Cluster,
  given: string,
  managerFlags: readonly string[] = [],
): Promise<void> {
  const folder = resolve(given)
  await stopControllers(folder)
  mkdirSync(folder, { recursive: true })
  const kubeconfig = join(folder, 'kubeconfig')
  writeFileSync(kubeconfig, adminKubeconfig(typeof server === 'string' ? { server } : server))
  const key = join(folder, 'sa.key')
  writeSigningKey(key)
  const common = [`--kubeconfig=${kubeconfig}`, '--leader-elect=false', '--secure-port=0']
  const own = {
    'kube-controller-manager': [
      '--controllers=*,-node-ipam-controller',
      `--service-account-private-key-file=${key}`,
      ...managerFlags,
    ],
    'kube-scheduler': [],
  }
  for (const name of names) start({ folder, name }, built(name), [...common, ...own[name]])
}

export async function stopControllers(folder: string): Promise<void> {
  for (const name of names) await stop({ folder: resolve(folder), name })
}

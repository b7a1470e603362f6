import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'

/** Writes a kubeconfig with one context, which lasts until the test ends. Returns its path. */
export function kubeconfigFile(cluster: object, user: object): string {
  const directory = mkdtempSync(join(tmpdir(), 'freshread-kubeconfig-'))
  onTestFinished(() => rmSync(directory, { recursive: true }))
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'c',
    clusters: [{ name: 'c', cluster }],
    users: [{ name: 'u', user }],
    contexts: [{ name: 'c', context: { cluster: 'c', user: 'u' } }],
  }
  const path = join(directory, 'config')
  writeFileSync(path, JSON.stringify(config))
  return path
}

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { kubeconfigFor } from '../kubeconfig.ts'
import { hideRealCluster } from './test-kubeconfig.ts'

const ALLOWED = 'https://127.0.0.1:6443'
let file: string

beforeEach(() => {
  const folder = mkdtempSync(join(tmpdir(), 'freshread-kubeconfig-'))
  file = join(folder, 'config')
  vi.stubEnv('KUBECONFIG', file)
  vi.stubEnv('KUBERNETES_SERVICE_HOST', undefined)
  vi.stubEnv('FRESHREAD_ALLOW_CLUSTERS', `${ALLOWED},https://[::1]:6443`)
  return () => rmSync(folder, { recursive: true })
})
afterEach(() => void vi.unstubAllEnvs())

const configFor = (url: string): string => kubeconfigFor({ url, token: 'a' })

it.each([
  ['a real cluster', configFor('https://127.0.0.1:7443')],
  ['localhost', configFor('https://localhost:6443')],
  ['a name that only contains a reserved one', configFor('https://test.example.com.internal')],
  ['a real cluster and no current context', configFor('https://127.0.0.1:7443').replace(/current-context.*/, '')],
  ['invalid YAML', '{'],
  ['nothing', ''],
])('replaces a kubeconfig with %s', (_, text) => {
  writeFileSync(file, text)
  hideRealCluster('replaced')
  expect(process.env['KUBECONFIG']).toBe('replaced')
})

it.each([
  configFor('https://cluster.test:6443'),
  configFor('https://api.example.com'),
  configFor('https://a.invalid').replace(/current-context.*/, ''),
  configFor(ALLOWED),
])('keeps a kubeconfig for tests (%#)', (text) => {
  writeFileSync(file, text)
  hideRealCluster('replaced')
  expect(process.env['KUBECONFIG']).toBe(file)
})

it.each([
  ['127.0.0.2', false],
  ['cluster.test', true],
  ['127.0.0.1', true],
  ['::1', true],
])('keeps the in-cluster address %s: %s', (host, isKept) => {
  vi.stubEnv('KUBERNETES_SERVICE_HOST', host)
  vi.stubEnv('KUBERNETES_SERVICE_PORT', '6443')
  hideRealCluster('replaced')
  expect(process.env['KUBERNETES_SERVICE_HOST']).toBe(isKept ? host : undefined)
  expect(process.env['KUBECONFIG']).toBe(isKept ? file : 'replaced')
})

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { devNull, tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { kubeconfigFor } from '../../kubeconfig.ts'
import { hideRealCluster, orEmpty } from './test-kubeconfig.ts'

const ALLOWED = 'https://127.0.0.1:6443'
const SHIPPED = join(import.meta.dirname, '../../test-kubeconfig.yaml')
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
  ['a cluster and no context', 'clusters: [{ name: a, cluster: { server: "https://127.0.0.1:7443" } }]'],
])('replaces a kubeconfig with %s', (_, text) => {
  writeFileSync(file, text)
  hideRealCluster(SHIPPED)
  expect(process.env['KUBECONFIG']).toBe(SHIPPED)
})

it.each([
  configFor('https://cluster.test:6443'),
  configFor('https://api.example.com'),
  configFor('https://a.invalid').replace(/current-context.*/, ''),
  configFor(ALLOWED),
  `# See https://kubernetes.io\n${configFor('HTTPS://mine.test')}`,
  '# server: https://10.0.0.1\nclusters: []',
  'users: [{ name: a, user: { auth-provider: { config: { idp-issuer-url: "https://login.internal" } } } }]',
])('keeps a kubeconfig for tests (%#)', (text) => {
  writeFileSync(file, text)
  hideRealCluster(SHIPPED)
  expect(process.env['KUBECONFIG']).toBe(file)
})

it.each([
  ['127.0.0.2', false],
  ['cluster.test', true],
  ['127.0.0.1', true],
  ['::1', true],
])('keeps the in-cluster address %s: %s', (host, isKept) => {
  vi.stubEnv('KUBECONFIG', undefined).stubEnv('HOME', file).stubEnv('USERPROFILE', file)
  vi.stubEnv('KUBERNETES_SERVICE_HOST', host)
  vi.stubEnv('KUBERNETES_SERVICE_PORT', '6443')
  hideRealCluster(SHIPPED)
  expect(process.env['KUBERNETES_SERVICE_HOST']).toBe(isKept ? host : undefined)
  expect(process.env['KUBECONFIG']).toBe(isKept ? undefined : SHIPPED)
})

it.each([undefined, '', 'kind: Config\nclusters: null', 'clusters: []'])('keeps a scratch file with %j', (text) => {
  if (text !== undefined) writeFileSync(file, text)
  hideRealCluster(SHIPPED)
  expect(process.env['KUBECONFIG']).toBe(file)
})

it('replaces a list of files if a later one has a cluster, or if the list is empty', () => {
  writeFileSync(file, configFor('https://127.0.0.1:7443'))
  vi.stubEnv('HOME', file).stubEnv('USERPROFILE', file)
  for (const list of [`${file}.missing${delimiter}${file}`, delimiter]) {
    vi.stubEnv('KUBECONFIG', list)
    hideRealCluster(SHIPPED)
    expect(process.env['KUBECONFIG']).toBe(SHIPPED)
  }
})

it("hides a kubeconfig behind an empty one in a bundle, which lacks the package's file", () => {
  writeFileSync(file, configFor('https://127.0.0.1:7443'))
  hideRealCluster(orEmpty(`${file}.missing`))
  expect(process.env['KUBECONFIG']).toBe(devNull)
})

it('keeps any kubeconfig if every server is allowed', () => {
  writeFileSync(file, '{')
  vi.stubEnv('FRESHREAD_ALLOW_CLUSTERS', '*')
  hideRealCluster(SHIPPED)
  expect(process.env['KUBECONFIG']).toBe(file)
})

it.each([
  ['overwritten', () => writeFileSync(`${file}.shipped`, configFor('https://other.test'))],
  [
    'edited',
    () => writeFileSync(`${file}.shipped`, readFileSync(SHIPPED, 'utf8').replace('context: test', 'context: a')),
  ],
  ['deleted', () => {}],
])("throws if the package's file has been %s, even if KUBECONFIG already names it", (_, change) => {
  change()
  writeFileSync(file, configFor('https://127.0.0.1:7443'))
  for (const given of [file, `${file}.shipped`]) {
    vi.stubEnv('KUBECONFIG', given)
    expect(() => hideRealCluster(`${file}.shipped`)).toThrow(/Reinstall.*own/)
  }
})

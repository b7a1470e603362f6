// Runs vitest with the configuration files of docs/testing/setup.md. A listener stands in for the real cluster.
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { kubeconfigFor } from '../../packages/mock-server/src/hosts/kubeconfig.ts'
import { startListener } from '../../packages/mock-server/test/recording-listener.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'

const page = readFileSync(join(ROOT, 'docs/testing/setup.md'), 'utf8')
const documented = Object.fromEntries(
  Array.from(page.matchAll(/^```mjs\n\/\/ ([\w./-]+).*?\n(.*?)^```$/gms), ([, name, code]) => [name!, code!]),
)

/** Runs a project whose files each send a DELETE that misses the mock server. Returns the paths that arrived. */
async function leaksOf(edit: (code: string) => string): Promise<string[]> {
  const real = await startListener('http')
  // Write the project inside examples/, so that it can import its dependencies.
  const folder = mkdtempSync(join(ROOT, 'examples', '.readme-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const remove = (path: string): string => `await fetch('${real.url}${path}', { method: 'DELETE' }).catch(() => {})`
  const files = {
    ...documented,
    'test/global-setup.js': documented['test/global-setup.js']!.replace(/\/\/ Your.*/, remove('/api/v1/nodes/global')),
    // The developer's own kubeconfig.
    'kubeconfig.yaml': kubeconfigFor({ url: real.url, token: 'secret' }),
    // Load the packages' sources with Node, as if they were installed.
    'sources.config.js': `
      import config from './vitest.config.js'
      const server = { deps: { external: [/packages/] } }
      const resolve = { conditions: ['@freshread/source'], externalConditions: ['@freshread/source'] }
      const plugins = [{ name: 'sources', configEnvironment: () => ({ resolve }) }]
      export default { plugins, test: { ...config.test, server, maxWorkers: 1, testTimeout: 60_000 } }`,
    'plain.test.js': `
      import { test } from 'vitest'
      test('without the fixture', async () => { ${remove('/api/v1/nodes/plain')} })`,
    'prefix.test.js': `
      import { setupKubeServer } from '@freshread/mock-server/msw'
      import { test } from 'vitest'
      test('behind a gateway', async () => {
        const server = await setupKubeServer()
        ${remove('/prod/api/v1/nodes/prefix')}
        await server.close()
      })`,
    'kubeconfig.test.js': `
      import { execFileSync } from 'node:child_process'
      import { connect } from '@freshread/client/node'
      import { test } from '@freshread/mock-server/vitest'
      test('with a kubeconfig', async ({ kube, expect }) => {
        const child = "import('@freshread/client/node').then(({ listContexts }) => console.log(listContexts()[0].server))"
        expect(String(execFileSync(process.execPath, ['-e', child]))).toBe('https://cluster.test\\n')
        const client = connect()
        await client.resource('v1', 'namespaces').get('default')
        await client.close()
        expect(kube).toHaveReceivedRequest({ verb: 'get', name: 'default' })
      })`,
  }
  mkdirSync(join(folder, 'test'))
  for (const [name, code] of Object.entries(files)) writeFileSync(join(folder, name), edit(code))
  const env = {
    HOME: folder,
    KUBECONFIG: join(folder, 'kubeconfig.yaml'),
    NO_COLOR: '1',
    PATH: process.env['PATH'],
    NODE_OPTIONS: '--conditions=@freshread/source',
  }
  const vitest = [join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run', '--config', 'sources.config.js']
  await promisify(execFile)(process.execPath, vitest, { cwd: folder, env })
  return Array.from((await real.received()).matchAll(/^[A-Z]+ (\/\S*)/gm), ([, path]) => path!).toSorted()
}

test('no request reaches the cluster with the documented files', { timeout: 120_000 }, async () => {
  expect(await leaksOf((code) => code)).toEqual([])
})

test('only files without a set-up reach the cluster without blockRealClusters()', { timeout: 120_000 }, async () => {
  expect(await leaksOf((code) => code.replace('await blockRealClusters()', ''))).toEqual([
    '/api/v1/nodes/global',
    '/api/v1/nodes/plain',
  ])
})

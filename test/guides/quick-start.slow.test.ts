// Follows the quick start. `pnpm check installs` also runs its tests from the tarballs.
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { KubeClient } from '../../packages/client/src/index.ts'
import { followGuide } from '../../scripts/docs/follow-guide.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { configMap } from '../support/objects.ts'
import { startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleFolder, sampleWith } from './sample-folder.ts'

function createProject() {
  const folder = sampleFolder()
  followGuide('../quick-start.md', folder)
  // These settings select the packages' sources, which need no build.
  const config = { test: { experimental: { viteModuleRunner: false, nodeLoader: false } } }
  writeFileSync(join(folder, 'vitest.config.js'), `export default ${JSON.stringify(config)}`)
  const env = { ...process.env, NODE_OPTIONS: '--conditions=@freshread/source' }
  const node = (...args: string[]) => promisify(execFile)(process.execPath, args, { cwd: folder, env })
  return {
    node,
    edit(name: string, before: string, after: string) {
      writeFileSync(join(folder, name), readFileSync(join(folder, name), 'utf8').replace(before, after))
    },
    async runTests() {
      const vitest = join(ROOT, 'node_modules/vitest/vitest.mjs')
      await node(vitest, 'run', '--testTimeout=60000', '--reporter=json', '--outputFile=report.json').catch(() => {})
      return JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8'))
    },
  }
}

test('both tests pass', { timeout: 120_000 }, async () => {
  expect(await createProject().runTests()).toMatchObject({ numPassedTests: 2, numFailedTests: 0 })
})

test('both tests fail without the session', { timeout: 120_000 }, async () => {
  const project = createProject()
  project.edit('settings.js', 'attachFreshRead(http, kube)', 'http.defaults.baseURL = kube.baseURL')
  expect(await project.runTests()).toMatchObject({ numPassedTests: 0, numFailedTests: 2 })
})

test('the program lists its ConfigMap under lag, and deletes it', { timeout: 120_000 }, async () => {
  const { server } = await startSampleCluster({ tls: true })
  server.control.lag(200)
  const project = createProject()

  const { stdout, stderr } = await project.node('app.js')

  expect(stdout).toContain('freshread-quick-start')
  expect(stderr).toBe('')
  expect((await server.fetch('/api/v1/namespaces/default/configmaps/freshread-quick-start')).status).toBe(404)
})

test('the program deletes its ConfigMap although the list is forbidden', { timeout: 120_000 }, async () => {
  const { server, names } = await startSampleCluster()
  server.control.fail({ status: 403, match: { verb: 'list' } })
  const project = createProject()

  await expect(project.node('app.js')).rejects.toThrow('403')
  expect(await names('configmaps')).not.toContain('freshread-quick-start')
})

interface Settings {
  create(name: string): Promise<{ data: { metadata: object } }>
  remove(metadata: object): Promise<unknown>
}

/** Returns the sample's module, and the metadata of the ConfigMap `theme` that it has created. */
async function startSettings() {
  const cluster = await startSampleCluster()
  const code = sampleWith('docs/quick-start.md', 'function createSettings')
  const { createSettings } = await importSample<{ createSettings: (kube: KubeClient) => Settings }>(code)
  const kube = new KubeClient({ baseURL: cluster.url })
  onTestFinished(() => kube.session.close())
  const settings = createSettings(kube)
  const { metadata } = (await settings.create('theme')).data
  cluster.server.journal.clear()
  return { ...cluster, settings, metadata }
}

test.each(['', undefined, '.', '..', '../secrets/db', '%2e%2e', '?', '#', 'theme?x', ' '])(
  'remove sends nothing for the name %j',
  async (name) => {
    const { server, settings, metadata } = await startSettings()
    await expect(settings.remove({ ...metadata, name })).rejects.toThrow('Invalid name')
    expect(server.journal.writes()).toEqual([])
  },
)

test('remove sends nothing without a uid', async () => {
  const { server, settings } = await startSettings()
  await expect(settings.remove({ name: 'theme' })).rejects.toThrow('uid of theme is missing')
  expect(server.journal.writes()).toEqual([])
})

test('remove outlasts a 429, and a second call gets 404', async () => {
  const { server, settings, metadata } = await startSettings()
  server.control.failNext({ status: 429, retryAfterSeconds: 1 })
  await settings.remove(metadata)
  await expect(settings.remove(metadata)).rejects.toMatchObject({ status: 404 })
})

test("a retried remove keeps a colleague's new object of that name", async () => {
  const { server, kube, settings, metadata, names } = await startSettings()
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  server.control.failNext({ status: 429, retryAfterSeconds: 1 })
  // The colleague acts just before the retry is served.
  async function replace(): Promise<undefined> {
    await maps.delete('theme')
    await maps.create(configMap('theme'))
  }
  server.control.failNext(replace, { verb: 'delete' })
  await expect(settings.remove(metadata)).rejects.toMatchObject({ status: 409 })
  expect(await names('configmaps')).toContain('theme')
})

// Follows the quick start. `pnpm check installs` also runs its tests from the tarballs.
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { followGuide } from '../../scripts/docs/follow-guide.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { configMap } from '../support/objects.ts'
import { startSampleCluster } from './sample-cluster.ts'
import { sampleFolder } from './sample-folder.ts'

const NAME = 'freshread-quick-start'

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

test('one program lists its ConfigMap under lag, and the other deletes it', { timeout: 120_000 }, async () => {
  const { server } = await startSampleCluster({ tls: true })
  server.control.lag(200)
  const project = createProject()

  const { stdout, stderr } = await project.node('app.js')

  expect(stdout).toContain('freshread-quick-start')
  expect(stderr).toBe('')
  await project.node('remove.js')
  expect((await server.fetch('/api/v1/namespaces/default/configmaps/freshread-quick-start')).status).toBe(404)
})

test('a second run of each program fails, and changes nothing', { timeout: 120_000 }, async () => {
  const { server } = await startSampleCluster()
  const project = createProject()
  await project.node('app.js')
  await expect(project.node('app.js')).rejects.toThrow('409')
  server.control.failNext({ status: 429, match: { verb: 'delete' } })
  await project.node('remove.js')
  await expect(project.node('remove.js')).rejects.toThrow('404')
  expect(server.journal.writes().map(({ status }) => status)).toEqual([201, 409, 429, 200])
})

test("a retried delete keeps a colleague's new object of that name", { timeout: 120_000 }, async () => {
  const { server, kube, names } = await startSampleCluster()
  const maps = kube.resource('v1', 'configmaps', { namespace: 'default' })
  await maps.create(configMap(NAME))
  server.control.failNext({ status: 429, match: { verb: 'delete' } })
  // The colleague acts just before the retry is served.
  async function replace(): Promise<undefined> {
    await maps.delete(NAME)
    await maps.create(configMap(NAME))
  }
  server.control.failNext(replace, { verb: 'delete' })
  await expect(createProject().node('remove.js')).rejects.toThrow('409')
  expect(await names('configmaps')).toContain(NAME)
})

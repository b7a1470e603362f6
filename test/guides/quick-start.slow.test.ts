// Follows the README and the quick start. `pnpm check installs` also runs their tests from the tarballs.
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { followGuide } from '../../scripts/docs/follow-guide.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { startSampleCluster } from './sample-cluster.ts'
import { sampleFolder } from './sample-folder.ts'

const NAME = 'freshread-quick-start'

function createProject(page = '../quick-start.md') {
  const folder = sampleFolder()
  followGuide(page, folder)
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

test('the program writes and lists its ConfigMap under lag', { timeout: 120_000 }, async () => {
  const { server } = await startSampleCluster({ tls: true })
  server.control.lag(200)

  const { stdout, stderr } = await createProject().node('app.js')

  expect(stdout).toContain(NAME)
  expect(stderr).toBe('')
  expect(await server.dump('configmaps')).toContainEqual(expect.objectContaining({ data: { color: 'blue' } }))
})

test('a second run fails, and changes nothing', { timeout: 120_000 }, async () => {
  const { server } = await startSampleCluster()
  const project = createProject()
  server.control.failNext({ status: 429, match: { verb: 'patch' } })
  await project.node('app.js')
  await expect(project.node('app.js')).rejects.toThrow('409')
  expect(server.journal.writes().map(({ status }) => status)).toEqual([201, 429, 200, 409])
})

test('an update refuses a name that would change its URL', { timeout: 120_000 }, async () => {
  await startSampleCluster()
  const project = createProject()
  project.edit('app.js', `update('${NAME}'`, "update('../secrets/db'")
  await expect(project.node('app.js')).rejects.toThrow('Invalid name')
})

describe('the README', { timeout: 120_000 }, () => {
  const README = '../../README.md'

  test('has a program that runs twice under lag', async () => {
    const { server } = await startSampleCluster({ tls: true })
    server.control.lag(200)
    const project = createProject(README)
    for (const run of [1, 2]) expect(await project.node('app.mjs'), `run ${run}`).toEqual({ stdout: '1\n', stderr: '' })
  })

  test('has a test that passes', async () => {
    expect(await createProject(README).runTests()).toMatchObject({ numPassedTests: 1, numFailedTests: 0 })
  })

  test('has a test that fails without the session', async () => {
    const project = createProject(README)
    project.edit('app.mjs', 'attachFreshRead(http, client)', 'http.defaults.baseURL = client.baseURL')
    project.edit('app.test.mjs', 'lag(200)', 'lag(60_000)')
    expect(JSON.stringify(await project.runTests())).toContain('expected +0 to be 1')
  })
})

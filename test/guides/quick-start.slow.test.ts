// Follows the quick start. `pnpm check installs` also runs its tests from the tarballs.
import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, onTestFinished, test } from 'vitest'
import { serve } from '../../packages/mock-server/src/hosts/http.ts'
import { followGuide } from '../../scripts/follow-guide.ts'
import { ROOT } from '../../scripts/packaging/workspace.ts'
import { sampleFolder } from './sample-folder.ts'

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
  project.edit('settings.js', 'attachFreshRead(http, session)', '')
  expect(await project.runTests()).toMatchObject({ numPassedTests: 0, numFailedTests: 2 })
})

test('the program lists its ConfigMap under lag, and deletes it', { timeout: 120_000 }, async () => {
  const { url, server, close } = await serve()
  onTestFinished(() => close())
  server.control.lag(200)
  const project = createProject()
  project.edit('app.js', 'http://127.0.0.1:8001', url)

  const { stdout, stderr } = await project.node('app.js')

  expect(stdout).toContain('freshread-quick-start')
  expect(stderr).toBe('')
  expect((await server.fetch('/api/v1/namespaces/default/configmaps/freshread-quick-start')).status).toBe(404)
})

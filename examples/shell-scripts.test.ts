// The examples' shell scripts must fail if they cannot do their work, instead of reporting a result.
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { serve } from '@freshread/mock-server/http'
import { expect, it, onTestFinished } from 'vitest'
import { externalTool } from '../test/support/external-tool.ts'

const KUBECTL = externalTool('kubectl') ?? ''

function run(script: string, args: string[], env = {}) {
  const PATH = [dirname(KUBECTL), process.env['PATH']].join(delimiter)
  return promisify(execFile)(join(import.meta.dirname, script), args, { env: { PATH, ...env }, timeout: 60_000 })
}

it('run fails for an unknown language', async () => {
  await expect(run('other-languages/run', ['pyhton'])).rejects.toThrow('Unknown language pyhton')
})

it.skipIf(!KUBECTL)('stale_cache.sh does not take a failed list for a stale one', async () => {
  const { server, kubeconfig, close } = await serve({ port: 0 })
  onTestFinished(() => close())
  const HOME = mkdtempSync(join(tmpdir(), 'freshread-'))
  onTestFinished(() => rmSync(HOME, { recursive: true }))
  const env = { HOME, KUBECONFIG: join(HOME, 'config') }
  writeFileSync(env.KUBECONFIG, kubeconfig)
  server.control.failNext({ status: 403, match: { verb: 'list', resource: 'configmaps' } })
  await expect(run('other-languages/kubectl/stale_cache.sh', [], env)).rejects.toThrow('injected fault')
})

it.each([
  ['no program', []],
  ['a missing program', ['/missing/kube-controller-manager']],
  ['a program that exits', ['true']],
])('kube-controller-manager.sh counts no pods for %s', async (_, args) => {
  await expect(run('explore/kube-controller-manager.sh', args)).rejects.toMatchObject({ killed: false })
})

import { execFileSync } from 'node:child_process'
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { kubeconfigFor } from '../../kubeconfig.ts'
import { blockRealClusters, setupKubeServer } from '../../msw.ts'

const HIDDEN = { KUBECONFIG: join(import.meta.dirname, '../../test-kubeconfig.yaml') }
let real: Record<string, string>

beforeEach(() => {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'freshread-kubeconfig-'))
  real = { KUBECONFIG: join(folder.path, 'config'), KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: '1' }
  writeFileSync(real['KUBECONFIG']!, kubeconfigFor({ url: 'https://127.0.0.1:1', token: 'secret' }))
  for (const [name, value] of Object.entries(real)) vi.stubEnv(name, value)
  return () => folder.remove()
})
afterEach(() => void vi.unstubAllEnvs())

function variablesOfChild(): unknown {
  const script = `JSON.stringify(process.env, ${JSON.stringify(Object.keys(real))})`
  return JSON.parse(execFileSync(process.execPath, ['--print', script], { encoding: 'utf8' }))
}

it('blockRealClusters() hides the cluster from a child process until the guard is lifted', async () => {
  const lift = await blockRealClusters()
  expect(variablesOfChild()).toEqual(HIDDEN)

  lift()
  expect(variablesOfChild()).toEqual(real)
})

it('keeps the cluster hidden while another guard is in effect', async () => {
  const liftFirst = await blockRealClusters()
  const liftSecond = await blockRealClusters()

  liftFirst()
  liftFirst()
  expect(variablesOfChild()).toEqual(HIDDEN)

  liftSecond()
  expect(variablesOfChild()).toEqual(real)
})

it('keeps a kubeconfig that the test has chosen during the guard', async () => {
  const lift = await blockRealClusters()
  vi.stubEnv('KUBECONFIG', 'own.yaml')

  lift()

  expect(variablesOfChild()).toEqual({ ...real, KUBECONFIG: 'own.yaml' })
})

it('setupKubeServer() changes no variable', async () => {
  onTestFinished((await setupKubeServer()).close)

  expect(variablesOfChild()).toEqual(real)
})

// Runs the manual's recipe for desktop applications.
import { readFileSync, writeFileSync } from 'node:fs'
import { expect, onTestFinished, test, vi } from 'vitest'
import { nodeScript, printToken, temporaryFile } from '../../packages/client/test/support/credential-setup.ts'
import { kubeconfigFile } from '../../packages/client/test/support/kubeconfig-file.ts'
import { serve } from '../../packages/mock-server/src/hosts/http.ts'
import { samplesOf } from '../../scripts/docs/samples.ts'
import { allowWarning } from '../setup/warnings.ts'
import { importSample } from './sample-folder.ts'

/** Starts the recipe with a plugin that runs `script`. */
async function startRecipe(script: string) {
  const server = await serve({ port: 0 })
  const kubeconfig = kubeconfigFile({ server: server.url }, { exec: { command: nodeScript(script) } })
  const { code } = samplesOf('docs/client/connecting.md').find((sample) => sample.code.includes('offerSignIn'))!
  const [show, offerSignIn] = [vi.fn(), vi.fn()]
  vi.stubGlobal('show', show).stubGlobal('offerSignIn', offerSignIn).stubEnv('KUBECONFIG', kubeconfig)
  vi.useFakeTimers({ toFake: ['setInterval'] })
  const recipe = await importSample<{ disconnect(): void }>(code)
  onTestFinished(async () => {
    recipe.disconnect()
    vi.useRealTimers().unstubAllGlobals().unstubAllEnvs()
    await server.close()
  })
  const poll = (): void => void vi.advanceTimersByTime(1000)
  poll()
  return { show, offerSignIn, kubeconfig, poll }
}

const LOADED = expect.objectContaining({ items: [] })

test('offers to sign in after a failed login, and then loads the view', async () => {
  allowWarning('exit code 1')
  const token = temporaryFile('token', '')
  const { show, offerSignIn } = await startRecipe(
    printToken(`fs.readFileSync(${JSON.stringify(token)}, 'utf8') || process.exit(1)`),
  )
  await expect.poll(() => offerSignIn).toHaveBeenCalled()
  writeFileSync(token, 't')
  offerSignIn.mock.lastCall![0]()
  await expect.poll(() => show).toHaveBeenCalledWith(LOADED)
  expect(offerSignIn).toHaveBeenCalledOnce()
})

test('runs a failing plugin once', async () => {
  allowWarning('exit code 1')
  const runs = temporaryFile('runs', '')
  const { offerSignIn } = await startRecipe(
    printToken(`fs.appendFileSync(${JSON.stringify(runs)}, '.') || process.exit(1)`),
  )
  await expect.poll(() => offerSignIn).toHaveBeenCalled()
  expect(readFileSync(runs, 'utf8')).toBe('.')
})

test('connects again when the context changes', async () => {
  const { show, kubeconfig, poll } = await startRecipe(printToken("'t'"))
  await expect.poll(() => show).toHaveBeenCalledWith(LOADED)
  show.mockClear()
  writeFileSync(kubeconfig, readFileSync(kubeconfig, 'utf8').replace('"user":"u"', '"user":"u","namespace":"other"'))
  poll()
  await expect.poll(() => show).toHaveBeenCalledWith(LOADED)
})

test('shows the view again after a half-written kubeconfig', async () => {
  const { show, kubeconfig, poll } = await startRecipe(printToken("'t'"))
  await expect.poll(() => show).toHaveBeenCalledWith(LOADED)
  const config = readFileSync(kubeconfig, 'utf8')
  writeFileSync(kubeconfig, config.slice(0, 20))
  poll()
  expect(show).toHaveBeenLastCalledWith({ error: expect.objectContaining({ code: 'ERR_KUBECONFIG_INVALID' }) })
  show.mockClear()
  writeFileSync(kubeconfig, config)
  poll()
  await expect.poll(() => show).toHaveBeenCalledWith(LOADED)
})

// Runs the manual's samples that could otherwise wait without end.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { job } from '../../packages/client/test/support/manifests.ts'
import { allowWarning } from '../setup/warnings.ts'
import { pod } from '../support/objects.ts'
import { startSampleCluster } from './sample-cluster.ts'
import { importSample, sampleFolder, sampleWith } from './sample-folder.ts'

test('on SIGTERM in an outage, the timer ends the calls, and the process exits', async () => {
  const { url, server } = await startSampleCluster()
  server.control.fail({ status: 503 })
  const file = join(sampleFolder(), 'service.ts')
  const service = `
    import { createServer } from 'node:http'
    import { FreshReadSession as Session, KubeClient } from '@freshread/client'
    globalThis.session = new Session({ warn() {} })
    const nodes = new KubeClient({ baseURL: '${url}', session }).resource('v1', 'nodes')
    globalThis.server = createServer((_, response) => {
      nodes.get('a').catch((error) => response.setHeader('connection', 'close').end(String(error.code)))
      process.kill(process.pid, 'SIGTERM')
    }).listen(0, '127.0.0.1', () => console.log(String(server.address().port)))
  `
  writeFileSync(file, service + sampleWith('docs/client/closing.md', 'SIGTERM').replace('15_000', '200'))
  const child = spawn(process.execPath, ['--conditions=@freshread/source', file])
  onTestFinished(() => void child.kill('SIGKILL'))
  const exited = once(child, 'exit')
  const port = Number(String((await once(child.stdout, 'data'))[0]))

  expect(await (await fetch(`http://127.0.0.1:${port}`)).text()).toBe('ERR_CLIENT_CLOSED')
  expect(await exited).toEqual([0, null])
})

test('printLogs times out if the Job never starts', async () => {
  const { server } = await startSampleCluster()
  await server.load(job('queued', 'true'))
  type Sample = { printLogs: (name: string, timeoutMs: number) => Promise<void> }
  const { printLogs } = await importSample<Sample>(sampleWith('docs/client/logs.md', 'printLogs'))

  await expect(printLogs('queued', 200)).rejects.toMatchObject({ name: 'TimeoutError' })
})

test("the informer's sample times out under a 403", async () => {
  const { server } = await startSampleCluster()
  server.control.fail({ status: 403 })
  allowWarning('configmaps')
  const code = sampleWith('docs/client/informers.md', 'whenSynced').replace('30_000', '200')

  await expect(importSample(code)).rejects.toMatchObject({ name: 'TimeoutError' })
})

test('inspect times out if its command never ends', async () => {
  const { server } = await startSampleCluster({ cluster: true })
  await server.load(pod('web'))
  await server.cluster.settled()
  const code = sampleWith('docs/client/pods.md', 'function inspect')
    .replace("['wc', '-l']", "['sleep', '1000']")
    .replace(/(?<=stdin.*)60_000/, '200')
  const { inspect } = await importSample<{ inspect: (name: string) => Promise<unknown> }>(code)

  await expect(inspect('web')).rejects.toMatchObject({ name: 'TimeoutError' })
})

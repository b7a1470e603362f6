import { KubeClient } from '@freshread/client'
import { expect, it, onTestFinished } from 'vitest'
import { startStandIn } from '../../../test/stand-in.ts'
import { blockRealClusters, setupKubeServer } from '../msw.ts'

it.each<[string, () => Promise<() => unknown>]>([
  ['blockRealClusters()', blockRealClusters],
  [
    'setupKubeServer()',
    () => setupKubeServer({ baseUrl: 'https://cluster.test' }).then((server) => () => server.close()),
  ],
])('a session does not wait for the server if %s blocks its request', async (_, start) => {
  const real = await startStandIn()
  onTestFinished(() => real.close())
  const stop = await start()
  onTestFinished(async () => void (await stop()))
  const kube = new KubeClient({ baseURL: real.url })
  const pods = kube.resource('v1', 'pods', { namespace: 'default' })
  for (const call of [() => pods.get('a'), () => pods.delete('a')]) {
    await expect(call()).rejects.toMatchObject({ cause: { message: expect.stringMatching(/^Blocked /) } })
  }
  expect(kube.session.stats().wait).toBe(0)
  expect(real.received).toEqual([])
})

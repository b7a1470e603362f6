import { KubeClient } from '@freshread/client'
import { expect, it, onTestFinished } from 'vitest'
import { startStandIn } from '../../../test/stand-in.ts'
import { blockRealClusters } from '../msw.ts'

it('a session does not wait for the server if blockRealClusters() blocks its request', async () => {
  const real = await startStandIn()
  onTestFinished(() => real.close())
  onTestFinished(await blockRealClusters())
  const kube = new KubeClient({ baseURL: real.url })
  const pods = kube.resource('v1', 'pods', { namespace: 'default' })
  for (const call of [() => pods.get('a'), () => pods.delete('a')]) {
    await expect(call()).rejects.toMatchObject({ cause: { message: expect.stringMatching(/^Blocked /) } })
  }
  expect(kube.session.stats().wait).toBe(0)
  expect(real.received).toEqual([])
})

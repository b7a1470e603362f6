// @vitest-environment happy-dom
import { setupKubeServer } from '@freshread/mock-server/msw'
import { expect, it } from 'vitest'
import { KubeClient } from '../api/kube-client.ts'

it('gives the answer to a write, with the fetch of happy-dom', async () => {
  const kube = await setupKubeServer()
  const maps = new KubeClient({ baseURL: 'https://any.cluster' }).resource('v1', 'configmaps', { namespace: 'default' })
  expect(await maps.create({ metadata: { name: 'a' } })).toMatchObject({ kind: 'ConfigMap', metadata: { name: 'a' } })
  await kube.close()
})

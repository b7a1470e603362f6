import { afterAll, expect, it, onTestFinished } from 'vitest'
import { settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { startTableServer } from '../../../test/support/clusters/table-server.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { KubeCache } from '../../index.ts'

const server = startTableServer()
afterAll(() => server.close())
const pods = server.client().resource('v1', 'pods', { namespace: 'default' })

const withCpu = (cpu: string) => ({ spec: { containers: [{ name: 'web', resources: { requests: { cpu } } }] } })

async function createPod(resource = pods) {
  const spec = { containers: [{ ...withCpu('100m').spec.containers[0]!, image: 'web' }] }
  return (await resource.create({ metadata: { generateName: 'web-' }, spec })).metadata!.name!
}

it('patches, gets and updates a subresource', async () => {
  const name = await createPod()
  expect(await pods.subresource('resize').patch(name, withCpu('200m'), 'strategic')).toMatchObject(withCpu('200m'))
  const ephemeral = pods.subresource('ephemeralcontainers')
  const pod = await ephemeral.get(name)
  pod.spec!.ephemeralContainers = [{ name: 'debug', image: 'busybox' }]
  await ephemeral.update(pod)
  expect((await pods.get(name)).spec!.ephemeralContainers).toMatchObject([{ name: 'debug' }])
})

it('cannot change the resizePolicy through resize', async () => {
  const containers = [{ name: 'web', resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] }]
  const resized = pods.subresource('resize').patch(await createPod(), { spec: { containers } }, 'strategic')
  await expect(resized).rejects.toThrow('spec: Forbidden: only cpu and memory resources are mutable')
})

it.each(['', '.', '..', 'a/b', undefined])('rejects the name %j', (name) => {
  expect(() => pods.subresource(name!)).toThrow(/^Invalid subresource/)
})

it('escapes the name, and gives no advice about a missing subresource', async () => {
  server.sent.length = 0
  await expect(pods.subresource('a?b#c').get('web')).rejects.toMatchObject({
    code: 404,
    message: expect.not.stringContaining('on the object itself'),
  })
  expect(server.sent[0]).toBe('GET /api/v1/namespaces/default/pods/web/a%3Fb%23c')
})

it.skipIf(process.env['KUBE_API'])('under lag, a cached read and a view include the write', async () => {
  const cluster = await startCluster()
  const cache = new KubeCache()
  onTestFinished(() => cache.close().then(() => cluster.close()))
  const lagging = clientOf(cluster).resource('v1', 'pods', { namespace: 'default' })
  const name = await settle(cluster.clock, createPod(lagging))
  const view = cache.of(lagging)
  await settle(cluster.clock, view.list())
  cluster.kube.control.lag(500)
  await settle(cluster.clock, lagging.subresource('resize').patch(name, withCpu('200m'), 'strategic'))
  const reads = Promise.all([view.get(name), lagging.get(name, { resourceVersion: '0' })])
  for (const pod of await settle(cluster.clock, reads)) expect(pod).toMatchObject(withCpu('200m'))
})

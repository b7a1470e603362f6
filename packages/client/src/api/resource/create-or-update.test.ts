import { afterEach, beforeEach, expect, it } from 'vitest'
import { type Cluster, settle, startCluster } from '../../../test/cluster.ts'
import { type ConfigMap, clientOf } from '../../../test/kube.ts'
import type { ResourceClient } from './resource-client.ts'

let cluster: Cluster
let maps: ResourceClient<ConfigMap>
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const mapsOfAnother = (): ResourceClient<ConfigMap> =>
  clientOf(cluster).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
const count = (object: ConfigMap): void => {
  object.data = { n: String(Number(object.data?.['n'] ?? 0) + 1) }
}

beforeEach(async () => {
  cluster = await startCluster()
  maps = mapsOfAnother()
})
afterEach(() => cluster.close())

it('creates what is not there, changes what is, and leaves alone what is right', async () => {
  const object: ConfigMap = { metadata: { name: 'a', labels: { x: 'y' } } }
  expect(await run(maps.createOrUpdate(object, count))).toMatchObject({
    data: { n: '1' },
    metadata: { labels: { x: 'y' } },
  })
  expect(object.data).toBeUndefined()
  expect((await run(maps.createOrUpdate(object, count))).data).toEqual({ n: '2' })
  expect((await run(maps.createOrUpdate(object, ({ metadata }) => ({ metadata, data: { n: '7' } })))).data).toEqual({
    n: '7',
  })
  const from = cluster.sent.length
  await run(maps.createOrUpdate(object, ({ data }) => void Object.assign(data!, { n: '7' })))
  expect(cluster.sent.slice(from)).toEqual([expect.stringContaining('/a')])
})

it('lets nothing be lost when others write too, though the cache stands still', async () => {
  cluster.kube.control.freeze()
  const clients = Array.from({ length: 4 }, mapsOfAnother)
  await run(Promise.all(clients.map((client) => client.createOrUpdate({ metadata: { name: 'a' } }, count))))
  expect((await run(mapsOfAnother().get('a'))).data).toEqual({ n: '4' })
})

it('refuses bad input, naming it', () => {
  expect(() => maps.createOrUpdate({ metadata: {} }, count)).toThrow('metadata.name')
  expect(() => maps.createOrUpdate({ metadata: { name: 'a' } }, undefined as never)).toThrow('mutate')
})

it('corrects drift that a frozen cache does not show', async () => {
  await run(maps.create({ metadata: { name: 'a' }, data: { v: 'wanted' } }))
  await cluster.clock.step(100)
  cluster.kube.control.freeze()
  await run(mapsOfAnother().patch('a', { data: { v: 'drift' } }))
  await run(maps.createOrUpdate({ metadata: { name: 'a' } }, (map) => void (map.data = { v: 'wanted' })))
  expect((await run(mapsOfAnother().get('a'))).data).toEqual({ v: 'wanted' })
})

it('retries when an async mutate returns a new object during a concurrent write', async () => {
  const metadata = { name: 'a' }
  await run(maps.create({ metadata }))
  const stored = maps.createOrUpdate({ metadata }, async ({ data }) => {
    await mapsOfAnother().patch('a', { data: { theirs: '1' } })
    return { metadata, data: { ...data, ours: '1' } }
  })
  expect((await run(stored)).data).toEqual({ ours: '1', theirs: '1' })
  await expect(run(maps.createOrUpdate({ metadata }, () => ({ metadata: { name: 'b' } })))).rejects.toThrow('must keep')
})

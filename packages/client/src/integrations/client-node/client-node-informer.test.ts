import {
  CoreV1Api,
  KubeConfig,
  type V1ConfigMap,
  makeInformer as makeInformerOfClientNode,
} from '@kubernetes/client-node'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import {
  CONFIG_MAPS,
  type Cluster,
  breakConnection,
  settle,
  startCluster,
} from '../../../test/support/clusters/cluster.ts'
import { listen } from '../../../test/support/http-front.ts'
import { clientOf } from '../../../test/support/kube.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { FreshReadSession } from '../../session/fresh-read-session.ts'
import { type KubeConfigInformer, makeInformer } from './client-node-informer.ts'

let cluster: Cluster
let front: Awaited<ReturnType<typeof listen>>
let kubeConfig: KubeConfig
let maps: ResourceClient<V1ConfigMap>
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise, 2)
const map = (name: string): V1ConfigMap => ({ metadata: { name, labels: { test: 'yes' } } })

beforeEach(async () => {
  cluster = await startCluster()
  front = await listen(cluster.fetch)
  kubeConfig = new KubeConfig()
  kubeConfig.loadFromClusterAndUser({ name: 'c', server: front.url, skipTLSVerify: true }, { name: 'u' })
  maps = clientOf(cluster).resource('v1', 'configmaps', { namespace: 'default' })
})
afterEach(async () => {
  await front.close()
  await cluster.close()
})

const fresh = (...[config, path, listFn, labelSelector]: Parameters<typeof makeInformerOfClientNode<V1ConfigMap>>) =>
  makeInformer(config, path, listFn, labelSelector, { session: new FreshReadSession({ clock: cluster.clock }) })

/** Makes one of ConfigMaps, and notes what it tells. */
function follow<I extends ReturnType<typeof makeInformerOfClientNode<V1ConfigMap>>>(
  make: (...args: Parameters<typeof makeInformerOfClientNode<V1ConfigMap>>) => I,
): { informer: I; log: string[] } {
  const core = kubeConfig.makeApiClient(CoreV1Api)
  const labelSelector = 'test=yes'
  const list = (): Promise<{ items: V1ConfigMap[] }> =>
    core.listNamespacedConfigMap({ namespace: 'default', labelSelector })
  const informer = make(kubeConfig, CONFIG_MAPS, list, labelSelector)
  const log: string[] = []
  for (const verb of ['add', 'update', 'delete', 'change'] as const) {
    informer.on(verb, ({ metadata }) => log.push(`${verb} ${metadata?.name}`))
  }
  informer.on('connect', () => log.push('connect'))
  return { informer, log }
}

const until = (condition: () => boolean): Promise<void> =>
  run(
    (async () => {
      while (!condition()) await new Promise((resolve) => setTimeout(resolve, 2))
    })(),
  )

describe.each([
  ['client-node', makeInformerOfClientNode<V1ConfigMap>],
  ['FreshRead', fresh],
])('makeInformer of %s', (_, make) => {
  it('lists, watches, and tells and keeps what it sees', async () => {
    await run(maps.create(map('a')))
    const { informer, log } = follow(make)
    await run(informer.start())
    expect(log).toEqual(['connect', 'add a', 'change a'])
    await run(maps.create(map('b')))
    await run(maps.create({ metadata: { name: 'unselected' } }))
    await run(maps.patch('a', { data: { k: '1' } }))
    await run(maps.delete('b'))
    await until(() => log.length === 9)
    expect(log.slice(3)).toEqual(['add b', 'change b', 'update a', 'change a', 'delete b', 'change b'])
    expect(informer.get('a', 'default')?.data).toEqual({ k: '1' })
    expect(informer.get('b', 'default')).toBeUndefined()
    expect(informer.list().map(({ metadata }) => metadata?.name)).toEqual(['a'])
    expect(informer.list('default')).toHaveLength(1)
    expect(informer.list('other')).toHaveLength(0)
    await informer.stop()
  })

  it('starts though the server refuses, and tells the error', async () => {
    const { informer } = follow(make)
    const errors: unknown[] = []
    informer.on('error', (error) => errors.push(error))
    cluster.instead.push(() => Response.json({ kind: 'Status', code: 403 }, { status: 403 }))
    await run(informer.start())
    expect(errors).toMatchObject([{ code: 403 }])
    await informer.stop()
  })
})

it('goes on by itself after errors, also where their handler starts it again', async () => {
  const { informer, log }: { informer: KubeConfigInformer<V1ConfigMap>; log: string[] } = follow(fresh)
  informer.on('error', () => void informer.start())
  await run(informer.start())
  cluster.instead.push(breakConnection, breakConnection)
  cluster.kube.control.dropWatches()
  await until(() => cluster.instead.length === 0)
  const { metadata } = await run(maps.create(map('a')))
  await run(informer.informer.waitForFresh(metadata!.resourceVersion!))
  expect(log.filter((line) => line.startsWith('add'))).toEqual(['add a'])
  expect(informer.latestResourceVersion()).toBe(metadata!.resourceVersion)
  await informer.stop()
})

it('refuses a path that is no collection’s, and verbs that do not exist', () => {
  const list = (): Promise<never> => Promise.reject(new Error())
  expect(() => makeInformer(kubeConfig, '/api/v1/namespaces/default/pods/a', list)).toThrow(TypeError)
  expect(() => makeInformer(kubeConfig, '/version', list)).toThrow('/version')
  expect(() => makeInformer(kubeConfig, CONFIG_MAPS, list).on('added' as 'add', () => {})).toThrow('added')
})

it('holds only the shard that the path selects, even if the list has every shard', async () => {
  await run(maps.create(map('a')))
  const warnings: string[] = []
  const session = new FreshReadSession({ clock: cluster.clock, warn: (message) => warnings.push(message) })
  const almostNothing = "shardRange(object.metadata.uid, '0x0000000000000000', '0x0000000000000001')"
  const path = `${CONFIG_MAPS}?shardSelector=${encodeURIComponent(almostNothing)}`
  const informer = makeInformer(kubeConfig, path, () => maps.list().all(), undefined, { session })
  await run(informer.start())
  await informer.stop()
  expect([informer.list(), warnings]).toEqual([[], [expect.stringContaining('ignores "shardSelector"')]])
})

import { QueryClient, QueryObserver } from '@tanstack/query-core'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { type ConfigMap, clientOf } from '../../../test/support/kube.ts'
import { KubeClient } from '../../api/kube-client.ts'
import { Informer } from '../../cache/informer.ts'
import type { KubeList } from '../../protocol/kube-types.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
import { followInformer } from '../../compat/informer-follower.ts'
import { freshMutation, listQuery, objectQuery, resourceKey } from './tanstack-query.ts'

let cluster: Cluster
let maps: ResourceClient<ConfigMap>
let queryClient: QueryClient
const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const map = (name: string, k = '1'): ConfigMap => ({ metadata: { name, labels: { test: 'yes' } }, data: { k } })
const selection = { labelSelector: 'test=yes' }
const names = (list: KubeList<ConfigMap> | undefined): unknown => list?.items.map(({ metadata }) => metadata.name)

beforeEach(async () => {
  cluster = await startCluster()
  maps = clientOf(cluster).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  queryClient = new QueryClient({ defaultOptions: { queries: { retry: false, staleTime: Infinity } } })
})
afterEach(async () => {
  queryClient.clear()
  await cluster.close()
})

it('queries an object and a list', async () => {
  await run(maps.create(map('a')))
  const object = await run(queryClient.fetchQuery(objectQuery(maps, 'a')))
  expect(object.data).toEqual({ k: '1' })
  expect(names(await run(queryClient.fetchQuery(listQuery(maps, selection))))).toEqual(['a'])
  expect(names(queryClient.getQueryData(listQuery(maps, selection).queryKey))).toEqual(['a'])
  expect(queryClient.getQueryData(objectQuery(maps, 'a').queryKey)?.metadata.name).toBe('a')
  expect(queryClient.getQueryCache().findAll({ queryKey: resourceKey(maps) })).toHaveLength(2)
})

it('shows what a mutation wrote in the queries that follow it, though the cache lags', async () => {
  const observer = new QueryObserver(queryClient, listQuery(maps, selection))
  const unsubscribe = observer.subscribe(() => {})
  await run(queryClient.fetchQuery(listQuery(maps, selection)))
  cluster.kube.control.lag(1500)
  const options = freshMutation(queryClient, maps, (name: string) => maps.create(map(name)))
  await run(queryClient.getMutationCache().build(queryClient, options).execute('a'))
  expect(names(observer.getCurrentResult().data)).toEqual(['a'])
  unsubscribe()
})

it('does not take a first list that was answered before a mutation for one that follows it', async () => {
  const held = Promise.withResolvers<void>()
  const list = maps.list(selection)
  const first = run(list.all()).then((answer) => held.promise.then(() => answer))
  vi.spyOn(maps, 'list').mockReturnValueOnce(Object.assign(list, { all: () => first }))
  const observer = new QueryObserver(queryClient, listQuery(maps, selection))
  const unsubscribe = observer.subscribe(() => {})
  await cluster.clock.step(100)
  const options = freshMutation(queryClient, maps, (name: string) => maps.create(map(name)))
  const written = run(queryClient.getMutationCache().build(queryClient, options).execute('a'))
  await cluster.clock.step(100)
  held.resolve()
  await written
  expect(names(observer.getCurrentResult().data)).toEqual(['a'])
  unsubscribe()
})

it('follows an informer until told to end', async () => {
  await run(maps.create(map('a')))
  const { queryKey } = objectQuery(maps, 'a')
  await run(queryClient.fetchQuery(objectQuery(maps, 'a')))
  const informer = new Informer(maps, selection)
  const end = followInformer(queryClient, informer)
  await run(informer.start().whenSynced())
  const list = (): unknown => names(queryClient.getQueryData(listQuery(maps, selection).queryKey))
  expect(list()).toEqual(['a'])

  await run(maps.create(map('b')))
  await run(maps.patch('a', { data: { k: '2' } }))
  await cluster.clock.step(200)
  expect(list()).toEqual(['a', 'b'])
  expect(queryClient.getQueryData(queryKey)?.data).toEqual({ k: '2' })

  await run(maps.delete('a'))
  await cluster.clock.step(200)
  expect(list()).toEqual(['b'])
  expect(queryClient.getQueryState(queryKey)?.isInvalidated).toBe(true)

  end()
  await run(maps.create(map('c')))
  await cluster.clock.step(200)
  expect(list()).toEqual(['b'])
  informer.stop()
})

it('does not take back what a query has shown when the informer is behind', async () => {
  const informer = new Informer(maps, selection)
  followInformer(queryClient, informer)
  await run(informer.start().whenSynced())
  cluster.kube.control.lag(1000)
  await run(maps.create(map('a')))
  await run(maps.create(map('b')))
  await run(queryClient.fetchQuery({ ...listQuery(maps, selection), staleTime: 0 }))
  const seen: unknown[] = []
  queryClient.getQueryCache().subscribe(() => {
    seen.push(names(queryClient.getQueryData(listQuery(maps, selection).queryKey)))
  })
  await cluster.clock.step(3000)
  expect(seen.filter((shown) => JSON.stringify(shown) !== '["a","b"]')).toEqual([])
  informer.stop()
})

const mutate = (write: () => Promise<unknown>) =>
  queryClient
    .getMutationCache()
    .build(queryClient, freshMutation(queryClient, maps, write))
    .execute(undefined)

it('resolves a fetchQuery that was in flight during a mutation, with the write', async () => {
  vi.spyOn(maps, 'list').mockReturnValueOnce({ all: () => new Promise(() => {}) } as never)
  const fetched = Promise.all([1, 2].map(() => queryClient.fetchQuery(listQuery(maps, selection))))
  await run(mutate(() => maps.create(map('a'))))
  expect((await fetched).map(names)).toEqual([['a'], ['a']])
})

it("does not retry a deleted object's 404, but keeps the retry policy for other errors", async () => {
  await run(maps.create(map('a')))
  const options = { ...objectQuery(maps, 'a'), retry: 3, retryDelay: 0 }
  await run(queryClient.fetchQuery(options))
  const observer = new QueryObserver(queryClient, options)
  const unsubscribe = observer.subscribe(() => {})
  const get = vi.spyOn(maps, 'get').mockRejectedValueOnce(new Error('unavailable'))
  await run(mutate(() => maps.delete('a')))
  expect(get).toHaveBeenCalledTimes(2)
  expect(observer.getCurrentResult().error).toMatchObject({ code: 404 })
  expect(observer.getCurrentQuery().options.retry).toBe(3)
  unsubscribe()
})

it('recovers a query from its 404 when the informer sees the object', async () => {
  const observer = new QueryObserver(queryClient, objectQuery(maps, 'a'))
  expect((await run(observer.refetch())).status).toBe('error')
  observer.setOptions({ ...objectQuery(maps, 'a'), retryOnMount: false })
  const found = new Promise((resolve) => observer.subscribe(({ data }) => data && resolve(data)))
  const informer = new Informer(maps, selection).start()
  followInformer(queryClient, informer)
  await run(maps.create(map('a')))
  expect(await run(found)).toMatchObject(map('a'))
  informer.stop()
  observer.destroy()
})

it('names the required version when given a QueryClient of version 4', () => {
  expect(() => freshMutation(Object.assign(queryClient, { getLogger() {} }), maps, async () => {})).toThrow(
    '5 or later',
  )
})

it('rejects a metadata-only informer', () => {
  expect(() => followInformer(queryClient, new Informer(maps, { metadataOnly: true }))).toThrow('metadataOnly')
})

it('has different keys for clusters that a header selects', () => {
  const [one, two] = ['one', 'two'].map((name) =>
    new KubeClient({ baseURL: 'http://kube.test', headers: { 'Backstage-Kubernetes-Cluster': name } }).resource(
      'v1',
      'pods',
    ),
  )
  expect(listQuery(one!).queryKey).not.toEqual(listQuery(two!).queryKey)
})

it('replaces the first fetch of a custom query function after a mutation', async () => {
  const queryFn = vi
    .fn()
    .mockReturnValueOnce(new Promise(() => {}))
    .mockResolvedValue('after')
  const observer = new QueryObserver(queryClient, { queryKey: [...resourceKey(maps), 'custom'], queryFn })
  const unsubscribe = observer.subscribe(() => {})
  await run(mutate(() => maps.create(map('a'))))
  expect(observer.getCurrentResult()).toMatchObject({ data: 'after', fetchStatus: 'idle' })
  unsubscribe()
})

it('follows a server that is restored to an older state', async () => {
  await run(maps.create(map('a')))
  const backup = cluster.kube.control.snapshot()
  const informer = new Informer(maps, selection).on('error', () => {}).start()
  followInformer(queryClient, informer)
  const observer = new QueryObserver(queryClient, listQuery(maps, selection))
  const unsubscribe = observer.subscribe(() => {})
  for (const name of ['b', 'c', 'd']) await run(mutate(() => maps.create(map(name))))
  await run(cluster.kube.control.restore(backup))
  await run(new Promise((resolve) => observer.subscribe(({ data }) => data?.items.length === 1 && resolve(data))))
  expect(names(observer.getCurrentResult().data)).toEqual(['a'])
  unsubscribe()
  informer.stop()
})

it('keeps the identity of followed rows when one is added before them', async () => {
  await run(maps.create(map('b')))
  const informer = new Informer(maps, selection)
  followInformer(queryClient, informer)
  await run(informer.start().whenSynced())
  const rows = (): ConfigMap[] => queryClient.getQueryData(listQuery(maps, selection).queryKey)!.items
  const [b] = rows()
  await run(maps.create(map('a')))
  await run(informer.waitForSession())
  expect(rows()[1]).toBe(b)
  informer.stop()
})

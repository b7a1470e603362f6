import { QueryClient, QueryObserver } from '@tanstack/query-core'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { type ConfigMap, clientOf } from '../../../test/support/kube.ts'
import { KubeClient } from '../../api/kube-client.ts'
import type { KubeList } from '../../protocol/kube-types.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'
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

it('names the required version when given an older QueryClient', () => {
  const old = { getQueryCache: () => ({ build: () => ({}), remove() {} }) } as never
  expect(() => freshMutation(old, maps, async () => {})).toThrow('5.91.2 or later')
})

it("checks the library's version without the caller's hash function, and leaves no query behind", () => {
  const own = new QueryClient({ defaultOptions: { queries: { queryKeyHashFn: () => expect.unreachable() } } })
  freshMutation(own, maps, async () => {})
  expect(own.getQueryCache().getAll()).toEqual([])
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

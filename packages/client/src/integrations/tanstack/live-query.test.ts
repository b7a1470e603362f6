import { MutationObserver, QueryClient, QueryObserver, dehydrate, hydrate } from '@tanstack/query-core'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type Cluster, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { type ConfigMap, clientOf } from '../../../test/support/kube.ts'
import { type CacheView, KubeCache, type ResourceClient } from '../../index.ts'
import { freshMutation, listQuery, liveListQuery, liveObjectQuery } from '../../tanstack-query.ts'

const IDLE_MS = 1000
let cluster: Cluster
let maps: ResourceClient<ConfigMap>
let cache: KubeCache
let view: CacheView<ConfigMap>
let queryClient: QueryClient

const run = <T>(promise: Promise<T>): Promise<T> => settle(cluster.clock, promise)
const pass = (ms: number): Promise<void> => run(new Promise((resolve) => cluster.clock.setTimeout(resolve, ms)))
const create = (name: string): Promise<ConfigMap> => maps.create({ metadata: { name, labels: { app: 'web' } } })
const watches = async (): Promise<number> => (await cluster.kube.control.state()).watches
const shown = (): readonly ConfigMap[] | undefined =>
  queryClient.getQueryData(liveListQuery(queryClient, view).queryKey)
const names = (): unknown => shown()?.map(({ metadata }) => metadata.name)
const mountList = (): (() => void) =>
  new QueryObserver(queryClient, liveListQuery(queryClient, view)).subscribe(() => {})

beforeEach(async () => {
  cluster = await startCluster()
  maps = clientOf(cluster, { warn: () => {} }).resource<ConfigMap>('v1', 'configmaps', { namespace: 'default' })
  cache = new KubeCache({ idleMs: IDLE_MS })
  view = cache.of(maps, { labelSelector: 'app=web' })
  queryClient = new QueryClient({ defaultOptions: { queries: { retry: false, staleTime: Infinity } } })
})
afterEach(async () => {
  queryClient.clear()
  await cache.close()
  await cluster.close()
})

it('shows a mutation when it resolves, without a read, and keeps the identity of other rows', async () => {
  await create('b')
  mountList()
  await pass(300)
  const [b] = shown()!
  cluster.kube.control.lag(50)
  cluster.kube.journal.clear()
  await run(new MutationObserver(queryClient, freshMutation(queryClient, maps, create)).mutate('a'))
  expect(names()).toEqual(['a', 'b'])
  expect(shown()![1]).toBe(b)
  expect(cluster.kube.journal.reads()).toEqual([])
})

it('updates a list once per frame', async () => {
  mountList()
  await pass(300)
  let updates = 0
  queryClient.getQueryCache().subscribe(({ type }) => type === 'updated' && updates++)
  for (const name of ['a', 'b', 'c']) await create(name).then(() => view.waitForSession())
  await pass(100)
  expect([names(), updates]).toEqual([['a', 'b', 'c'], 1])
})

it('shares one watch for as long as a query has an enabled observer', async () => {
  const options = liveObjectQuery(queryClient, view, 'a')
  const observer = new QueryObserver(queryClient, { ...options, enabled: false })
  observer.subscribe(() => {})
  await pass(300)
  expect(await watches()).toBe(0)
  observer.setOptions({ ...options, enabled: true })
  const unmountList = mountList()
  await pass(3 * IDLE_MS)
  expect([await watches(), observer.getCurrentResult().data]).toEqual([1, null])
  unmountList()
  await create('a')
  await pass(3 * IDLE_MS)
  expect(observer.getCurrentResult().data?.metadata.name).toBe('a')
  observer.setOptions({ ...options, enabled: false })
  await pass(3 * IDLE_MS)
  expect(await watches()).toBe(0)
})

it('fails while the resource is forbidden, and recovers by itself', async () => {
  const allow = cluster.kube.control.fail({ status: 403, reason: 'Forbidden' })
  mountList()
  await pass(300)
  const state = (): unknown => queryClient.getQueryState(liveListQuery(queryClient, view).queryKey)
  expect(state()).toMatchObject({ status: 'error', error: { code: 403 } })
  allow()
  await pass(5000)
  expect(state()).toMatchObject({ status: 'success', data: [] })
})

it('does not retry an invalid selector or a missing namespace, but follows the default for other errors', async () => {
  await create('a')
  const retry = vi.fn(() => false)
  queryClient.setDefaultOptions({ queries: { retry } })
  const invalid = liveListQuery(queryClient, cache.of(maps, { labelSelector: 'app in (' }))
  await expect(run(queryClient.fetchQuery(invalid))).rejects.toMatchObject({ code: 400 })
  const ambiguous = liveObjectQuery(queryClient, cache.of(maps.in('')), 'a')
  await expect(run(queryClient.fetchQuery(ambiguous))).rejects.toThrow('pass { namespace }')
  expect(retry).not.toHaveBeenCalled()
  cluster.kube.control.fail({ status: 500 })
  await expect(run(queryClient.fetchQuery(liveListQuery(queryClient, view)))).rejects.toMatchObject({ code: 500 })
  expect(retry).toHaveBeenCalledOnce()
})

it.each([0, 3 * IDLE_MS])('shows no list from before a write on returning to a selector after %d ms', async (ms) => {
  const options = liveListQuery(queryClient, view)
  const observer = new QueryObserver(queryClient, options)
  observer.subscribe(() => {})
  await pass(300)
  observer.setOptions(liveListQuery(queryClient, cache.of(maps, { labelSelector: 'app=db' })))
  await pass(ms)
  cluster.kube.control.lag(50)
  await create('a')
  observer.setOptions(options)
  expect(observer.getCurrentResult().data).toBeUndefined()
  await pass(500)
  expect(names()).toEqual(['a'])
})

it('keeps prefetched data until a mutation outdates it', async () => {
  await run(queryClient.prefetchQuery(liveListQuery(queryClient, view)))
  await run(queryClient.prefetchQuery(listQuery(maps)))
  await pass(3 * IDLE_MS)
  expect(names()).toEqual([])
  await run(new MutationObserver(queryClient, freshMutation(queryClient, maps, create)).mutate('a'))
  expect(names()).toBeUndefined()
  expect(queryClient.getQueryData(listQuery(maps).queryKey)?.items).toEqual([])
})

it('keeps its data when one observer replaces another, as in StrictMode', async () => {
  const unmount = mountList()
  await pass(300)
  unmount()
  mountList()
  await pass(0)
  expect(names()).toEqual([])
})

it('shows a mutation although only the watch is forbidden', async () => {
  cluster.kube.control.fail({ status: 403, reason: 'Forbidden', match: { verb: 'watch' } })
  mountList()
  await pass(3000)
  await run(new MutationObserver(queryClient, freshMutation(queryClient, maps, create)).mutate('a'))
  expect(names()).toEqual(['a'])
})

it('keeps hydrated data live without a fetch', async () => {
  await create('a')
  const onServer = new QueryClient()
  await run(onServer.prefetchQuery(liveListQuery(onServer, view)))
  hydrate(queryClient, JSON.parse(JSON.stringify(dehydrate(onServer))))
  await cache.close()
  cache = new KubeCache()
  view = cache.of(maps, { labelSelector: 'app=web' })
  mountList()
  expect(names()).toEqual(['a'])
  await create('b')
  await pass(500)
  expect(names()).toEqual(['a', 'b'])
})

it('keeps its rows if an older state is hydrated later', async () => {
  await run(create('a'))
  mountList()
  await pass(300)
  const state = dehydrate(queryClient)
  await run(create('b'))
  await pass(300)
  state.queries[0]!.state = { ...state.queries[0]!.state, dataUpdatedAt: Infinity }
  hydrate(queryClient, state)
  expect(names()).toEqual(['a', 'b'])
})

it('follows a server that is restored to an older state', async () => {
  await run(create('a'))
  const backup = cluster.kube.control.snapshot()
  const unmount = mountList()
  for (const name of ['b', 'c', 'd']) await run(create(name))
  await pass(200)
  expect(names()).toEqual(['a', 'b', 'c', 'd'])
  await run(cluster.kube.control.restore(backup))
  await pass(30_000)
  expect(names()).toEqual(['a'])
  unmount()
})

it('has a key of its own for each view', () => {
  const options = [{}, { labelSelector: 'a' }, { metadataOnly: true }, { transform: () => {} }, { transform: () => {} }]
  const queries = [listQuery(maps), ...options.map((one) => liveListQuery(queryClient, cache.of(maps, one)))]
  expect(new Set(queries.map(({ queryKey }) => JSON.stringify(queryKey))).size).toBe(6)
})

it('warns once about a transform that is created in every render', () => {
  const warnings: string[] = []
  const pods = clientOf(cluster, { warn: (message) => warnings.push(message) }).resource('v1', 'pods')
  for (let render = 0; render < 30; render++) liveListQuery(queryClient, cache.of(pods, { transform: (pod) => pod }))
  expect(warnings).toEqual([expect.stringContaining('Define it outside the component')])
})

it('names the remedy for a resource in place of a view, and for a missing namespace', async () => {
  expect(() => liveListQuery(queryClient, maps as never)).toThrow('cache.of(resource)')
  await create('a')
  const fetched = queryClient.fetchQuery(liveObjectQuery(queryClient, cache.of(maps.in('')), 'a'))
  await expect(run(fetched)).rejects.toThrow('pass { namespace }')
})

// Checks "When a list still reaches etcd" in docs/client/retries.md, and the reference's advice on `waitMs` and old servers.
import { describe, expect, it, onTestFinished } from 'vitest'
import { KubeCache, KubeClient, type SessionOptions } from '../../packages/client/src/index.ts'
import { BASE } from '../../packages/client/test/support/clusters/cluster.ts'
import { GENERATED, startLagging } from '../../packages/client/test/support/clusters/lagging-cluster.ts'

const LISTS = 10

async function setup(options: SessionOptions = {}) {
  const cluster = await startLagging(0, { session: { share: false, ...options } })
  const { server, session, timed } = cluster
  const kube = new KubeClient({ baseURL: BASE, fetch: server.fetch, session })
  const mapsIn = (namespace: string) => kube.resource('v1', 'configmaps', { namespace })

  /** Writes under a lag, sends overlapping lists, and returns how many of them have scanned etcd. */
  async function countScans(): Promise<number> {
    server.control.lag(8000)
    await cluster.maps.create(GENERATED)
    const lists = Array.from({ length: LISTS }, () => cluster.maps.list({ resourceVersion: '0' }).all())
    const { value } = await timed(Promise.all(lists))
    expect(value?.map(({ items }) => items.length)).toEqual(Array(LISTS).fill(1))
    return server.journal.reads().filter(({ verb, source }) => verb === 'list' && source === 'storage').length
  }
  return { ...cluster, mapsIn, countScans }
}

it('a 404 sends the overlapping lists to etcd', async () => {
  const { maps, countScans } = await setup()
  await expect(maps.get('optional')).rejects.toThrow('not found')
  expect(await countScans()).toBe(LISTS)
})

it('reading an optional object as a list keeps the other lists on the cache', async () => {
  const { maps, countScans } = await setup()
  const { items } = await maps.list({ resourceVersion: '0', fieldSelector: 'metadata.name=optional' }).all()
  expect(items).toEqual([])
  expect(await countScans()).toBe(0)
})

it.each([
  [15_000, LISTS],
  [20_000, 0],
])('under a lag of 8 s and other writes, lists with a timeoutMs of %i scan etcd %i times', async (timeoutMs, scans) => {
  const { server, clock, countScans } = await setup({ timeoutMs })
  // Without these writes, the cache would catch up while the consistent list waits.
  for (let second = 1; second < 15; second++) {
    const metadata = { name: `other-${second}`, namespace: 'kube-system' }
    clock.setTimeout(() => void server.load({ apiVersion: 'v1', kind: 'ConfigMap', metadata }), second * 1000)
  }
  expect(await countScans()).toBe(scans)
})

it.each([
  [{}, LISTS],
  [{ maxObjects: 5000 }, 0],
])('after a get in each of 520 namespaces, a session with %o scans etcd %i times', async (options, scans) => {
  const { server, mapsIn, countScans } = await setup(options)
  for (let index = 0; index < 520; index++) {
    const namespace = `team-${index}`
    await server.load([
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings', namespace } },
    ])
    await mapsIn(namespace).get('settings')
  }
  expect(await countScans()).toBe(scans)
})

it.each([
  [{}, 8],
  [{ waitMs: 30_000 }, 0],
])(
  "under a lag of 8 s, 20 lists from a view with fallback: 'unpin' and %o scan etcd %i times",
  async (options, count) => {
    const { server, clock, maps, timed } = await setup({ fallback: 'unpin' })
    const cache = new KubeCache(options)
    onTestFinished(() => cache.close())
    const view = cache.of(maps)
    await timed(view.list())
    server.control.lag(8000)

    const lists = []
    for (let user = 0; user < 20; user++) {
      await maps.create(GENERATED)
      lists.push(view.list())
      await clock.step(1000)
    }
    const { value } = await timed(Promise.all(lists))

    expect(value?.at(-1)).toHaveLength(20)
    const scans = server.journal.reads().filter(({ verb, source }) => verb === 'list' && source === 'storage')
    expect(scans).toHaveLength(count)
  },
)

describe.each(['a delete', 'a 404', 'a plain list'])('before Kubernetes 1.31, a poll after %s', (cause) => {
  async function timePoll(options: SessionOptions): Promise<number> {
    const { server, maps, timed } = await startLagging(0, { server: { emulatedVersion: '1.30' }, session: options })
    const poll = () => timed(maps.list({ resourceVersion: '0' }).all())
    await maps.create({ metadata: { name: 'a' } })
    if (cause === 'a delete') await maps.delete('a')
    if (cause === 'a 404') await expect(maps.get('optional')).rejects.toThrow('not found')
    // This write raises etcd's version, but not that of the ConfigMaps' cache.
    await server.load({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'other' } })
    await (cause === 'a plain list' ? timed(maps.list().all()) : poll())

    const { value, ms } = await poll()
    expect(value?.items).toHaveLength(cause === 'a delete' ? 0 : 1)
    return ms
  }

  it('can take 30 to 33 seconds', async () => {
    const ms = await timePoll({})
    expect(ms).toBeGreaterThanOrEqual(30_000)
    expect(ms).toBeLessThanOrEqual(33_000)
  })

  it("takes 250 ms with fallback: 'unpin'", async () => {
    expect(await timePoll({ fallback: 'unpin' })).toBe(250)
  })
})

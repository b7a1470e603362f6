import { Controller, type KubeCache, type KubeClient } from '@freshread/client'
import { type Cluster, peakPerSecond, startEvenly } from '../../../test/consistency/crowds/cluster.ts'
import type { MockCluster } from '../../../test/consistency/crowds/mock-cluster.ts'
import { type ConfigMap, FEW, change, checkIncludes, mapsOf, nameOf } from '../../../test/consistency/crowds/place.ts'

const LAG_MS = 8000

/** The server has `FEW` ConfigMaps. */
interface Stage<Server extends Cluster> {
  readonly cluster: Server
  readonly kube: KubeClient
  readonly cache: KubeCache
}

/** Returns the figure, or rejects if a read is stale. */
export type Scene<Server extends Cluster = Cluster> = (stage: Stage<Server>) => Promise<string>

const seconds = (ms: number, digits = 0): string => `${(ms / 1000).toFixed(digits)} s`

/** These measure the client's CPU time, which the mock server's thread keeps apart. */
export const CPU_SCENES: Readonly<Record<string, Scene<MockCluster>>> = {
  async 'CPU for 200 lists a second, at a lag of 8 s'({ cluster, kube, cache }) {
    const view = cache.of(mapsOf(kube))
    await view.waitForSession()
    await cluster.lag(LAG_MS)
    const cpu = cluster.countCpu()
    let latest = await change(mapsOf(kube), 0)
    const writes = startEvenly(
      cluster.clock,
      10,
      10_000,
      async (index) => (latest = await change(mapsOf(kube), index + 1)),
    )
    const lists = startEvenly(cluster.clock, 2000, 10_000, async () => {
      const written = latest
      checkIncludes(await view.list(), written)
    })
    await Promise.all([...writes, ...lists])
    await cluster.etcdLists()
    return seconds(cpu.totalMs, 2)
  },

  async 'Longest block of the event loop, 1,000 waiting lists'({ cluster, kube, cache }) {
    const view = cache.of(mapsOf(kube))
    await view.waitForSession()
    await cluster.lag(LAG_MS)
    const written = await change(mapsOf(kube), 0)
    const cpu = cluster.countCpu()
    await Promise.all(Array.from({ length: 1000 }, async () => checkIncludes(await view.list(), written)))
    await cluster.etcdLists()
    return seconds(cpu.longestMs, 2)
  },
}

export const FREEZE_SCENES: Readonly<Record<string, Scene>> = {
  async 'Ten reconciles under a frozen cache'({ cluster, kube, cache }) {
    const view = cache.of(mapsOf(kube))
    await view.waitForSession()
    await cluster.freeze()
    const earlier = (await cluster.etcdLists()).length
    const startedAt = cluster.clock.now()
    const ended = new AbortController()
    let reconciles = 0
    let endedAt = 0
    const reconcile = async ({ metadata, data }: ConfigMap): Promise<void> => {
      if (data) return
      await mapsOf(kube).patch(metadata!.name!, { data: { done: 'true' } }, 'merge')
      endedAt = cluster.clock.now()
      if (++reconciles === FEW) ended.abort()
    }
    await new Controller({ for: view, reconcile }).run({ signal: ended.signal })
    return `${seconds(endedAt - startedAt)}, ${(await cluster.etcdLists()).length - earlier} lists from etcd`
  },

  async 'Most lists that reach etcd in one second, of two lists by label a second'({ cluster, kube, cache }) {
    const view = cache.of(mapsOf(kube))
    await view.waitForSession()
    await cluster.freeze()
    const earlier = (await cluster.etcdLists()).length
    const lists = startEvenly(cluster.clock, 80, 40_000, async (index) => {
      const written = await change(mapsOf(kube), index)
      // Each list has another selector, so that none can use another's request.
      checkIncludes(await view.list({ labelSelector: `index=${index % FEW},caller!=${index}` }), written)
    })
    await Promise.all(lists)
    return String(peakPerSecond((await cluster.etcdLists()).slice(earlier)))
  },

  async 'A wait of a namespaceSelector view under a frozen cache'({ cluster, kube, cache }) {
    const view = cache.of(mapsOf(kube).in(''), { namespaceSelector: 'kubernetes.io/metadata.name=default' })
    await view.waitForSession()
    await cluster.freeze()
    await kube.resource('v1', 'namespaces').patch('default', { metadata: { labels: { changed: 'true' } } }, 'merge')
    const written = await change(mapsOf(kube), 0)
    const startedAt = cluster.clock.now()
    await view.waitForSession()
    const waitedMs = cluster.clock.now() - startedAt
    checkIncludes([await view.get(nameOf(0), { namespace: 'default' })], written)
    return seconds(waitedMs)
  },
}

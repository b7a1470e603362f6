import { setImmediate } from 'node:timers/promises'
import { expect, it, vi } from 'vitest'
import { mapsOf, operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { type Context, controllerOf, startReplica, withOptions } from '../../test/support/operator-replica.ts'
import { type Controller, FreshReadSession } from '../index.ts'
import { delay } from '../lib/clock.ts'

it('a joining replica catches up once for all its shards, despite jitter and latency', async () => {
  const cluster = operatorCluster()
  const { clock, server, connect, create } = cluster
  for (let index = 0; index < 20; index++) await create(`o${index}`)
  startReplica(cluster, { shards: 16, ...withOptions() })
  await clock.step(1000)

  let count = 0
  const random = () => (++count * 0.37) % 1
  const process = connect()
  const kube = process.kube.with({ session: new FreshReadSession({ clock, random }) })
  const reconcile = vi.fn(async () => {})
  let lists = 0
  process.intercept = (request) => {
    const { pathname, searchParams } = new URL(request.url)
    if (pathname.includes('leases')) return delay(clock, 100 * random()).then(() => server.fetch(request))
    if (pathname.endsWith('configmaps') && !searchParams.has('watch')) lists++
    return undefined
  }
  startReplica(cluster, { shards: 16, client: kube, ...withOptions({ reconcile }) }, process)
  await clock.step(500)
  lists = 0
  await clock.step(10_000)
  expect(reconcile).toHaveBeenCalled()
  expect(lists).toBe(1)
})

it('a request for one Lease that hangs delays the other shards by two seconds', async () => {
  const cluster = operatorCluster()
  const { clock, create } = cluster
  const reconcile = vi.fn(async () => {})
  for (const name of ['a', 'b', 'c', 'd']) await create(name)
  const { process } = startReplica(cluster, { shards: 4, ...withOptions({ reconcile }) })
  process.intercept = ({ url }) => (url.includes('op.3-of-4') ? new Promise(() => {}) : undefined)
  await clock.step(2100)
  expect(reconcile).toHaveBeenCalled()
})

it('lets the event loop run while it queues the keys of its new shards', async () => {
  const cluster = operatorCluster()
  const keys = Array.from({ length: 5000 }, (_, index) => `default/k${index}`)
  await cluster.create('a')
  let controller: Controller | undefined
  const controllers = (context: Context) => {
    controller = controllerOf(context, { reconcile: (_, { signal }) => delay(cluster.clock, Infinity, signal) })
    return [controller.watches(context.cache.of(mapsOf(context.kube)), () => keys)]
  }
  startReplica(cluster, { shards: 4, controllers })
  const depths = new Set<number>()
  const stepping = cluster.clock.step(1000)
  for (let turn = 0; turn < 2000 && !depths.has(keys.length); turn++) {
    await setImmediate()
    depths.add(controller?.inspect().queueDepth ?? 0)
  }
  await stepping
  expect([...depths].filter((depth) => depth > 0)).toEqual([1999, 3999, 5000])
})

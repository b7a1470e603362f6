import { expect, it, vi } from 'vitest'
import { operatorCluster } from '../../test/operator-cluster.ts'
import { startReplica, withOptions } from '../../test/operator-replica.ts'
import { FreshReadSession } from '../index.ts'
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

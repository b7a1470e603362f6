import { once } from 'node:events'
import { array, assert, constantFrom, integer, nat, property, string, tuple, uniqueArray } from 'fast-check'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { breakConnection } from '../../test/support/clusters/cluster.ts'
import { mapsOf, operatorCluster, secretsOf } from '../../test/support/clusters/operator-cluster.ts'
import { type Replica, startReplica } from '../../test/support/operator-replica.ts'
import { Controller, LeaderElector } from '../index.ts'
import { assignShards, shardOf } from './shard-assignment.ts'

beforeEach(() => {
  let count = 0
  vi.spyOn(crypto, 'randomUUID').mockImplementation(() => `0-0-0-0-${count++}`)
})
afterEach(() => void vi.restoreAllMocks())

/** Replicas that give each ConfigMap one Secret with a generated name, and record every violation. */
function setUp(workMs = 300) {
  const cluster = operatorCluster()
  const { clock, server } = cluster
  const working = new Map<object, { key: string; shards: number | undefined }>()
  const violations: string[] = []
  const finished: [replica: Replica, key: string][] = []
  const start = (shards?: number): Replica => {
    const replica = startReplica(cluster, {
      shards,
      controllers({ kube, cache }) {
        const children = cache.of(secretsOf(kube))
        const controller = new Controller({
          for: cache.of(mapsOf(kube)),
          concurrency: 2,
          async reconcile({ metadata: { name: key = '' } = {} }, context) {
            const { signal } = context
            for (const other of working.values()) {
              if (other.key === key || other.shards !== shards) violations.push(`${key} overlaps ${other.key}`)
            }
            working.set(context, { key, shards })
            try {
              const found = await children.list({ labelSelector: `owner=${key}`, signal })
              await Promise.race([
                new Promise<void>((resolve) => clock.setTimeout(resolve, workMs)),
                once(signal, 'abort'),
              ])
              const child = { metadata: { generateName: 'child-', labels: { owner: key } } }
              if (found.length === 0) await secretsOf(kube).create(child, { signal })
              if (!signal.aborted) finished.push([replica, key])
            } finally {
              working.delete(context)
            }
          },
        })
        return [controller.owns(children)]
      },
    })
    return replica
  }
  const owners = async () => (await server.dump('secrets')).map(({ metadata }) => metadata.labels!['owner']).sort()
  const loads = async () => {
    const holders = (await server.dump('leases'))
      .filter(({ metadata }) => metadata.name !== 'op')
      .map((lease) => (lease['spec'] as { holderIdentity: string }).holderIdentity)
    return [...new Set(holders)].map((holder) => holders.filter((other) => other === holder).length).sort()
  }
  const kill = ({ process }: Replica) => {
    process.intercept = breakConnection
    server.control.dropWatches()
  }
  return { ...cluster, cluster, start, kill, owners, loads, violations, finished }
}

describe('the assignment', () => {
  it('is even, and the same for any order of replicas', async () => {
    await assert(
      property(uniqueArray(string(), { minLength: 1 }), integer({ min: 1, max: 128 }), (replicas, shards) => {
        const holders = assignShards(replicas, shards)
        const loads = replicas.map((replica) => holders.filter((holder) => holder === replica).length)
        expect(holders).not.toContain(undefined)
        expect(Math.max(...loads) - Math.min(...loads)).toBeLessThanOrEqual(1)
        expect(assignShards(replicas.toReversed(), shards)).toEqual(holders)
      }),
      { seed: 1 },
    )
  })

  it('of keys to shards never changes, because releases run side by side', () => {
    expect(['default/a', 'default/b', '/node-1', 'shop/é', ''].map((key) => shardOf(key, 16))).toEqual([
      10, 0, 9, 8, 11,
    ])
  })
})

it('rebalances when a replica joins, leaves or is killed [slow]', async () => {
  const { clock, start, kill, loads, create, finished, violations, owners } = setUp()
  const names = Array.from({ length: 12 }, (_, index) => `o${index}`).sort()
  for (const name of names) await create(name)
  const first = start(6)
  await clock.step(1000)
  expect(await loads()).toEqual([6])
  const [second, third] = [start(6), start(6)]
  await clock.step(8000)
  expect(await loads()).toEqual([2, 2, 2])

  third.stop()
  await clock.step(3000)
  expect([third.outcome, await loads()]).toEqual(['resolved', [3, 3]])

  kill(second)
  finished.length = 0
  await clock.step(28_000)
  expect([second.outcome, await loads()]).toMatchObject([{ code: 'ERR_LEADERSHIP_LOST' }, [6]])
  expect(new Set(finished.map(([replica]) => replica))).toEqual(new Set([first]))
  expect([violations, await owners()]).toEqual([[], names])
})

describe('if every Lease is deleted', () => {
  async function startWorking() {
    const context = setUp(60_000)
    const { admin, clock, start, create, run } = context
    const replicas = [start(4), start(4)]
    await clock.step(10_500)
    for (const name of ['a', 'b', 'c', 'd', 'e', 'f']) await create(name)
    const leases = admin.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
    const deleteAll = () => run(leases.deleteCollection({ labelSelector: '!absent' }))
    return { ...context, replicas, deleteAll }
  }

  it('the replicas keep their shards [slow]', async () => {
    const { clock, replicas, deleteAll, violations, loads } = await startWorking()
    await deleteAll()
    await clock.step(3000)
    expect(await loads()).toEqual([2, 2])
    await clock.step(40_000)
    expect(violations).toEqual([])
    expect(replicas.flatMap(({ process }) => process.warnings)).toEqual([])
  })

  it('a replica waits for the shards of one that is cut off', async () => {
    const { clock, replicas, kill, deleteAll, loads } = await startWorking()
    kill(replicas[1]!)
    await deleteAll()
    await clock.step(12_000)
    expect(await loads()).toEqual([2])
    await clock.step(12_000)
    expect(await loads()).toEqual([4])
  })
})

it('drains a shard before it releases it', async () => {
  const { clock, start, create, finished, violations } = setUp(10_000)
  const names = ['a', 'b', 'c', 'd', 'e'].filter(
    (name, index, all) =>
      all.findIndex((other) => shardOf(`default/${other}`, 2) === shardOf(`default/${name}`, 2)) === index,
  )
  for (const name of names) await create(name)
  const first = start(2)
  await clock.step(1000)
  start(2)
  await clock.step(9500)
  expect([finished.map(([replica]) => replica), violations]).toEqual([[first, first], []])
})

it('moves the other shards of a stopping replica while one reconcile drains', async () => {
  const { clock, start, create, loads, violations } = setUp(18_000)
  const first = start(4)
  await clock.step(1000)
  await create('a')
  await clock.step(100)
  first.stop()
  start(4)
  await clock.step(8000)
  expect(first.outcome).toBe('running')
  expect(await loads()).toEqual([1, 3])
  await clock.step(15_000)
  expect(await loads()).toEqual([4])
  expect(violations).toEqual([])
})

it("aborts a shard's work if its lease is taken, and stands for it again", async () => {
  const { admin, clock, start, create, finished, run } = setUp(5000)
  await create('a')
  const replica = start(2)
  await clock.step(1000)
  const leases = admin.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  await run(leases.patch(`op.${shardOf('default/a', 2)}-of-2`, { spec: { holderIdentity: 'other' } }))
  await clock.step(14_000)
  expect([finished, replica.process.warnings]).toEqual([[], [expect.stringContaining('other has taken the lease')]])
  await clock.step(15_000)
  expect([replica.outcome, finished]).toEqual(['running', [[replica, 'a']]])
})

it.each([
  [undefined, 4],
  [4, undefined],
  [4, 3],
])('replicas with %s shards keep out those with %s until the last has left', async (before, after) => {
  const { clock, start, create, finished } = setUp()
  const old = [start(before), start(before)]
  await clock.step(1000)
  const upgraded = start(after)
  await create('a')
  old[0]!.stop()
  await clock.step(30_000)
  expect(upgraded.process.warnings).toEqual(
    expect.arrayContaining([expect.stringContaining('whose "shards" option differs')]),
  )
  if (before) expect(finished.map(([replica]) => replica)).not.toContain(upgraded)
  old[1]!.stop()
  await clock.step(5000)
  expect(finished.at(-1)?.[0]).toBe(upgraded)
})

it('eight replicas keep the shared Lease on a slow server, and remove a killed one from it [slow]', async () => {
  const { clock, server, start, kill, loads } = setUp()
  const replicas = Array.from({ length: 8 }, () => start(8))
  for (const { process } of replicas) {
    process.intercept = (request) =>
      new Promise<void>((resolve) => clock.setTimeout(resolve, 500)).then(() => server.fetch(request))
  }
  await clock.step(25_000)
  expect([replicas.filter(({ outcome }) => outcome !== 'running'), await loads()]).toEqual([[], replicas.map(() => 1)])
  kill(replicas[0]!)
  await clock.step(22_000)
  expect(Object.keys((await server.dump('leases'))[0]!.metadata.annotations!)).toHaveLength(7)
})

it('keeps out a plain LeaderElector', async () => {
  const { admin, clock, start, signal } = setUp()
  const replica = start(2)
  await clock.step(1000)
  const leases = admin.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
  const elector = new LeaderElector(leases, { name: 'op', identity: 'old' })
  void elector.run((leading) => once(leading, 'abort'), { signal })
  await clock.step(30_000)
  expect(elector.isLeader).toBe(false)
  replica.stop()
  await clock.step(5000)
  expect(elector.isLeader).toBe(true)
})

it('no key runs in two places, gets two children or is left behind, whatever happens to the replicas [slow]', async () => {
  const actions = constantFrom(
    'create',
    'create',
    'join',
    'join',
    'join unlike',
    'leave',
    'kill',
    'outage',
    'lag',
    'slow',
  )
  const scripts = array(tuple(actions, nat(5), constantFrom(0, 200, 1500, 5000)), { minLength: 8, maxLength: 14 })
  await assert(
    property(scripts, async (script) => {
      const { clock, server, start, kill, create, owners, violations, close } = setUp()
      const replicas = [start(3)]
      const names: string[] = []
      const after = (ms: number) => new Promise<void>((resolve) => clock.setTimeout(resolve, ms))
      for (const [action, number, pauseMs] of script) {
        const running = replicas.filter(({ outcome }) => outcome === 'running')
        const replica = running[number % running.length]
        if (action === 'join' && running.length < 3) replicas.push(start(3))
        if (action === 'join unlike' && running.length < 3) replicas.push(start(number % 2 ? 2 : undefined))
        if (action === 'leave') replica?.stop()
        if (action === 'lag') server.control.lag(number * 400)
        if (replica && !replica.process.intercept) {
          if (action === 'kill' || action === 'outage') kill(replica)
          if (action === 'outage') void after(number * 2500).then(() => (replica.process.intercept = undefined))
          // Late responses arrive out of order.
          if (action === 'slow') {
            let count = 0
            replica.process.intercept = (request) =>
              server.fetch(request).then((response) => after((++count % 3) * 300).then(() => response))
          }
        }
        names.push(`o${names.length}`)
        await create(names.at(-1)!)
        await clock.step(pauseMs)
      }
      replicas.push(start(3))
      await clock.step(45_000)
      expect([violations, await owners()]).toEqual([[], names.sort()])
      for (const replica of replicas) replica.stop()
      await clock.step(15_000)
      expect(replicas.filter(({ outcome }) => outcome === 'running')).toEqual([])
      await close()
    }),
    { seed: Number(process.env['SEED'] ?? 1), numRuns: Number(process.env['RUNS'] ?? 8), endOnFailure: true },
  )
})

import { once } from 'node:events'
import { describe, expect, it, vi } from 'vitest'
import { breakConnection } from '../../test/support/clusters/cluster.ts'
import { operatorCluster, secretsOf } from '../../test/support/clusters/operator-cluster.ts'
import { type Options, startReplica, withOptions } from '../../test/support/operator-replica.ts'
import { delay } from '../lib/clock.ts'

function setUp() {
  const cluster = operatorCluster()
  const specs = async () => (await cluster.server.dump('leases')).map((lease) => lease['spec'])
  return { ...cluster, cluster, specs }
}

it.each([undefined, 4])('a reconcile that resumes after its term writes nothing (shards: %s)', async (shards) => {
  const { cluster, clock, server, create, connect } = setUp()
  const process = connect()
  const reconcile: Options['reconcile'] = async (_, { signal }) => {
    // Blocks the event loop: time passes, and no timer fires.
    const { now } = clock
    clock.now = () => now.call(clock) + 20_000
    await secretsOf(process.kube).create({ metadata: { name: 'child' } }, { signal })
  }
  await create('a')
  const replica = startReplica(cluster, { shards, ...withOptions({ reconcile }) }, process)
  await clock.step(100)
  expect(await server.dump('secrets')).toEqual([])
  expect(replica.outcome).toMatchObject({ code: 'ERR_LEADERSHIP_LOST' })
})

describe('labels', () => {
  it('select the Leases of an operator, and those of one number of shards', async () => {
    const { cluster, clock, server } = setUp()
    startReplica(cluster, { shards: 2, ...withOptions() })
    await clock.step(100)
    const shard = { 'freshread.dev/operator': 'op', 'freshread.dev/shards': '2' }
    const labels = (await server.dump('leases')).map(({ metadata }) => metadata.labels)
    expect(labels).toEqual([{ 'freshread.dev/operator': 'op' }, shard, shard])
  })

  it.each([undefined, 2])("are added to a Lease's other labels (shards: %s)", async (shards) => {
    const { cluster, clock, server, admin, run } = setUp()
    startReplica(cluster, { shards, ...withOptions() })
    await clock.step(100)
    const leases = admin.resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
    await run(leases.patch('op', { metadata: { labels: { team: 'a', 'freshread.dev/operator': null } } }))
    await clock.step(5000)
    expect((await server.dump('leases'))[0]!.metadata.labels).toEqual({ team: 'a', 'freshread.dev/operator': 'op' })
  })

  it('shorten a long name', async () => {
    const { cluster, clock, server } = setUp()
    const options = { name: `${'a'.repeat(53)}.${'b'.repeat(100)}`, ...withOptions() }
    startReplica(cluster, options)
    await clock.step(100)
    const [lease] = await server.dump('leases')
    expect(lease!.metadata.labels!['freshread.dev/operator']).toMatch(/^a{53}\.-[\da-f]{8}$/)
  })
})

describe('leaderElection', () => {
  it.each([undefined, 4])('false reconciles every key without a Lease (shards: %s)', async (shards) => {
    const { cluster, clock, server, create } = setUp()
    const reconcile = vi.fn(async () => {})
    const onLeader = vi.fn()
    for (const name of ['a', 'b', 'c']) await create(name)
    const replica = startReplica(cluster, { leaderElection: false, shards, onLeader, ...withOptions({ reconcile }) })
    await clock.step(100)
    replica.stop()
    await clock.step(0)
    expect(reconcile).toHaveBeenCalledTimes(3)
    expect(onLeader).toHaveBeenCalledOnce()
    expect(replica.outcome).toBe('resolved')
    expect(server.journal.entries().filter(({ resource }) => resource === 'leases')).toEqual([])
  })

  it('sets the namespace of every Lease', async () => {
    const { cluster, clock, server } = setUp()
    startReplica(cluster, { shards: 2, leaderElection: { namespace: 'kube-system' }, ...withOptions() })
    await clock.step(100)
    const namespaces = (await server.dump('leases')).map(({ metadata }) => metadata.namespace)
    expect(namespaces).toEqual(['kube-system', 'kube-system', 'kube-system'])
  })

  it.each([undefined, 4])('with long durations outlasts an outage (shards: %s)', async (shards) => {
    const { cluster, clock, specs } = setUp()
    const leaderElection = { leaseDurationMs: 90_000, renewDeadlineMs: 70_000, retryPeriodMs: 10_000 }
    const replicas = [0, 1].map(() => startReplica(cluster, { shards, leaderElection, ...withOptions() }))
    await clock.step(60_000)
    const before = (await specs()).map((spec) => ({ ...(spec as object), renewTime: expect.any(String) }))
    for (const { process } of replicas) process.intercept = breakConnection
    await clock.step(40_000)
    for (const { process } of replicas) process.intercept = undefined
    await clock.step(90_000)
    expect(replicas.map(({ outcome }) => outcome)).toEqual(['running', 'running'])
    expect(await specs()).toEqual(before)
  })

  it("raises the duration of a group's Lease to that of the slowest replica", async () => {
    const { cluster, clock, specs } = setUp()
    startReplica(cluster, { shards: 2, ...withOptions() })
    await clock.step(1000)
    startReplica(cluster, { shards: 2, leaderElection: { leaseDurationMs: 60_000 }, ...withOptions() })
    await clock.step(5000)
    expect((await specs())[0]).toMatchObject({ holderIdentity: 'group-with-2-shards', leaseDurationSeconds: 60 })
  })
})

describe('onLeader', () => {
  it.each([undefined, 4])('runs on one replica at a time, and moves (shards: %s) [slow]', async (shards) => {
    const { cluster, clock } = setUp()
    const running = new Set<number>()
    let overlaps = 0
    const replicas = [0, 1, 2].map((index) => {
      const onLeader = async (signal: AbortSignal) => {
        overlaps += running.size
        running.add(index)
        await once(signal, 'abort')
        await delay(clock, 6000)
        running.delete(index)
        signal.throwIfAborted()
      }
      return startReplica(cluster, { shards, onLeader, ...withOptions() })
    })
    for (let round = 0; round < 3; round++) {
      await clock.step(25_000)
      expect(running.size).toBe(1)
      replicas[[...running][0]!]!.stop()
    }
    await clock.step(7000)
    expect(overlaps).toBe(0)
    expect(replicas.map(({ outcome }) => outcome)).toEqual(['resolved', 'resolved', 'resolved'])
  })

  it('is aborted when the Lease is lost', async () => {
    const { cluster, clock } = setUp()
    const onLeader = vi.fn((signal: AbortSignal) => once(signal, 'abort'))
    const replica = startReplica(cluster, { onLeader, ...withOptions() })
    await clock.step(1000)
    replica.process.intercept = breakConnection
    await clock.step(12_000)
    expect(onLeader.mock.calls[0]![0].reason).toMatchObject({ code: 'ERR_LEADERSHIP_LOST' })
  })

  it('ends the operator if it throws, and the Lease is released', async () => {
    const { cluster, clock, specs } = setUp()
    const error = new Error('failed')
    const replica = startReplica(cluster, { onLeader: () => Promise.reject(error), ...withOptions() })
    await clock.step(1000)
    expect(replica.outcome).toBe(error)
    expect(await specs()).toMatchObject([{ holderIdentity: '' }])
  })

  it('leaves the Lease to expire if it ignores its signal', async () => {
    const { cluster, clock, specs } = setUp()
    const replica = startReplica(cluster, { onLeader: () => new Promise(() => {}), ...withOptions() })
    await clock.step(1000)
    replica.stop()
    await clock.step(22_000)
    expect(String(replica.outcome)).toContain('The "onLeader" function ignores its signal')
    expect(await specs()).not.toMatchObject([{ holderIdentity: '' }])
  })
})

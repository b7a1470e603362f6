import os from 'node:os'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { expectWarning } from '../../../../../test/setup/warnings.ts'
import { type Cluster, breakConnection, settle, startCluster } from '../../../test/support/clusters/cluster.ts'
import { clientOf } from '../../../test/support/kube.ts'
import { delay } from '../../lib/clock.ts'
import { type LeaderElectionOptions, type Lease, LeaderElector } from './leader-election.ts'
import type { ResourceClient } from '../../api/resource/resource-client.ts'

let cluster: Cluster
beforeEach(async () => {
  cluster = await startCluster()
})
afterEach(() => cluster.close())

const leasesOf = (): ResourceClient<Lease> =>
  clientOf(cluster).resource<Lease>('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
const lease = (): Promise<Lease> => settle(cluster.clock, leasesOf().get('l'))

interface Candidate {
  readonly elector: LeaderElector
  /** When it began to lead and when it ended to, in seconds from the start of the test. */
  readonly led: number[]
  readonly run: Promise<void>
  stop(): void
}

function stand(identity: string, options: Partial<LeaderElectionOptions> = {}, leases = leasesOf()): Candidate {
  const elector = new LeaderElector(leases, { name: 'l', identity, ...options })
  const controller = new AbortController()
  const began = cluster.clock.now()
  const led: number[] = []
  const note = (): void => void led.push(Math.round((cluster.clock.now() - began) / 1000))
  const run = elector.run(
    (signal) =>
      new Promise<void>((resolve) => {
        note()
        signal.addEventListener('abort', () => (note(), resolve()))
      }),
    { signal: controller.signal },
  )
  return { elector, led, run, stop: () => controller.abort() }
}

it('leads alone, renews every two seconds, and holds the lease as client-go does', async () => {
  const a = stand('a')
  await cluster.clock.step(100)
  const b = stand('b')
  await cluster.clock.step(60_000)
  expect([a.led, b.led]).toEqual([[0], []])
  expect([a.elector.isLeader, b.elector.isLeader, b.elector.leader]).toEqual([true, false, 'a'])
  const { spec, metadata } = await lease()
  expect(spec).toMatchObject({ holderIdentity: 'a', leaseDurationSeconds: 15, leaseTransitions: 0 })
  expect(spec!.renewTime).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/)
  expect(Date.parse(spec!.renewTime!) - Date.parse(spec!.acquireTime!)).toBeGreaterThan(55_000)
  expect(metadata!.name).toBe('l')
  a.stop()
  b.stop()
  await Promise.all([a.run, b.run])
  expect(a.led).toEqual([0, 60])
})

it('takes over when the leader has shown no sign of life for the lease duration', async () => {
  const a = stand('a')
  await cluster.clock.step(100)
  const b = stand('b')
  const elected: string[] = []
  b.elector.on('new-leader', (identity) => elected.push(identity))
  await cluster.clock.step(5000)
  a.stop()
  await cluster.clock.step(12_000)
  expect(b.led).toEqual([])
  await cluster.clock.step(12_000)
  expect(b.led).toHaveLength(1)
  expect(elected).toEqual(['a', 'b'])
  expect((await lease()).spec).toMatchObject({ holderIdentity: 'b', leaseTransitions: 1 })
  b.stop()
  await Promise.all([a.run, b.run])
})

it('lets go of the lease when its work has ended, if it is to', async () => {
  const a = stand('a', { releaseOnCancel: true })
  await cluster.clock.step(100)
  const b = stand('b')
  await cluster.clock.step(5000)
  a.stop()
  await settle(cluster.clock, a.run)
  expect((await lease()).spec).toMatchObject({ holderIdentity: '', leaseDurationSeconds: 1 })
  await cluster.clock.step(5000)
  expect(b.led).toHaveLength(1)
  b.stop()
  await b.run
})

it('holds the lease until its work has ended, however long that takes', async () => {
  const stop = new AbortController()
  const elector = new LeaderElector(leasesOf(), { name: 'l', identity: 'a' })
  let finish = (): void => {}
  const run = elector.run(() => new Promise<void>((resolve) => (finish = resolve)), { signal: stop.signal })
  await cluster.clock.step(100)
  const b = stand('b')
  stop.abort()
  await cluster.clock.step(60_000)
  expect(b.led).toEqual([])
  finish()
  await run
  await cluster.clock.step(20_000)
  expect(b.led).toHaveLength(1)
  b.stop()
  await b.run
})

it('ends its work before another can begin when it cannot renew', async () => {
  expectWarning('lost Lease l; a is no longer the leader')
  // The server's cache of leases, which has timers of its own, is there once somebody has asked for one.
  await expect(lease()).rejects.toThrow('not found')
  const idle = cluster.clock.pendingTimers
  const a = stand('a')
  await cluster.clock.step(3000)
  const errors: unknown[] = []
  a.elector.on('error', (error) => errors.push(error))
  const broken = (): never => {
    cluster.instead.push(broken)
    return breakConnection()
  }
  cluster.instead.push(broken)
  await cluster.clock.step(13_000)
  expect(a.led).toHaveLength(2)
  expect(a.led[1]).toBeLessThanOrEqual(15)
  expect(errors.length).toBeGreaterThan(0)
  await a.run
  expect(cluster.clock.pendingTimers).toBeLessThanOrEqual(idle)
})

it('ends its work at once when somebody else has taken the lease', async () => {
  expectWarning('lost Lease l; a is no longer the leader')
  const a = stand('a')
  await cluster.clock.step(3000)
  const { metadata, ...rest } = await lease()
  await settle(
    cluster.clock,
    leasesOf().update({ ...rest, metadata: metadata!, spec: { ...rest.spec, holderIdentity: 'x' } }),
  )
  await cluster.clock.step(3000)
  expect(a.led).toHaveLength(2)
  await a.run
})

it('does not care what time the others’ clocks show', async () => {
  const a = stand('a')
  await cluster.clock.step(100)
  const stored = await lease()
  a.stop()
  const from = new Date(0).toISOString().replace('Z', '000Z')
  await settle(cluster.clock, leasesOf().update({ ...stored, spec: { ...stored.spec, renewTime: from } }))
  const b = stand('b')
  await cluster.clock.step(10_000)
  expect(b.led).toEqual([])
  await cluster.clock.step(10_000)
  expect(b.led).toHaveLength(1)
  b.stop()
  await Promise.all([a.run, b.run])
})

it('rejects with what its work throws, and can stand again', async () => {
  const elector = new LeaderElector(leasesOf(), { name: 'l', identity: 'a' })
  await expect(
    settle(
      cluster.clock,
      elector.run(() => Promise.reject(new Error('work'))),
    ),
  ).rejects.toThrow('work')
  await settle(
    cluster.clock,
    elector.run(() => 'done'),
  )
})

it('refuses wrong options by name', () => {
  const make = (options: Partial<LeaderElectionOptions>) => () =>
    new LeaderElector(leasesOf(), { name: 'l', identity: 'a', ...options })
  expect(make({ name: '' })).toThrow('option name')
  expect(make({ identity: '' })).toThrow('option identity')
  expect(make({ leaseDurationMs: 10_000 })).toThrow('leaseDurationMs')
  expect(make({ retryPeriodMs: 9000 })).toThrow('renewDeadlineMs')
  expect(make({ retryPeriodMs: 0 })).toThrow('retryPeriodMs')
  expect(() => new LeaderElector({} as never, { name: 'l', identity: 'a' })).toThrow('leases')
})

/** Leases on a clock whose wall and monotonic readings can jump without firing timers. */
function leasesWithOffsets(offsets: { wall: number; monotonic: number }): ResourceClient<Lease> {
  const { clock: base } = cluster
  const clock = {
    now: () => base.now() + offsets.wall,
    monotonic: () => base.now() + offsets.monotonic,
    setTimeout: base.setTimeout.bind(base),
    clearTimeout: base.clearTimeout.bind(base),
  }
  return clientOf(cluster, { clock }).resource('coordination.k8s.io/v1', 'leases', { namespace: 'default' })
}

/** Holds the next request for `requestMs`, and its response for `responseMs`. An abort does not stop it. */
function delayNext(requestMs: number, responseMs: number): void {
  cluster.instead.push(async (request) => {
    await delay(cluster.clock, requestMs)
    const response = await cluster.kube.fetch(new Request(request, { signal: null }))
    await delay(cluster.clock, responseMs)
    return response
  })
}

it('elects no second leader when the wall clock steps', async () => {
  const offsets = { wall: 0, monotonic: 0 }
  const a = stand('a')
  await cluster.clock.step(100)
  const b = stand('b', { retryPeriodMs: 200 }, leasesWithOffsets(offsets))
  await cluster.clock.step(500)
  offsets.wall = 20_000
  await cluster.clock.step(1000)
  expect([a.elector.isLeader, b.elector.isLeader]).toEqual([true, false])
})

it('is not the leader after a pause, before any timer has fired', async () => {
  expectWarning('lost Lease l; a is no longer the leader')
  const offsets = { wall: 0, monotonic: 0 }
  const a = stand('a', {}, leasesWithOffsets(offsets))
  await cluster.clock.step(100)
  offsets.monotonic = 20_000
  expect(a.elector.isLeader).toBe(false)
  await settle(cluster.clock, a.run)
})

it('is not the leader after a sleep in which the monotonic clock stood still', async () => {
  expectWarning('lost Lease l; a is no longer the leader')
  const uptime = vi.spyOn(os, 'uptime').mockReturnValue(100)
  onTestFinished(() => uptime.mockRestore())
  const offsets = { wall: 0, monotonic: 0 }
  const a = stand('a', {}, leasesWithOffsets(offsets))
  await cluster.clock.step(100)
  offsets.wall = 20_000
  uptime.mockReturnValue(120)
  expect(a.elector.isLeader).toBe(false)
  await settle(cluster.clock, a.run)
})

it('stays the leader when only the wall clock advances', async () => {
  const offsets = { wall: 0, monotonic: 0 }
  const a = stand('a', {}, leasesWithOffsets(offsets))
  await cluster.clock.step(100)
  offsets.wall = 3_600_000
  await cluster.clock.step(5000)
  expect(a.elector.isLeader).toBe(true)
})

it('survives an unanswered request while acquiring and while renewing', async () => {
  delayNext(Infinity, 0)
  const a = stand('a')
  a.elector.on('error', () => {})
  await cluster.clock.step(10_000)
  delayNext(Infinity, 0)
  await cluster.clock.step(20_000)
  expect(a.led).toEqual([8])
  a.stop()
  await a.run
  expect(a.elector.isLeader).toBe(false)
})

it('stops leading before the lease expires, counting from when the renewal was sent', async () => {
  expectWarning('lost Lease l; a is no longer the leader')
  const a = stand('a', { renewDeadlineMs: 14_000, releaseOnCancel: true })
  a.elector.on('error', () => {})
  await cluster.clock.step(100)
  delayNext(0, 4000)
  for (let i = 0; i < 10; i++) delayNext(Infinity, 0)
  await cluster.clock.step(16_800)
  expect([a.led.length, a.elector.isLeader]).toEqual([2, false])
  await settle(cluster.clock, a.run)
})

it.each([
  ['a renewal is stored but not acknowledged', 2, 0, 1000],
  ['a renewal is in flight', 2, 1000, 0],
  ['the first write is in flight', 1, 3000, 0],
])('releases the lease when stopped while %s', async (_, earlierRequests, requestMs, responseMs) => {
  for (let i = 0; i < earlierRequests; i++) delayNext(0, 0)
  delayNext(requestMs, responseMs)
  const a = stand('a', { releaseOnCancel: true })
  await cluster.clock.step(2500)
  a.stop()
  await cluster.clock.step(2000)
  await a.run
  expect((await lease()).spec?.holderIdentity).toBe('')
})

it('waits out the holder of a deleted Lease', async () => {
  const a = stand('a')
  await cluster.clock.step(100)
  const b = stand('b', { retryPeriodMs: 200 })
  await cluster.clock.step(100)
  await settle(cluster.clock, leasesOf().delete('l'))
  await cluster.clock.step(3000)
  expect([a.led, b.led]).toEqual([[0], []])
})

import { FakeClock } from '@freshread/core/testing'
import { Counter, Gauge, Registry } from 'prom-client'
import { describe, expect, it, vi } from 'vitest'
import { operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { serveReplica, withOptions } from '../../test/support/operator-replica.ts'
import { Controller } from '../controller/controller.ts'
import { ProbeCallbacks } from './probe-callbacks.ts'

const hang = () => new Promise<never>(() => {})

describe('readyChecks', () => {
  it.each([
    ['throws', () => JSON.parse('') as unknown, 'Unexpected end of JSON input'],
    ['rejects', () => Promise.reject(new Error('postgres://app:hunter2@db refused')), 'app:hunter2@db refused'],
    ['returns false', async () => false, 'it returned false'],
  ])('fail only /readyz while one %s, and log that once', async (_, failing, message) => {
    const database = vi.fn<() => unknown>(failing)
    const { get, replica } = await serveReplica(operatorCluster(), {
      readyChecks: { database, queue: () => {} },
      ...withOptions(),
    })
    await get('/readyz')
    expect(await get('/readyz')).toBe('503 failed\nthe ready check "database" failed; the log has the reason\n')
    expect(await get('/healthz')).toBe('200 ok\n')
    expect(replica.process.warnings).toEqual([expect.stringContaining(message)])
    database.mockReturnValue(undefined)
    expect(await get('/readyz')).toBe('200 ok\n')
  })

  it('log each new reason of a check that keeps failing', async () => {
    const reasons = ['refused', 'refused', 'wrong password']
    const logged: string[] = []
    const callbacks = new ProbeCallbacks({
      clock: new FakeClock(),
      readyChecks: { database: () => Promise.reject(new Error(reasons.shift())) },
      onFailure: (message) => void logged.push(message),
    })
    while (reasons.length > 0) await callbacks.failedChecks()
    expect(logged).toEqual([expect.stringMatching(/refused$/), expect.stringMatching(/wrong password$/)])
  })

  it('fail after a second, and abort the check', async () => {
    const clock = new FakeClock()
    const slow = vi.fn<(signal: AbortSignal) => unknown>(hang)
    const onFailure = vi.fn()
    const problems = new ProbeCallbacks({ clock, readyChecks: { slow }, onFailure }).failedChecks()
    await clock.step(1000)
    expect(await problems).toMatchObject([{ message: 'the ready check "slow" failed; the log has the reason' }])
    expect(onFailure).toHaveBeenCalledWith('the ready check "slow" failed: Timed out after 1000 ms', expect.anything())
    expect(slow.mock.calls[0]![0].aborted).toBe(true)
  })
})

describe('metrics', () => {
  it("adds the user's metrics, and lists no name twice", async () => {
    const registry = new Registry()
    new Counter({ name: 'sites_total', help: 'Sites.', registers: [registry] }).inc()
    new Gauge({ name: 'process_resident_memory_bytes', help: 'Memory.', registers: [registry] }).set(7)
    const { get } = await serveReplica(operatorCluster(), { metrics: () => registry.metrics(), ...withOptions() })
    const lines = (await get('/metrics')).split('\n')
    expect(lines).toEqual(expect.arrayContaining(['sites_total 1', 'leader_election_master_status{name="op"} 1']))
    expect(lines.filter((line) => line.startsWith('process_resident'))).toEqual(['process_resident_memory_bytes 7'])
    expect(lines.at(-1)).toBe('')
  })

  it.each([
    ['rejects', () => Promise.reject(new Error('broken')), 'broken'],
    ['returns no text', () => ({}) as string, "expected text in Prometheus's format, got an object"],
  ])("serves the operator's own if the function %s", async (_, metrics, message) => {
    const { get, replica } = await serveReplica(operatorCluster(), { metrics, ...withOptions() })
    expect(await get('/metrics')).toMatch(/^200 .*leader_election_master_status/s)
    expect(replica.process.warnings).toEqual([expect.stringContaining(`"metrics" function failed: ${message}`)])
  })

  it('gives up on the function after three seconds', async () => {
    const clock = new FakeClock()
    const text = new ProbeCallbacks({ clock, metrics: hang, onFailure() {} }).metricsText()
    await clock.step(3000)
    expect(await text).toBe('')
  })
})

it("names a failing watch, and only logs the error of the user's transform", async () => {
  const cluster = operatorCluster()
  const transform = (): never => {
    throw new Error('cannot parse hunter2')
  }
  const { get, replica } = await serveReplica(cluster, {
    controllers: ({ kube, cache }) => [
      new Controller({ for: cache.of(kube.resource('v1', 'secrets'), { transform }), reconcile: async () => {} }),
    ],
  })
  await cluster.run(
    cluster.admin.resource('v1', 'secrets', { namespace: 'default' }).create({ metadata: { name: 'a' } }),
  )
  await cluster.clock.step(30_000)
  expect(await get('/readyz')).toMatch(/^503 failed\n.*the watch of secrets.* fails; the log has the reason\n$/)
  expect(replica.process.warnings).toContainEqual(expect.stringContaining('hunter2'))
})

it('fails /livez if the controllers function hangs', async () => {
  const cluster = operatorCluster()
  const { get } = await serveReplica(cluster, { syncTimeoutMs: 5000, controllers: () => new Promise(() => {}) })
  expect(await get('/livez')).toMatch(/^200/)
  await cluster.clock.step(5000)
  expect(await get('/livez')).toMatch(/^503 failed\nthe "controllers" function hangs/)
})

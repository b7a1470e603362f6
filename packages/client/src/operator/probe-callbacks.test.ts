import { FakeClock } from '@freshread/core/testing'
import { Counter, Gauge, Registry } from 'prom-client'
import { describe, expect, it, vi } from 'vitest'
import { operatorCluster } from '../../test/support/clusters/operator-cluster.ts'
import { serveReplica, withOptions } from '../../test/support/operator-replica.ts'
import { ProbeCallbacks } from './probe-callbacks.ts'

const hang = () => new Promise<never>(() => {})

describe('readyChecks', () => {
  it.each([
    ['throws', () => JSON.parse('') as unknown, 'Unexpected end of JSON input'],
    ['rejects', () => Promise.reject(new Error('refused')), 'refused'],
    ['returns false', async () => false, 'it returned false'],
  ])('fail only /readyz while one %s, and log that once', async (_, failing, message) => {
    const database = vi.fn<() => unknown>(failing)
    const { get, replica } = await serveReplica(operatorCluster(), {
      readyChecks: { database, queue: () => {} },
      ...withOptions(),
    })
    await get('/readyz')
    expect(await get('/readyz')).toBe(`503 failed\nthe ready check "database" failed: ${message}\n`)
    expect(await get('/healthz')).toBe('200 ok\n')
    expect(replica.process.warnings).toEqual([expect.stringContaining(message)])
    database.mockReturnValue(undefined)
    expect(await get('/readyz')).toBe('200 ok\n')
  })

  it('fail after a second, and abort the check', async () => {
    const clock = new FakeClock()
    const slow = vi.fn<(signal: AbortSignal) => unknown>(hang)
    const problems = new ProbeCallbacks({ clock, readyChecks: { slow }, onFailure() {} }).failedChecks()
    await clock.step(1000)
    expect(await problems).toMatchObject([{ message: 'the ready check "slow" failed: Timed out after 1000 ms' }])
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

it('fails /livez if the controllers function hangs', async () => {
  const cluster = operatorCluster()
  const { get } = await serveReplica(cluster, { syncTimeoutMs: 5000, controllers: () => new Promise(() => {}) })
  expect(await get('/livez')).toMatch(/^200/)
  await cluster.clock.step(5000)
  expect(await get('/livez')).toMatch(/^503 failed\nthe "controllers" function hangs/)
})

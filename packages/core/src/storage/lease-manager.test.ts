import { describe, expect, it } from 'vitest'
import { FakeClock } from '../testing/fake-clock.ts'
import { LeaseManager } from './lease-manager.ts'
import { MemoryKV } from './memory/memory-kv.ts'

function setUp() {
  const clock = new FakeClock()
  const granted: number[] = []
  const replaced: number[] = []
  class CountingKV extends MemoryKV {
    override grantLease(ttlSeconds: number): Promise<number> {
      granted.push(ttlSeconds)
      return super.grantLease(ttlSeconds)
    }
  }
  const kv = new CountingKV({ clock })
  return { clock, granted, replaced, leases: new LeaseManager(kv, clock, (count) => replaced.push(count)) }
}

describe('LeaseManager', () => {
  it('adds a minute to a one-hour TTL, and reuses the lease for that minute', async () => {
    const { clock, granted, leases } = setUp()
    const first = await leases.getLease(3600)
    await clock.step(59_000)
    expect(await leases.getLease(3600)).toBe(first)
    await clock.step(1_000)
    // Now it would expire exactly after the hour: too soon.
    expect(await leases.getLease(3600)).not.toBe(first)
    expect(granted).toEqual([3660, 3660])
  })

  it('adds 5% to a short TTL, such as 100 s', async () => {
    const { granted, leases } = setUp()
    await leases.getLease(100)
    await leases.getLease(10)
    expect(granted).toEqual([105, 10])
  })

  it('does not reuse a lease whose TTL is much longer than requested', async () => {
    const { leases, granted } = setUp()
    await leases.getLease(3600)
    await leases.getLease(1800)
    expect(granted).toEqual([3660, 1860])
  })

  it('attaches at most 1,000 objects to a lease', async () => {
    const { leases, granted, replaced } = setUp()
    await Promise.all(Array.from({ length: 1001 }, () => leases.getLease(3600)))
    expect(granted).toHaveLength(2)
    expect(replaced.at(-1)).toBe(1001)
  })
})

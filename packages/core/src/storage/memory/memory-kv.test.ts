import { describe, expect, it, vi } from 'vitest'
import { FakeClock } from '../../testing/fake-clock.ts'
import type { KubeObject } from '../../apimachinery/types.ts'
import type { KVWatchOptions, KVWatchResponse } from '../kv.ts'
import { StoredValue } from '../value.ts'
import { MemoryKV } from './memory-kv.ts'

const value = StoredValue.fromObject({ metadata: {} })

function setUp(options: ConstructorParameters<typeof MemoryKV>[0] = {}) {
  const clock = new FakeClock()
  const kv = new MemoryKV({ clock, ...options })
  const put = async (key: string, lease = 0): Promise<number> => {
    const expectedRevision = (await kv.get(key)).kv?.modRevision ?? 0
    return (await kv.txn({ key, expectedRevision, put: value, lease })).revision
  }
  const watch = (options: Partial<KVWatchOptions> = {}): KVWatchResponse[] => {
    const responses: KVWatchResponse[] = []
    const onResponse = (response: KVWatchResponse): void => void responses.push(response)
    kv.watch({ key: '/a/', prefix: true, startRevision: kv.revision + 1, previous: true, onResponse, ...options })
    return responses
  }
  return { clock, kv, put, watch }
}

describe('MemoryKV', () => {
  it('begins at revision 1', () => {
    expect(setUp().kv.revision).toBe(1)
  })

  it('notifies its watches before a write returns', async () => {
    const { kv, watch } = setUp()
    const responses = watch()
    const written = kv.txn({ key: '/a/x', expectedRevision: 0, put: value })
    expect(responses).toHaveLength(1)
    await written
  })

  it('delivers each write to every watch before the next, even if a listener writes', async () => {
    const { kv, put, watch } = setUp()
    const order: string[] = []
    const note = (name: string) => (response: KVWatchResponse) => {
      order.push(`${name}${response.type === 'events' ? response.revision : '?'}`)
    }
    kv.watch({
      key: '/a/',
      prefix: true,
      startRevision: 2,
      onResponse: (response) => {
        note('first')(response)
        if (response.type === 'events' && response.revision === 2) void put('/a/y')
      },
    })
    watch({ onResponse: note('second') })
    await put('/a/x')
    expect(order).toEqual(['first2', 'second2', 'first3', 'second3'])
  })

  it('completes a write and notifies the other watches if one listener throws', async () => {
    const { kv, put, watch } = setUp()
    const thrown: (() => void)[] = []
    vi.stubGlobal('queueMicrotask', (callback: () => void) => thrown.push(callback))
    try {
      const startRevision = kv.revision + 1
      watch({
        startRevision,
        onResponse: () => {
          throw new Error('listener')
        },
      })
      const responses = watch({ startRevision })
      expect(await put('/a/x')).toBe(startRevision)
      expect(responses).toHaveLength(1)
      expect(thrown).toHaveLength(1)
      expect(thrown[0]).toThrow('listener')
    } finally {
      vi.unstubAllGlobals()
    }
  })

  it('sends no duplicates to a watch that starts during dispatch', async () => {
    const { kv, put, watch } = setUp()
    let late: KVWatchResponse[] = []
    kv.watch({
      key: '/a/x',
      startRevision: 2,
      onResponse: () => {
        if (late.length === 0) late = watch({ startRevision: 2 })
      },
    })
    await put('/a/x')
    await put('/a/z')
    expect(late.map((response) => response.type === 'events' && response.revision)).toEqual([2, 3])
  })

  describe('progress', () => {
    it('is reported to current watches, but not to watches at a future revision', async () => {
      const { kv, put, watch } = setUp()
      const now = watch()
      const past = watch({ startRevision: 1 })
      await kv.requestProgress()
      expect(now).toEqual([])
      expect(past).toEqual([{ type: 'progress', revision: 1 }])
      // Any write moves the revision on, wherever it is.
      await put('/elsewhere')
      await kv.requestProgress()
      expect(now).toEqual([{ type: 'progress', revision: 2 }])
    })

    it('is reported every ten minutes to an idle watch', async () => {
      const { clock, put, watch } = setUp()
      const asked = watch({ progressNotify: true })
      const silent = watch()
      await put('/elsewhere')
      await clock.step(660_000)
      expect(asked).toEqual([{ type: 'progress', revision: 2 }])
      await put('/a/x')
      await clock.step(660_000)
      expect(asked.map((response) => response.type)).toEqual(['progress', 'events'])
      await clock.step(660_000)
      expect(asked.map((response) => response.type)).toEqual(['progress', 'events', 'progress'])
      expect(silent.map((response) => response.type)).toEqual(['events'])
    })

    it('uses no timer if no watch requests it', async () => {
      const { clock, kv, watch } = setUp()
      watch()
      expect(clock.pendingTimers).toBe(0)
      watch({ progressNotify: true })
      expect(clock.pendingTimers).toBe(1)
      await kv.close()
      expect(clock.pendingTimers).toBe(0)
    })

    it('can be disabled, and rejects an interval that is too short', () => {
      expect(setUp().kv.supportsProgress).toBe(true)
      expect(setUp({ supportsProgress: false }).kv.supportsProgress).toBe(false)
      expect(() => setUp({ progressNotifyInterval: 50 })).toThrow(TypeError)
    })
  })

  describe('leases', () => {
    it('last at least two seconds, and are checked every 500 ms', async () => {
      const { clock, kv, put } = setUp()
      await put('/a/x', await kv.grantLease(1))
      await clock.step(1_999)
      expect((await kv.get('/a/x')).kv).toBeDefined()
      await clock.step(1)
      expect((await kv.get('/a/x')).kv).toBeUndefined()
      expect(clock.pendingTimers).toBe(0)
    })

    it('cannot be used in a write after they expire', async () => {
      const { clock, kv, put } = setUp()
      const lease = await kv.grantLease(5)
      await clock.step(5_000)
      await expect(put('/a/x', lease)).rejects.toThrow('etcdserver: requested lease not found')
      await expect(kv.grantLease(0)).rejects.toThrow(TypeError)
    })

    it('do not delete a key that was rewritten without a lease', async () => {
      const { clock, kv, put } = setUp()
      const lease = await kv.grantLease(5)
      await put('/a/x', lease)
      await put('/a/x')
      await clock.step(10_000)
      expect((await kv.get('/a/x')).kv).toBeDefined()
    })

    it('can last longer than the maximum timer delay', async () => {
      const { clock, kv, put } = setUp()
      const days = 100 * 24 * 3600
      await put('/a/x', await kv.grantLease(days))
      await clock.step(days * 1000 - 1)
      expect((await kv.get('/a/x')).kv).toBeDefined()
      await clock.step(500)
      expect((await kv.get('/a/x')).kv).toBeUndefined()
    })
  })

  describe('snapshot and restore', () => {
    it('restores the earlier state, and ends the watches as compacted', async () => {
      const { kv, put, watch } = setUp()
      await put('/a/x')
      const snapshot = kv.snapshot()
      expect(snapshot.revision).toBe(2)
      await put('/a/y')
      await put('/a/x')
      const responses = watch()
      kv.restore(snapshot)
      expect(responses).toEqual([{ type: 'compacted', compactRevision: 0 }])
      expect(kv.revision).toBe(2)
      expect((await kv.get('/a/y')).kv).toBeUndefined()
      expect((await kv.get('/a/x')).kv!.modRevision).toBe(2)
      expect(await put('/a/z')).toBe(3)
      expect(responses).toHaveLength(1)
    })

    it('can restore a snapshot repeatedly', async () => {
      const { kv, put } = setUp()
      await put('/a/x')
      const snapshot = kv.snapshot()
      for (let i = 0; i < 3; i++) {
        await put('/a/x')
        await put(`/a/y${i}`)
        await kv.compact(kv.revision)
        kv.restore(snapshot)
        expect(kv.compactRevision).toBe(0)
        expect((await kv.range({ start: '/a/', end: '/a0' })).kvs.map((kv) => kv.key)).toEqual(['/a/x'])
      }
    })

    it('rewind() keeps watches open, and returns false if a watch has received an event since the snapshot', async () => {
      const { kv, put } = setUp()
      await put('/a/x')
      const snapshot = kv.snapshot()
      const told: KVWatchResponse[] = []
      kv.watch({ key: '/b/', prefix: true, startRevision: 1, onResponse: (response) => told.push(response) })
      await put('/a/x')
      await put('/a/y')
      expect(kv.rewind(snapshot)).toBe(true)
      expect((await kv.range({ start: '/a/', end: '/a0' })).kvs).toMatchObject([{ key: '/a/x', version: 1 }])
      expect(told).toEqual([])
      await put('/b/x')
      expect(told).toMatchObject([{ type: 'events', revision: snapshot.revision + 1 }])
      expect(kv.rewind(snapshot)).toBe(false)
      expect((await kv.get('/b/x')).kv).toBeDefined()
    })

    it('restores leases', async () => {
      const { clock, kv, put } = setUp()
      await put('/a/x', await kv.grantLease(5))
      const snapshot = kv.snapshot()
      await clock.step(5_000)
      kv.restore(snapshot)
      expect((await kv.get('/a/x')).kv).toBeDefined()
      await clock.step(500)
      expect((await kv.get('/a/x')).kv).toBeUndefined()
    })
  })

  describe('a large write', () => {
    const key = '/registry/e.io/bigs/default/aaaaaab'
    /** Returns a value whose JSON has the given size. */
    const sized = (bytes: number): StoredValue => {
      const frame = JSON.stringify({ metadata: { name: '' } }).length
      return StoredValue.fromObject({ metadata: { name: 'x'.repeat(bytes - frame) } })
    }
    const write = (put: StoredValue, expectedRevision = 0) => setUp().kv.txn({ key, expectedRevision, put })

    // Both limits as a real etcd was seen to draw them for a key of that length.
    it("succeeds up to etcd's request size limit", async () => {
      expect((await write(sized(1_572_754))).succeeded).toBe(true)
      await expect(write(sized(1_572_755))).rejects.toMatchObject({
        code: 'too-large',
        message: 'etcdserver: request is too large',
      })
    })

    it("is rejected before sending if it exceeds the etcd client's limit", async () => {
      await expect(write(sized(2_200_199))).rejects.toMatchObject({
        code: 'too-large',
        message:
          'rpc error: code = ResourceExhausted desc = trying to send message larger than max (2200295 vs. 2097152)',
      })
    })

    it('is measured in bytes, including escape sequences', async () => {
      const texts = ['€'.repeat(600_000), '"'.repeat(800_000), '\u0001'.repeat(300_000)]
      for (const text of texts) {
        for (const data of [text, [[text]], { [text]: 1 }]) {
          const object = { metadata: {}, data } as object as KubeObject
          await expect(write(StoredValue.fromObject(object))).rejects.toMatchObject({ code: 'too-large' })
          await expect(write(StoredValue.fromText(JSON.stringify(object)))).rejects.toMatchObject({ code: 'too-large' })
        }
      }
      const numbers = Array.from({ length: 200_000 }, (_, i) => i)
      expect(
        (await write(StoredValue.fromObject({ metadata: {}, data: numbers } as object as KubeObject))).succeeded,
      ).toBe(true)
    })

    it("is rejected before the key's revision is compared, and changes nothing", async () => {
      const { kv, put } = setUp({ maxRequestBytes: 1_000 })
      await put(key)
      await expect(kv.txn({ key, expectedRevision: 0, put: sized(1_000) })).rejects.toThrow('too large')
      expect(kv.revision).toBe(2)
      const unlimited = setUp({ maxRequestBytes: Infinity })
      expect((await unlimited.kv.txn({ key, expectedRevision: 0, put: sized(1_600_000) })).succeeded).toBe(true)
      expect(() => new MemoryKV({ maxRequestBytes: 0 })).toThrow('maxRequestBytes must be above 0, not 0')
    })
  })
})

it.each([
  [1, 100],
  [10, 100],
  [100, 10],
])(
  'serves watches after a snapshot with initialRevision %i is restored into a store with initialRevision %i',
  async (saved, initialRevision) => {
    const source = setUp({ initialRevision: saved })
    await source.put('/a/old')
    const { kv, put, watch } = setUp({ initialRevision })
    kv.restore(source.kv.snapshot())
    const responses = watch()
    await put('/a/new')
    expect(responses).toMatchObject([{ type: 'events', revision: saved + 2 }])
    if (saved > 1) expect(watch({ startRevision: saved })).toEqual([{ type: 'compacted', compactRevision: saved + 1 }])
  },
)
